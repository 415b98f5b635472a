package tern.harness;

import static java.util.stream.Collectors.joining;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tern.engine.Internal;
import tern.engine.report.FailureReport;
import tern.engine.run.FuzzedProtocol;
import tern.engine.run.ReplayedSchedule;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.engine.verdict.Judgement;

/// The result of a [Fuzz] run.
///
/// @param seed the random seed, which reproduces the run
/// @param events the number of steps taken
/// @param violations a shrunk schedule for each violated invariant and each failure, by name
/// @param unreached the `sometimes` properties that no walk satisfied; they may still be reachable
/// @param unchecked the liveness properties, which only [Check] can prove
/// @param notes a sentence for each thing that limited the run, such as walks that were cut off
/// @param judgement the facts behind the [#verdict]
public record FuzzResult<S, E>(
    long seed,
    long events,
    SortedMap<String, Schedule<S, E>> violations,
    List<String> unreached,
    List<String> unchecked,
    List<String> notes,
    @Internal Judgement judgement) {

  public FuzzResult {
    violations = Collections.unmodifiableSortedMap(new TreeMap<>(violations));
    unreached = List.copyOf(unreached);
    unchecked = List.copyOf(unchecked);
    notes = List.copyOf(notes);
  }

  /// Returns `PASSED` if the run has found no violation, and has no doubt that was not
  /// [skipped][Fuzz#skip]. For example, it is not decided if it has missed a `sometimes` property.
  public Verdict verdict() {
    return judgement.verdict();
  }

  /// Whether the [#verdict] is `PASSED`.
  public boolean holds() {
    return verdict() == Verdict.PASSED;
  }

  /// Returns a sentence for each doubt, such as a simulation that is not deterministic, and for
  /// each note on a check that may be vacuous.
  public List<String> warnings() {
    return Warning.texts(judgement.warnings());
  }

  /// Returns this result if it [#holds]. Intended for tests. Prints the [#warnings], the [#notes]
  /// and the [#unchecked] properties on standard error, as a test that passes shows nothing else.
  ///
  /// @throws AssertionError with each violation, the call that replays it, and the random seed. The
  ///   diagrams are its cause. Without a violation, it says why the run is not decided.
  public FuzzResult<S, E> requireHolds() {
    if (verdict() == Verdict.VIOLATED) {
      var parts =
          violations.entrySet().stream()
              .map(it -> ((ReplayedSchedule<S, E>) it.getValue()).asPartOfFailure(it.getKey()));
      throw FailureReport.of(parts.toList(), summary());
    } else if (verdict() == Verdict.NOT_DECIDED) {
      throw judgement.failure(summary());
    }
    judgement.lines().forEach(System.err::println);
    notes.forEach(it -> System.err.println(Plain.of(it)));
    FuzzedProtocol.printUnproved(unchecked);
    return this;
  }

  @Override
  public String toString() {
    return violations.values().stream().map(it -> it + "\n").collect(joining()) + summary();
  }

  private String summary() {
    var text = new StringBuilder();
    judgement.lines().forEach(it -> text.append(it).append('\n'));
    notes.forEach(it -> text.append(Plain.of(it)).append('\n'));
    var verdict =
        switch (verdict()) {
          case PASSED -> "nothing found";
          case VIOLATED -> violations.size() + " violated";
          case NOT_DECIDED -> "not decided";
        };
    text.append(Text.format("%,d events, random seed %d: %s", events, seed, verdict));
    if (!unreached.isEmpty()) {
      text.append("; not reached: ").append(Plain.of(String.join(", ", unreached)));
    }
    var unproved = unchecked.stream().filter(it -> !violations.containsKey(it)).toList();
    if (!unproved.isEmpty()) {
      text.append("; walks cannot prove liveness: ").append(Plain.of(String.join(", ", unproved)));
    }
    return text.toString();
  }
}
