package tern.ceph.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.ceph.model.file.Manifest.Protocol;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

final class NoveltyTest {
  private static final Model SEED = ReplayModel.named("cancel", Protocol.SEED).kernel();
  private static final Event EXPORT = new Event.ExportDir(new Rank(0), new Dir("/a"), new Rank(1));

  private final Novelty novelty = new Novelty();

  private static Cluster after(Model model, Cluster state, Event event) {
    return ((Cluster.Outcome.Happened) state.apply(model, event)).next();
  }

  private boolean exportIsNew(Model model, Cluster state) {
    var facts = novelty.factsOf(state);
    return novelty.addStep(model, EXPORT, facts, facts.after(after(model, state, EXPORT)));
  }

  private static Cluster withTid(Cluster state, int rank) {
    return state.withMds(
        state.mds().computeIfPresent(new Rank(rank), (_, m) -> m.withLastTid(1))._2);
  }

  @Test
  void aStepIsNewOnceUnderEachProtocol() {
    var sound = ReplayModel.named("cancel", Protocol.SOUND).kernel();
    for (var model : List.of(SEED, sound, SEED.withReef(true))) {
      assertTrue(exportIsNew(model, Cluster.initial(model)));
      assertFalse(exportIsNew(model, Cluster.initial(model)));
    }
  }

  @Test
  void aFieldCountsOnlyAtANodeThatTheStepChanges() {
    var initial = Cluster.initial(SEED);
    assertTrue(exportIsNew(SEED, initial));
    assertFalse(exportIsNew(SEED, withTid(initial, 1)));
    assertTrue(exportIsNew(SEED, withTid(initial, 0)));
  }

  @Test
  @Tag("exhaustive")
  void theFactsAfterAStepAreThoseOfTheWholeState() {
    var all = new ArrayList<Facts>();
    for (int seed = 0; seed < 6; seed++) {
      var path = ReplayPath.ofRandomModel(seed).continued(seed, 200);
      var state = Cluster.initial(path.model().kernel());
      var facts = novelty.factsOf(state);
      for (var event : path.steps()) {
        state = after(path.model().kernel(), state, event);
        facts = facts.after(state);
        assertEquals(novelty.factsOf(state).numbers(), facts.numbers());
        all.add(facts);
      }
    }
    assertTrue(all.stream().map(Facts::numbers).distinct().count() > 100);
  }
}
