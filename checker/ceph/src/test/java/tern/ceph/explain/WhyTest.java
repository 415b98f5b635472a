package tern.ceph.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import tern.ceph.codec.SmallModel;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.format.TraceFile;
import tern.ceph.trace.shrink.KernelViolation;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;

/// Compares the "Why" paragraph for different kinds of violation with the transcripts in
/// `resources/why`, which have one sentence on each line. `-Drewrite=true` records them again.
final class WhyTest {
  private static final Path TRACES =
      SmallModel.SPEC.resolveSibling("checker/ceph/src/test/resources/traces");

  private static final Path TRANSCRIPTS = TRACES.resolveSibling("why");

  private static void assertMatchesTranscript(String name, SmallModel bounds) throws IOException {
    var transcript = TRANSCRIPTS.resolve(name + ".txt");
    var sentences = why(name + ".ndjson", bounds).replaceAll("(\\.\"?) (?=[A-Zrc])", "$1\n") + "\n";
    if (Boolean.getBoolean("rewrite")) {
      Files.writeString(transcript, sentences);
    }
    assertEquals(Files.readString(transcript), sentences, "rewrite with -Drewrite=true");
  }

  private static String why(String file, SmallModel bounds) {
    var model = bounds.model();
    ValuePath behaviour =
        TraceReplay.run(TraceFile.read(TRACES.resolve(file)), new KernelMachine(model)).behaviour();
    var path = KernelMachine.path(behaviour);
    var violations = KernelViolation.at(model, path);
    String why = Why.of(model, path, violations);
    if (violations.getFirst() instanceof KernelViolation.Death(var assertion)) {
      why = why.replace(Why.clause(assertion.sentence()), "<the assertion's sentence>");
    }
    return why;
  }

  @Test
  void anEntryOfAnotherAttemptIsExplainedWithItsStepAndTheMissingCancel() throws IOException {
    assertMatchesTranscript(
        "second-discover", SmallModel.of("attempts").with("Exports", 3).with("Waiters", 2));
  }

  @Test
  void missingStateIsExplainedWithTheStepThatRemovedIt() throws IOException {
    assertMatchesTranscript(
        "late-ack",
        SmallModel.of("awayTwice").with("Exports", 2).with("Waiters", 1).with("Trims", 1));
  }

  @Test
  void aClientsAbortIsExplainedWithTheUnreachableRank() throws IOException {
    assertMatchesTranscript(
        "cap-at-dead-rank", SmallModel.of("client").with("Exports", 1).with("Failures", 1));
  }

  @Test
  void anImportWaitingForAStoppedRankIsExplainedWithTheDroppedMessage() throws IOException {
    assertMatchesTranscript(
        "unfinished-import",
        SmallModel.of("awayHome")
            .with("Exports", 1)
            .with("Waiters", 1)
            .with("Stops", 1)
            .with("Drains", 2));
  }

  @Test
  void anExportThatWarnedAStoppedRankIsExplainedWithBothSteps() throws IOException {
    assertMatchesTranscript(
        "warned-stopped", SmallModel.of("bystander").with("Exports", 1).with("Stops", 1));
  }
}
