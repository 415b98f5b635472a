package tern.ceph.replay;

import static net.jqwik.api.GenerationMode.EXHAUSTIVE;
import static net.jqwik.api.ShrinkingMode.OFF;
import static net.jqwik.api.lifecycle.PropagationMode.ALL_DESCENDANTS;

import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.PerProperty;
import tern.ceph.model.file.Manifest.Protocol;
import tern.checker.conform.SameGraph;
import tern.jqwik.Seeds;
import tern.testing.TestSeed;

/// Replays TLC's traces on the kernel. TLC computes every state from the spec, and the kernel must
/// reach the same one. At the end of a path, both must also have the same successors, and agree on
/// every property. [Replay] shrinks a path that fails. Run these tests alone with `mvn -Preplay
/// -Dquick test`.
///
/// The long walks start on random models, and from stored paths and counterexamples. TLC confirms
/// the steps that are new by their [Novelty]. Successors and properties are compared after one new
/// step in each 500 steps walked, and in each new state at rest. A difference that needs a
/// combination of [Facts] can escape this, above all in a guard or an invariant.
///
/// A spliced state has up to twelve replaced parts. In about one case in eight, both sides also
/// evaluate every property, and in one in fifty they compare all enabled steps. Half of the models
/// get random repairs. A case is excluded if it breaks an [Assumption] about a well-formed state,
/// which the long walks check. It is not evaluable if either side fails with an error. The property
/// fails if under 80 % of its cases are compared.
@AddLifecycleHook(value = Replay.class, propagateTo = ALL_DESCENDANTS)
class TraceReplayProperties {
  private static final List<ReplayPath> CORPUS = PathFile.corpus();
  private static final SameGraph<?, ?> RANDOM_MODEL = ReplayModel.random(TestSeed.VALUE).withSpec();

  @Property(generation = EXHAUSTIVE)
  @PerProperty(Replay.EveryActionRuns.class)
  void theKernelReplaysEveryStoredPath(@ForAll("storedPaths") ReplayPath path) {
    Replay.compare(path);
  }

  @Property(shrinking = OFF)
  @Tag("larger-when-exhaustive")
  @AddLifecycleHook(Walks.Tries.class)
  void theKernelReplaysTheNewStepsOfLongWalks(@ForAll("walks") Walks walks) {
    Replay.compare(walks);
  }

  /// [SplicedCase] shrinks a failure.
  @Property(shrinking = OFF)
  @Tag("larger-when-exhaustive")
  @AddLifecycleHook(SplicedCases.Tries.class)
  @PerProperty(Replay.MostCasesAreCompared.class)
  void specAndKernelAgreeInSplicedStates(@ForAll("splices") SplicedCases.Batch batch) {
    Replay.compare(batch);
  }

  @Property(tries = 10)
  @Tag("seeded")
  void theKernelReplaysBehavioursOfARandomModel(@ForAll(supplier = Seeds.class) long seed) {
    RANDOM_MODEL.replay(60, seed);
  }

  @Example
  void theKernelTakesEveryEdgeOfOneModel() {
    Replay.compareAll(ReplayModel.named("handover", Protocol.SEED));
  }

  @Provide
  Arbitrary<ReplayPath> storedPaths() {
    return Arbitraries.of(CORPUS);
  }

  @Provide
  Arbitrary<Walks> walks() {
    return Arbitraries.randomValue(new Walker(pathsAndCounterexamples())::next);
  }

  @Provide
  Arbitrary<SplicedCases.Batch> splices() {
    return Arbitraries.randomValue(new SplicedCases(pathsAndCounterexamples())::next);
  }

  private static List<ReplayPath> pathsAndCounterexamples() {
    return Stream.concat(CORPUS.stream(), Counterexamples.all().stream()).toList();
  }
}
