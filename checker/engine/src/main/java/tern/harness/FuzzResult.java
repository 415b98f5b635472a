package tern.harness;

import static java.util.stream.Collectors.joining;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tern.checker.engine.Text;
import tern.checker.engine.Warning;

/// The result of a [Fuzz] run.
///
/// @param seed the random seed, which reproduces the run
/// @param events the number of steps taken
/// @param violations a shrunk schedule for each violated invariant and each failure, by name
/// @param unreached the `sometimes` properties that no walk satisfied; they may still be reachable
/// @param unchecked the liveness properties, which only [Check] can decide
/// @param notes a sentence for each thing that limited the run, such as walks that were cut off
/// @param warnings a sentence for each reason why the run may have been unable to find a violation,
///   such as a simulation that is not deterministic
public record FuzzResult<S, E>(
    long seed,
    long events,
    SortedMap<String, Schedule<S, E>> violations,
    List<String> unreached,
    List<String> unchecked,
    List<String> notes,
    List<String> warnings) {

  public FuzzResult {
    violations = Collections.unmodifiableSortedMap(new TreeMap<>(violations));
    unreached = List.copyOf(unreached);
    unchecked = List.copyOf(unchecked);
    notes = List.copyOf(notes);
    warnings = List.copyOf(warnings);
  }

  /// Whether the run found no violation.
  public boolean holds() {
    return violations.isEmpty();
  }

  /// Returns this result if the run found no violation. Intended for tests. Prints the [#warnings],
  /// the [#notes] and the [#unreached] and [#unchecked] properties on standard error, as a test
  /// that passes shows nothing else.
  ///
  /// @throws AssertionError with each violation, the call that replays it, and the random seed. The
  ///   diagrams are its cause.
  public FuzzResult<S, E> requireHolds() {
    if (!holds()) {
      var parts =
          violations.entrySet().stream().map(it -> it.getValue().asPartOfFailure(it.getKey()));
      throw FailureReport.of(parts.toList(), summary());
    }
    Warning.all(warnings).forEach(FuzzResult::print);
    notes.forEach(it -> System.err.println(Plain.of(it)));
    printOpenProperties(unreached, unchecked);
    return this;
  }

  /// Prints the properties that a pass has left open.
  static void printOpenProperties(List<String> unreached, List<String> unchecked) {
    if (!unchecked.isEmpty()) {
      System.err.println(
          Plain.of("Liveness is not checked: " + String.join(", ", unchecked) + "."));
    }
    if (!unreached.isEmpty()) {
      print(Warning.of("no walk reached " + String.join(", ", unreached)));
    }
  }

  /// Prints a warning on standard error, with its invisible characters escaped.
  static void print(Warning warning) {
    System.err.println(Plain.of(warning.sentence()));
  }

  @Override
  public String toString() {
    return violations.values().stream().map(it -> it + "\n").collect(joining()) + summary();
  }

  private String summary() {
    var text = new StringBuilder(Warning.sentences(warnings.stream().map(Plain::of).toList()));
    notes.forEach(it -> text.append(Plain.of(it)).append('\n'));
    var verdict = holds() ? "nothing found" : violations.size() + " violated";
    text.append(Text.format("%,d events, random seed %d: %s", events, seed, verdict));
    if (!unreached.isEmpty()) {
      text.append("; not reached: ").append(Plain.of(String.join(", ", unreached)));
    }
    if (!unchecked.isEmpty()) {
      text.append("; liveness is not checked: ").append(Plain.of(String.join(", ", unchecked)));
    }
    return text.toString();
  }
}
