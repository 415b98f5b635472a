package tern.engine.run;

import java.util.List;
import tern.engine.text.Warning;
import tern.engine.verdict.Skips;

/// The facts that qualify the verdicts; see the methods of their names.
public record ResultRemarks(
    String fairness,
    List<Warning> warnings,
    Skips skips,
    int symmetrySample,
    List<String> neverHappened) {
  public ResultRemarks {
    warnings = List.copyOf(warnings);
  }
}
