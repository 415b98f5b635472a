package tern.kernel.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Context;
import tern.kernel.Event;
import tern.kernel.Fixture;

final class DirCommittedTest {

  private static final Event.AtRank COMMITTED = new Event.DirCommitted(R0, A);

  @Test
  void aFreshInodeIsCommitted() {
    var scene = Fixture.of("oneWaits");
    assertEquals(taken(scene.at(R0).withUncommitted(TreeSet.empty())), scene.step(COMMITTED));
  }

  @Test
  void anExportThatWaitsForTheCommitIsDispatchedAgain() {
    var scene =
        Fixture.of("oneWaits")
            .then(
                new Event.PublishTarget(R0, R1),
                new Event.HandleMdsMap(R0, 1),
                new Event.ExportDir(R0, A, R1));
    var expected =
        scene
            .at(R0)
            .withUncommitted(TreeSet.empty())
            .withWaiting(Vector.empty())
            .withContexts(Vector.of(new Context.DispatchExportDir(A, 1, 1)));
    assertEquals(taken(expected), scene.step(COMMITTED));
  }

  @Test
  void aCommittedDirfragIsNotCommittedAgain() {
    assertEquals(disabled("d \\in m.uncommitted"), Fixture.of("one").step(COMMITTED));
  }
}
