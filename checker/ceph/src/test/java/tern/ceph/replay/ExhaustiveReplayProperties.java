package tern.ceph.replay;

import static net.jqwik.api.GenerationMode.EXHAUSTIVE;
import static net.jqwik.api.lifecycle.PropagationMode.ALL_DESCENDANTS;

import java.util.Random;
import java.util.stream.LongStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import tern.ceph.model.file.Manifest.Protocol;
import tern.checker.conform.SharedReplay;
import tern.testing.Sharded;
import tern.testing.TestSeed;

/// Extends [TraceReplayProperties] to more continuations, counterexamples and random models.
/// `-Dreplay.models=COUNT` sets the number of those models.
@Tag("exhaustive")
@AddLifecycleHook(value = Replay.class, propagateTo = ALL_DESCENDANTS)
class ExhaustiveReplayProperties {
  private final Random random = new Random(TestSeed.VALUE);

  @Property(generation = EXHAUSTIVE)
  @Sharded(3)
  void theKernelGoesOnFromEveryStoredPath(@ForAll("storedPaths") ReplayPath path) {
    Replay.compare(path.continued(random.nextLong(), 40));
  }

  @Property(generation = EXHAUSTIVE)
  @Sharded(3)
  void theKernelReplaysEveryCounterexampleAndGoesOn(@ForAll("counterexamples") ReplayPath path) {
    Replay.compare(path);
    Replay.compare(path.continued(random.nextLong(), 40));
  }

  @Property(generation = EXHAUSTIVE)
  void eachSideReplaysRandomBehavioursOfTheOther(@ForAll("randomModels") ReplayPath start) {
    SharedReplay.walk(
        start.model().withSpec(), SharedTlc.TLC.specOf(start.model()), 60, random.nextLong());
    Replay.compare(start.continued(random.nextLong(), 200));
    Replay.compare(start.continued(random.nextLong(), 200));
  }

  @Example
  void theKernelTakesEveryEdgeOfALargerModel() {
    Replay.compareAll(ReplayModel.named("cancel", Protocol.SEED));
  }

  @Provide
  Arbitrary<ReplayPath> storedPaths() {
    return Arbitraries.of(PathFile.corpus());
  }

  @Provide
  Arbitrary<ReplayPath> counterexamples() {
    return Arbitraries.of(Counterexamples.all());
  }

  /// Returns a path without steps for each model.
  @Provide
  Arbitrary<ReplayPath> randomModels() {
    return Arbitraries.of(
        LongStream.range(0, Integer.getInteger("replay.models", 24))
            .map(i -> TestSeed.VALUE + i)
            .mapToObj(ReplayPath::ofRandomModel)
            .toList());
  }
}
