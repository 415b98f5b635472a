package tern.checker.bind;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import tern.checker.engine.Subject;
import tern.checker.engine.fuzz.Campaign;
import tern.checker.engine.fuzz.Found;
import tern.checker.engine.fuzz.Triage;
import tools.jackson.databind.node.ObjectNode;

/// A protocol that is prepared for one run of the fuzzer.
public interface FuzzTarget {
  Subject subject();

  /// Returns a new triage, which reduces the violations of [#subject] and finds their causes.
  Triage triage();

  /// Returns the settings after which the corpus directory is named, as each release has written
  /// them, latest first.
  List<?> corpusKeys();

  /// Returns the first word of the names of output files.
  String fileName();

  /// Explains a schedule that violates the property `name`.
  ///
  /// @param cause the repair that removes the violation; empty if none is known
  TraceView view(String name, String cause, List<String> schedule);

  /// Returns a schedule as a trace in Tern's own format.
  String log(List<String> schedule);

  /// Returns the lines on coverage with which the report ends, and adds the same facts to `json`.
  ///
  /// @param early whether the run has stopped at its first violation
  List<String> coverage(Campaign campaign, boolean early, ObjectNode json);

  /// Returns a few words on the coverage so far.
  default String progress(Campaign campaign) {
    return "%,d novel states".formatted(campaign.corpus());
  }

  /// Whether every transition is known to have been taken.
  default boolean isExhausted() {
    return false;
  }

  /// Whether a name that the subject reports is a goal and not a violation; records it as reached.
  default boolean reachesGoal(String name) {
    return false;
  }

  /// Returns the order of the violations in the report.
  default Comparator<Found> order() {
    return Comparator.comparingInt(found -> found.schedule().size());
  }

  /// Writes a JUnit test for a trace from [#view], if tests can be generated for this protocol.
  default void writeTest(Path directory, String name, TraceView trace) {}
}
