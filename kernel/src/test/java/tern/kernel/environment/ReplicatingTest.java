package tern.kernel.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.B;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.send;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Context;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.SampleMessages;
import tern.kernel.cluster.Budget.Kind;

/// Tests how rank 1 gets replicas of `/a` and `/a/b`, which rank 0 owns, without a migration.
final class ReplicatingTest {
  private static final Fixture LOOKING = Fixture.allowing(Kind.LOOKUPS, "nested");
  private static final Fixture CREATING = Fixture.allowing(Kind.MKDIRS, "nested");
  private static final Event.AtRank LINK = new Event.SendDentryLink(R0, A, R1);

  @Test
  void lookUpInodeFetchesThePathButNotTheLastDirfrag() {
    var asked = LOOKING.then(new Event.LookUpInode(R1, B));
    assertEquals(Vector.of(SampleMessages.discoverOfPath(ROOT, B)), asked.channel(R1, R0));
    var done = asked.rest();
    assertEquals(TreeSet.of(ROOT, A, B), done.at(R1).inodes().keySet());
    assertEquals(TreeSet.of(ROOT, A), done.at(R1).cache().keySet());
    assertEquals(disabled("d \\notin DOMAIN m.inodes"), done.step(new Event.LookUpInode(R1, B)));
  }

  @Test
  void lookUpDirfragMakesTheRankAHolder() {
    var event = new Event.LookUpDirfrag(R1, A);
    assertEquals(disabled("d \\in DOMAIN m.inodes"), LOOKING.step(event));
    var done = LOOKING.then(new Event.LookUpInode(R1, A)).rest().then(event).rest();
    assertTrue(done.at(R0).dirfrag(A).replicas().containsKey(R1));
    assertEquals(disabled("d \\notin Held(m)"), done.step(event));
  }

  @Test
  void endLookUpOnlyEmptiesTheQueue() {
    var ready =
        LOOKING.then(
            new Event.LookUpInode(R1, A),
            new Event.HandleDiscover(R0, R1),
            new Event.HandleDiscoverReply(R1, R0));
    assertEquals(Vector.of(new Context.EndLookUp(A)), ready.at(R1).contexts());
    assertEquals(
        taken(ready.at(R1).withContexts(Vector.empty()).withDraining(false)),
        ready.step(new Event.EndLookUp(R1)));
  }

  @Test
  void anImportSharesTheDiscoverOfALookUp() {
    var both =
        LOOKING.then(
            new Event.LookUpInode(R1, A),
            new Event.ExportDir(R0, A, R1),
            new Event.HandleExportDiscover(R1, R0));
    assertEquals(1, both.channel(R1, R0).size());
    assertTrue(both.rest().at(R1).dirfrag(A).auth());
  }

  @Test
  void sendDentryLinkGoesOnlyToAServingHolderOfTheParent() {
    assertEquals(
        taken(CREATING.at(R0), send(R1, new Message.MDentryLink(1, 1, 1, A))), CREATING.step(LINK));
    assertEquals(
        disabled("p \\in DOMAIN m.cache[Parent[d]].replicas"),
        CREATING.step(new Event.SendDentryLink(R0, B, R1)));
    var recovering = CREATING.with(R0, m -> m.withMap(m.map().withState(R1, State.RESOLVE)));
    assertEquals(disabled("m.map.state[p] \\in Serving"), recovering.step(LINK));
  }

  @Test
  void aDirectoryThatIsExportedOrReplicatedIsNotNew() {
    var old = disabled("IsNew(m, d)");
    assertEquals(old, CREATING.then(new Event.ExportDir(R0, A, R1)).step(LINK));
    assertEquals(old, Fixture.of("bystander").step(LINK));
    assertEquals(old, Fixture.of("away").step(LINK));
  }

  @Test
  void handleDentryLinkAddsTheInodeAlone() {
    var before = CREATING.at(R1);
    assertEquals(
        taken(before.withInodes(before.inodes().put(A, TreeSet.empty()))),
        CREATING.then(LINK).step(new Event.HandleDentryLink(R1, R0)));
  }

  @Test
  void aLinkIsIgnoredWithoutTheParentOrDuringALookUp() {
    var trimmed = CREATING.then(LINK, new Event.TrimDirfrag(R1, ROOT));
    assertEquals(taken(trimmed.at(R1)), trimmed.step(new Event.HandleDentryLink(R1, R0)));
    var looking =
        LOOKING
            .then(new Event.LookUpInode(R1, A))
            .mail(R0, R1, new Message.MDentryLink(1, 1, 1, A));
    assertEquals(taken(looking.at(R1)), looking.step(new Event.HandleDentryLink(R1, R0)));
  }
}
