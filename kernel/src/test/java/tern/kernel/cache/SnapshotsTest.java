package tern.kernel.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.B;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.R2;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.died;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.send;
import static tern.kernel.Fixture.taken;

import org.junit.jupiter.api.Test;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Repair;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.exporting.Export;

/// Tests the announcement of a snapshot of `/a/b`, whose inode rank 1 owns.
final class SnapshotsTest {
  private static final Event.AtRank SEND = new Event.SendSnapUpdate(R1, B);
  private static final Message NEWS = new Message.MMDSSnapUpdate(1, 1, 1, B);

  private static Fixture start(Repair... repairs) {
    var plain = Fixture.of("overtaking", repairs).model();
    var model = plain.within(plain.bounds().with(Budget.Kind.SNAPSHOTS, 1));
    return new Fixture(model, Cluster.initial(model));
  }

  @Test
  void sendSnapUpdateTellsRanksWithoutAReplicaToo() {
    assertFalse(start().at(R2).holds(A));
    assertEquals(taken(start().at(R1), send(R0, NEWS), send(R2, NEWS)), start().step(SEND));
  }

  @Test
  void onlyTheOwnerOfAnUnfrozenInodeAnnouncesASnapshot() {
    var guard = disabled("HasInodeAuthBit(m, d)");
    assertEquals(guard, start().step(new Event.SendSnapUpdate(R1, A)));
    assertEquals(guard, start().step(new Event.SendSnapUpdate(R0, ROOT)));
    var frozen =
        start()
            .then(new Event.ExportDir(R1, A, R0))
            .until(R1, m -> m.exports().get(A).exists(Export.Prepping.class::isInstance));
    assertEquals(disabled("~IsFrozen(m, Parent[d])"), frozen.step(SEND));
  }

  @Test
  void noSnapshotIsMadeBeforeRank0HasLeftResolve() {
    var resolving = start().with(R1, m -> m.withMap(m.map().withState(R0, State.RESOLVE)));
    assertEquals(disabled("m.map.state[RootRank] \\in AtLeastReconnect"), resolving.step(SEND));
  }

  @Test
  void handleSnapUpdateAbortsOnlyTheOwnerOfTheInodeUnlessRepaired() {
    var sent = start().then(SEND);
    assertEquals(taken(sent.at(R2)), sent.step(new Event.HandleSnapUpdate(R2, R1)));
    var late = new Event.HandleSnapUpdate(R1, R0);
    assertEquals(died(Assertion.HandleSnapUpdateAuth), start().mail(R0, R1, NEWS).step(late));
    var repaired = start(Repair.IgnoreLateSnapUpdate).mail(R0, R1, NEWS);
    assertEquals(taken(repaired.at(R1)), repaired.step(late));
  }
}
