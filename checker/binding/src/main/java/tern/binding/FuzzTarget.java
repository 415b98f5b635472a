package tern.binding;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tern.engine.fuzz.CampaignStatistics;
import tern.engine.run.FuzzFinding;
import tern.engine.run.FuzzOutcome;
import tern.engine.shrink.ShrunkViolation;
import tern.engine.text.Text;
import tern.harness.Fuzz;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// A protocol that is prepared for one run of the fuzzer, with the means to show what it finds.
public interface FuzzTarget {
  /// Returns the fuzzer, to which a command adds its options. Each call returns the same one.
  Fuzz<Object, Object> fuzz();

  /// Returns the keys that identify the directory of the fuzzer's saved inputs (its corpus). Each
  /// key is a different encoding of this run's settings, from which a directory name is derived.
  /// The first key uses the current encoding. The others use the encodings of earlier releases, so
  /// that older corpora are still found.
  List<?> corpusKeys();

  /// Returns the prefix for the names of output files.
  String fileName();

  /// Returns the trace of a confirmed finding. It needs no optional work, and so has no failing
  /// part.
  TraceView trace(FuzzFinding<Object, Object> finding);

  /// Explains a schedule (a list of step names) that violates the property `name`, with any failing
  /// part.
  ///
  /// @param cause the repair that removes the violation; empty if none is known
  TraceView view(String name, String cause, List<String> schedule);

  /// Returns the [failing part][Binding#failingPart] of a confirmed finding.
  default Optional<String> failingPart(FuzzFinding<Object, Object> finding) {
    return Optional.empty();
  }

  /// Returns the trace of a schedule whose last state has a tolerated error.
  default Optional<TraceView> errorTrace(List<String> schedule) {
    return Optional.empty();
  }

  /// Converts a schedule (a list of step names) to a trace in Tern's NDJSON format, to be written
  /// to `file`.
  String log(List<String> schedule, Path file);

  /// The coverage of a campaign, as lines for the fuzzer's report and as fields for its JSON.
  record Coverage(List<String> lines, ObjectNode json) {}

  /// Returns the coverage summary that ends the fuzzer's report.
  ///
  /// @param early whether the run stopped at its first violation
  Coverage coverage(FuzzOutcome<?, ?> outcome, boolean early);

  /// Returns the declarations that a passing campaign has not used, unless its coverage has them.
  default Coverage unused(FuzzOutcome<?, ?> outcome) {
    return new Coverage(List.of(), JsonNodeFactory.instance.objectNode());
  }

  /// Returns a short description of the coverage so far, for the progress line.
  default String progress(CampaignStatistics statistics) {
    return Text.format("%,d novel states", statistics.corpus());
  }

  /// Returns the comparator that sorts the violations in the fuzzer's report. By default, the
  /// shortest schedule comes first.
  default Comparator<ShrunkViolation> order() {
    return Comparator.comparingInt(found -> found.schedule().size());
  }

  /// Whether the browser page can show every trace, including those with network faults.
  default boolean hasPageForEveryTrace() {
    return true;
  }

  /// Explains why `step` cannot follow the steps `taken` of a file from an older `revision` of the
  /// protocol, if a correction of the protocol may be the cause.
  default Optional<String> correctionAt(String step, List<String> taken, int revision) {
    return Optional.empty();
  }

  /// Throws a `UserError` that says why, if no JUnit tests can be written to `directory`.
  void requireTests(Path directory);

  /// Writes a JUnit test for a schedule that violates the property `name`, if the schedule can be
  /// expressed as a test.
  void writeTest(Path file, String name, List<String> schedule);
}
