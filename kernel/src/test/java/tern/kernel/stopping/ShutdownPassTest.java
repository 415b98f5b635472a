package tern.kernel.stopping;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.died;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Assertion;
import tern.kernel.Effect;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.MdsMap.State;
import tern.kernel.importing.Import;
import tern.kernel.journal.Entry;

final class ShutdownPassTest {

  private static final Event.AtRank PASS = new Event.ShutdownPass(R1);

  private static Fixture empty() {
    return Fixture.of("one")
        .then(
            new Event.PublishStopping(R1),
            new Event.HandleMdsMap(R1, 1),
            new Event.ShutdownTrimDirfrag(R1, ROOT));
  }

  @Test
  void aRankWithNothingLeftAsksToStop() {
    var scene = empty();
    assertEquals(
        taken(scene.at(R1).withAskedToStop(true), new Effect.Ask(State.STOPPED)), scene.step(PASS));
    assertEquals(TreeMap.of(R1, State.STOPPED), scene.then(PASS).cluster().monitor().asked());
  }

  @Test
  void aRankAsksToStopOnlyOnce() {
    assertEquals(disabled("MayAskToStop(m)"), empty().then(PASS).step(PASS));
  }

  @Test
  void aNonEmptyCacheKeepsTheRankFromStopping() {
    var scene =
        Fixture.of("one").then(new Event.PublishStopping(R1), new Event.HandleMdsMap(R1, 1));
    assertEquals(disabled("MayAskToStop(m)"), scene.step(PASS));
  }

  @Test
  void anUnflushedJournalKeepsTheRankFromStopping() {
    var scene = empty().with(R1, m -> m.withJournal(Vector.of(new Entry.ExportGo(A, 1))));
    assertEquals(disabled("MayAskToStop(m)"), scene.step(PASS));
  }

  @Test
  void aRemainingMigrationAbortsTheStoppingRank() {
    var scene = empty().with(R1, m -> m.withImport(A, new Import.Discovering(R0, 1)));
    assertEquals(died(Assertion.ShutdownPassMigration), scene.step(PASS));
    assertEquals(TreeMap.empty(), scene.then(PASS).cluster().monitor().asked());
  }
}
