package tern.harness;

import java.util.List;
import tern.engine.text.Warning;
import tern.engine.warn.Skips;

/// The facts that qualify the verdicts; see the methods of their names.
record ResultRemarks(
    String fairness,
    List<Warning> warnings,
    Skips skips,
    int symmetrySample,
    List<String> neverHappened) {
  ResultRemarks {
    warnings = List.copyOf(warnings);
  }
}
