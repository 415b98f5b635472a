package tern.kernel.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.C1;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Step;
import tern.kernel.Waiter;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shapes;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.kernel.invariant.QuietInvariants;

/// Runs whole clusters in which a client is late to read that its cap has moved.
final class FlushCapNoticesTest {
  private static final TreeSet<Repair> SOUND = TreeSet.of(Repair.values());

  /// An invited client would connect early, and so take other steps than these runs.
  private static final TreeSet<Repair> OTHERS =
      SOUND.remove(Repair.FlushCapNotices).remove(Repair.InviteClient);

  /// A run, with the invariants that its states have violated.
  private record Run(Model model, Cluster state, TreeSet<String> violated) {
    static Run of(String shape, TreeSet<Repair> repairs) {
      var budget =
          Vector.of(
                  Kind.EXPORTS,
                  Kind.FAILURES,
                  Kind.STANDBYS,
                  Kind.GONE,
                  Kind.UNMOUNTS,
                  Kind.STOPS,
                  Kind.DRAINS)
              .foldLeft(Budget.NONE, (all, kind) -> all.with(kind, 2));
      var model = Model.of(Shapes.named(shape), budget, repairs);
      return new Run(model, Cluster.initial(model), TreeSet.empty());
    }

    Run take(Event event) {
      var next = ((Cluster.Outcome.Happened) state.apply(model, event)).next();
      var names = Invariants.violated(model, next).map(Property::name);
      return new Run(model, next, violated.addAll(names));
    }

    /// Takes fair steps, except the `held` ones, until none is left.
    Run settle(Predicate<Event> held) {
      var next = state.enabled(model).find(it -> state.isOwed(it) && !held.test(it));
      return next.isEmpty() ? this : take(next.get()).settle(held);
    }

    State stateOf(Rank r) {
      return state.monitor().map().stateOf(r);
    }

    /// Asserts that the run comes to rest without a violation.
    void assertEndsWell() {
      var end = settle(_ -> false);
      assertEquals(TreeSet.empty(), end.violated);
      assertTrue(QuietInvariants.isQuiet(end.state));
    }

    void assertEndsWithAuthCapAt(Rank r) {
      assertEndsWell();
      assertEquals(
          r, settle(_ -> false).state.clients().get(C1).get().authCap().get(A).getOrNull());
    }
  }

  private static Predicate<Event> noticeOf(Rank r) {
    return new Event.ClientHandleCaps(C1, r)::equals;
  }

  /// Exports `/a` to rank 1, and crashes that rank before the client has read the notice.
  private static Run importerFails(TreeSet<Repair> repairs) {
    return Run.of("client", repairs)
        .take(new Event.ExportDir(R0, A, R1))
        .settle(noticeOf(R0))
        .take(new Event.Halt(R1));
  }

  @Test
  void theSuccessorWaitsUntilTheClientHasReadTheNotice() {
    var run = importerFails(SOUND).settle(noticeOf(R0));
    assertEquals(State.RESOLVE, run.stateOf(R1));
    run.assertEndsWithAuthCapAt(R1);
  }

  @Test
  void withoutTheRepairTheSuccessorServesWithoutTheCap() {
    assertEquals(TreeSet.of("KnownCapInv"), importerFails(OTHERS).settle(noticeOf(R0)).violated);
  }

  @Test
  void theRecoveryEndsIfTheClientNeverAnswers() {
    importerFails(SOUND).settle(noticeOf(R0)).take(new Event.ClientGone(C1)).assertEndsWell();
  }

  @Test
  void theClientKeepsItsCapIfTheExporterHasFailedToo() {
    var run = importerFails(SOUND).take(new Event.Halt(R0)).settle(noticeOf(R0));
    assertEquals(2, run.state.clients().get(C1).get().instances().getOrElse(R1, 1));
    run.assertEndsWithAuthCapAt(R1);
  }

  @Test
  void withoutTheRepairTheClientLosesItsCapIfBothFail() {
    var run = importerFails(OTHERS).take(new Event.Halt(R0)).settle(noticeOf(R0));
    assertEquals(TreeSet.empty(), run.violated);
    assertEquals(TreeSet.of("KnownCapInv"), run.settle(_ -> false).violated);
  }

  @Test
  void aStopWaitsUntilTheClientHasReadTheNotice() {
    var run =
        Run.of("client", SOUND)
            .take(new Event.ExportDir(R0, A, R1))
            .settle(_ -> false)
            .take(new Event.PublishStopping(R1))
            .settle(noticeOf(R1));
    assertEquals(State.STOPPING, run.stateOf(R1));
    run.assertEndsWell();
    assertEquals(State.STOPPED, run.settle(_ -> false).stateOf(R1));
  }

  /// Rank 1 passes a cap on with its rejoin, and rank 0 fails before rank 1 has ended its rejoin.
  private static Run ownerFailsDuringRejoin() {
    var held = noticeOf(R1).or(new Event.RejoinOpenSessionsFinish(R1)::equals);
    var run =
        Run.of("clientGather", SOUND)
            .take(new Event.Halt(R1))
            .settle(held)
            .take(new Event.Halt(R0))
            .settle(held);
    assertEquals(State.REJOIN, run.stateOf(R1));
    assertEquals(State.RESOLVE, run.stateOf(R0));
    return run;
  }

  @Test
  void aRankInRejoinHandlesTheAnswer() {
    ownerFailsDuringRejoin().assertEndsWell();
  }

  @Test
  void aRankInRejoinTimesOutAClientThatNeverAnswers() {
    ownerFailsDuringRejoin().take(new Event.ClientGone(C1)).assertEndsWell();
  }

  @Test
  void retryClientSessionClosesTheSessionOnlyAfterTheRejoin() {
    var run =
        ownerFailsDuringRejoin()
            .take(new Event.ClientUnmount(C1))
            .settle(new Event.RejoinOpenSessionsFinish(R1)::equals);
    var rejoining = run.state.rank(R1);
    assertEquals(State.REJOIN, rejoining.state());
    assertTrue(rejoining.sessionMap().unconfirmed().isEmpty());
    assertEquals(Session.State.OPEN, rejoining.sessionMap().session(C1).state());
    assertTrue(
        rejoining.waiting().exists(it -> it.context() instanceof Context.RetryClientSession));

    run.assertEndsWell();
    assertTrue(run.settle(_ -> false).state.clients().get(C1).get().gone());
  }

  @Test
  void aRankInRejoinKeepsAReleaseUntilItIsActive() {
    var run = ownerFailsDuringRejoin();
    var release = new Call.CapRelease(A, /* capId= */ 1, /* seq= */ 0);
    var rejoining = run.state.rank(R1);
    var waiter =
        new Waiter(
            Waiter.On.Active, TreeSet.of(Dir.ROOT), new Context.RetryCapRelease(C1, release));
    assertEquals(
        rejoining.withWaiting(rejoining.waiting().append(waiter)),
        CapReleases.handleCapRelease(Step.begin(run.model.rules(), rejoining), C1, release).mds());
  }
}
