package tern.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.runtime.Fixtures.A;
import static tern.runtime.Fixtures.B;
import static tern.runtime.Fixtures.R0;
import static tern.runtime.Fixtures.R1;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.journal.Entry;
import tern.kernel.journal.Segments;
import tern.runtime.wire.Bytes;

class NodeTest {
  private static final Dir NEW = new Dir("/a/new");
  private static final Answer X = new Answer.Done(Bytes.of("x"));

  private final MemoryCluster cluster = new MemoryCluster(1, Option.none());

  private void export(Dir d) {
    assertEquals(
        Answer.DONE, cluster.call("r0", new Operation.Wish(new Event.ExportDir(R0, d, R1))));
    cluster.pass(300);
  }

  private Answer reshape(TreeChange change) {
    return cluster.call(Names.MONITOR, new Operation.Reshape(change));
  }

  private Answer read(String at, Dir d) {
    return cluster.call(at, new Operation.Read(d, Bytes.EMPTY));
  }

  private void write(Dir d, String text) {
    assertEquals(Answer.DONE, cluster.call("r0", new Operation.Write(d, Bytes.of(text))));
  }

  private void refused(String why, TreeChange change) {
    var answer = assertInstanceOf(Answer.Refused.class, reshape(change));
    assertTrue(answer.reason().startsWith(why), answer.reason());
  }

  @Test
  void aHandoverFreezesMovesAndThaws() {
    write(A, "x");
    export(A);
    assertEquals(
        Vector.of("r0 FROZEN", "r1 CAME", "r0 GONE", "r1 THAWED"),
        Vector.ofAll(cluster.readies)
            .flatMap(ready ->
                ready.changes().get(A).map(it -> Names.of(ready.after().rank()) + " " + it)));
    assertEquals(new Answer.Elsewhere(R1), read("r0", A));
    assertEquals(X, read("r1", A));
  }

  @Test
  void aRecoveredRankIsTheModelsHaltedOne() {
    export(B);
    var rules = Fixtures.MODEL.rules();
    for (var ready : cluster.readies) {
      var m = ready.after();
      assertEquals(
          m.withJournal(Vector.empty()).blank(rules.firstMap()),
          Mds.recovered(rules, m.rank(), 1, Segments.head(m)));
    }
  }

  @Test
  void aSavedEntryMayCompleteBeforeAnOlderSync() {
    var m = cluster.mds(R0);
    var queue = new JournalQueue(new NodeState(Fixtures.MODEL.rules(), m, cluster.new Lists()));
    var sync = new JournalRecord.Logged(new Entry.ExportGo(A, 1), TreeMap.empty());
    var entry = Segments.head(m).head();
    queue.submit(sync, () -> {});
    queue.submit(new JournalRecord.Logged(entry, TreeMap.empty()), () -> {});
    assertFalse(queue.isDurable(entry));
    queue.saved(1);
    assertTrue(queue.isDurable(entry));
    queue.commit(entry);
    assertEquals(sync, queue.durable());
  }

  @Test
  void theJournalIsTrimmed() {
    write(A, "x");
    for (int i = 0; i < 100; i++) {
      write(A, " ".repeat(100_000));
    }
    assertTrue(cluster.member("r0").disk.size() < 15);
    cluster.crash(R0);
    assertEquals(X, read("r0", A));
  }

  @Test
  void aSilentRankHasNoSuccessorUntilItsJournalIsFree() {
    cluster.member("r1").paused = true;
    cluster.pass(10_000);
    assertEquals(State.FAILED, cluster.monitor.last().map().stateOf(R1));
    cluster.crash(R1);
    cluster.pass(500);
    assertEquals(State.ACTIVE, cluster.monitor.last().map().stateOf(R1));
  }

  @Test
  void aRequestedStateSurvivesTheIncarnation() {
    cluster.monitor.lead();
    cluster.crash(R1);
    cluster.pass(100);
    cluster.monitor.take(new Event.PublishFailed(R1));
    cluster.monitor.take(new Event.PublishReplay(R1));
    cluster.pass(100);
    cluster.crash(R1);
    cluster.pass(100);
    assertEquals(Option.none(), cluster.monitor.take(new Event.PublishWanted(R1)));
  }

