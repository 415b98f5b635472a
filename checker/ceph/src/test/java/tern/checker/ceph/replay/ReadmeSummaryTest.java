package tern.checker.ceph.replay;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import tern.checker.ceph.codec.SmallModel;
import tern.tla.support.TextFiles;

/// Checks the README's sample of the replay's output, which no command prints.
final class ReadmeSummaryTest {
  @Test
  void theReadmeHasTheSummaryOfTheStoredPaths() {
    var corpus = PathFile.corpus();
    long steps = corpus.stream().mapToLong(it -> it.steps().size()).sum();
    var summary = Replay.summary(corpus.size(), steps, Replay.ACTIONS.size());
    var readme = TextFiles.read(SmallModel.SPEC.resolveSibling("README.md"));
    assertTrue(readme.contains(summary), "The README must say: " + summary);
  }
}
