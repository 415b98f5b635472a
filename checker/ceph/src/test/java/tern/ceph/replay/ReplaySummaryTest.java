package tern.ceph.replay;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import tern.ceph.codec.SmallModel;
import tern.support.TextFiles;

/// Checks the manual's sample of the replay's output, which no command prints.
final class ReplaySummaryTest {
  @Test
  void theManualHasTheSummaryOfTheStoredPaths() {
    var corpus = PathFile.corpus();
    long steps = corpus.stream().mapToLong(it -> it.steps().size()).sum();
    var summary = Replay.summary(corpus.size(), steps, Replay.ACTIONS.size());
    var page = TextFiles.read(SmallModel.SPEC.resolveSibling("docs/conformance.md"));
    assertTrue(page.contains(summary), "docs/conformance.md must say: " + summary);
  }
}