  @Test
  void aSilentClientHoldsAnExportUpUntilItIsShutOut() {
    cluster.member("c").paused = true;
    export(B);
    assertEquals(TreeSet.empty(), cluster.serving(B));
    cluster.pass(61_000);
    assertEquals(TreeSet.of(R1), cluster.serving(B));
  }

  @Test
  void aRankThatStopsHandsItsContentsOver() {
    var last = new Rank(2);
    write(A, "x");
    cluster.call("r0", new Operation.Wish(new Event.ExportDir(R0, A, last)));
    cluster.pass(300);
    assertEquals(
        Answer.DONE,
        cluster.call(Names.MONITOR, new Operation.Wish(new Event.PublishStopping(last))));
    cluster.pass(2000);
    assertEquals(X, read("r0", A));
    assertEquals(
        Answer.DONE,
        cluster.call(Names.MONITOR, new Operation.Wish(new Event.PublishStarting(last))));
    cluster.pass(300);
    assertEquals(State.ACTIVE, cluster.mds(last).state());
    cluster.call("r0", new Operation.Wish(new Event.ExportDir(R0, B, last)));
    cluster.pass(300);
    assertEquals(TreeSet.of(last), cluster.client.state().caps().get(B).get().keySet());
  }

  @Test
  void aNewDirectoryIsRenamedMigratesAndSurvives() {
    var renamed = new Dir("/new");
    assertEquals(Answer.DONE, reshape(TreeChange.make(NEW)));
    write(NEW, "x");
    assertEquals(Answer.DONE, reshape(new TreeChange(NEW, renamed)));
    export(renamed);
    cluster.crash(R1);
    assertEquals(X, read("r1", renamed));
    assertEquals(Answer.DONE, reshape(TreeChange.remove(Fixtures.INNER)));
    assertEquals(new Answer.Refused("there is no directory /a/n"), read("r0", Fixtures.INNER));
  }

  @Test
  void aCrashAtAnyMomentOfAVoteLeavesOneTree() {
    var outcomes = new HashSet<Dir>();
    for (int moment = 0; moment < 40; moment++) {
      var other = new MemoryCluster(moment, Option.none());
      other.call("r0", new Operation.Write(Fixtures.INNER, Bytes.of("x")));
      other.ask(Names.MONITOR, new Operation.Reshape(new TreeChange(Fixtures.INNER, NEW)));
      other.pass(moment / 2);
      if (moment % 2 == 0) {
        other.crash(R0);
      } else {
        other.restartMonitor();
      }
      other.pass(500);
      var name = other.monitor.last().treeVersion() == 0 ? Fixtures.INNER : NEW;
      outcomes.add(name);
      assertEquals(X, other.call("r0", new Operation.Read(name, Bytes.EMPTY)));
      assertEquals(
          new Answer.Elsewhere(R0), other.call("r1", new Operation.Read(name, Bytes.EMPTY)));
    }
    assertEquals(2, outcomes.size());
  }

  @Test
  void aChangeIsRefusedWithItsReason() {
    refused("/a exists", TreeChange.make(A));
    refused("a path must have the form", TreeChange.make(new Dir("/a/..")));
    refused("/a is not empty", TreeChange.remove(A));
    refused("/a cannot move into itself", new TreeChange(A, NEW));
    export(A);
    refused("a replica refers to /a/n", TreeChange.remove(Fixtures.INNER));
    assertEquals(Answer.DONE, reshape(TreeChange.make(NEW)));
    refused("/ belongs to another rank", new TreeChange(NEW, new Dir("/new")));
    cluster.member("c").paused = true;
    export(B);
    assertTrue(reshape(TreeChange.make(new Dir("/b/x"))).toString().contains("port refers to /b"));
  }

  @Test
  void onlyEnvironmentEventsCanBeRequested() {
    for (var event :
        List.<Event>of(
            new Event.JournalSafe(R0),
            new Event.HandleMdsMapAndTrim(R0, 1),
            new Event.HandleResolveAndTrim(R0, R1),
            new Event.ExportDir(R0, A, R0),
            new Event.ExportDir(R0, A, new Rank(9)),
            new Event.TrimInode(R0, NEW))) {
      assertEquals(
          new Answer.Refused("r0 does not accept this operation"),
          cluster.call("r0", new Operation.Wish(event)));
    }
  }
}
