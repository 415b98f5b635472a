package tern.ceph.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.ceph.codec.SmallModel;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.format.TraceFile;
import tern.checker.explore.ClusterSystem;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cache.Authority;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Discovery;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.tla.trace.TraceReplay;

/// Tests that the events that approximate a laggy period, a changed path or a split distort no
/// result; see `spec/differences.md`.
final class ApproximationsTest {
  private static Model model(String name, Protocol protocol) {
    return ModelFile.find(SmallModel.SPEC.resolve("models"), name).model(protocol);
  }

  private static List<Cluster> states(Model model) {
    var graph =
        new Explorer(1)
            .explore(new ClusterSystem(model), List.of(), Limits.NONE, ExploreProgress.NONE);
    return IntStream.range(0, graph.size()).mapToObj(graph::state).toList();
  }

  private static boolean isApproximate(Cluster.Step step) {
    return step.event() instanceof Event.AdvanceQueues
        || step.event() instanceof Event.FailExportDiscover
        || step.event() instanceof Event.HandleAckAfterSplit;
  }

  @ParameterizedTest
  @ValueSource(strings = {"laggy", "renamed", "renamed-away"})
  @Tag("exhaustive")
  void approximationsAddOnlyAbortedStates(String name) {
    for (var protocol : Protocol.USUAL) {
      var model = model(name, protocol);
      int taken = 0;
      for (var state : states(model)) {
        var steps = state.steps(model).partition(ApproximationsTest::isApproximate);
        var ordinary = steps._2.map(Cluster.Step::next);
        assertTrue(steps._1.forAll(it -> !it.next().isAlive() || ordinary.contains(it.next())));
        taken += steps._1.size();
      }
      assertTrue(taken > 0);
    }
  }

  private static Finding finding(String name) {
    return Findings.of(SmallModel.SPEC).all().stream()
        .filter(it -> it.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(strings = {"late-answer", "split-answer"})
  void aThirdRankOwnsTheInodeOfTheSplitDirectory(String name) {
    var spec = SmallModel.SPEC;
    var finding = finding(name);
    var model = ReplayedFinding.model(spec, finding);
    var witness = ReplayedFinding.read(spec.resolve("findings"), finding, model);
    var steps = KernelMachine.path(witness.behaviour()).steps();
    var last = (Event.HandleAckAfterSplit) steps.getLast().event();
    var exporter = steps.get(steps.size() - 2).next().mds().get(last.r()).get();
    var tree = model.rules().tree();
    var owner = Authority.inodeAuthority(tree, exporter, tree.childrenOf(Dir.ROOT).single());
    assertEquals(DirAuth.sole(Rank.ROOT), owner);
    assertFalse(List.of(last.r(), last.p()).contains(owner.first()));
  }

  @Test
  void theExpireOfTheFindingIsInFlightBeforeItsReceiverSeesTheFailure() {
    var spec = SmallModel.SPEC;
    var finding = finding("laggy-expire");
    var witness =
        ReplayedFinding.read(
            spec.resolve("findings"), finding, ReplayedFinding.model(spec, finding));
    var steps = KernelMachine.path(witness.behaviour()).steps();
    var last = (Event.AdvanceQueues) steps.getLast().event();
    assertEquals(new Event.HandleMdsMap(last.r(), 1), steps.get(steps.size() - 2).event());
    var before = steps.get(steps.size() - 3).next();
    assertTrue(before.mds().get(last.r()).get().map().isUp(last.p()));
    assertTrue(
        before.net().get(last.p()).get().get(last.r()).get().head()
            instanceof Message.MCacheExpire);
  }

  /// Ceph asserts that no rejoin is answered twice.
  @Test
  void theRepairedProtocolAnswersNoRejoinTwice() {
    var trace = TraceFile.read(Path.of("src/test/resources/traces/answered-twice.ndjson"));
    var machine = new KernelMachine(model("client-recovers-again", Protocol.SOUND));
    var divergence =
        assertInstanceOf(TraceReplay.Divergence.class, TraceReplay.run(trace, machine));
    assertEquals(trace.steps().size(), divergence.step(), "the second answer is the last step");
  }

  @Test
  void anImporterKnowsTheOwnerOfTheNextDirectoryOnThePath() {
    var model = model("renamed", Protocol.SEED);
    var asked =
        states(model).stream()
            .flatMap(state -> state.mds().values().toJavaStream())
            .flatMap(m ->
                m.imports()
                    .keySet()
                    .toJavaStream()
                    .filter(d -> !m.inodes().containsKey(d))
                    .map(d -> Discovery.gapAuthority(model.rules().tree(), m, d)))
            .distinct()
            .toList();
    assertEquals(List.of(DirAuth.sole(Rank.ROOT)), asked);
  }
}
