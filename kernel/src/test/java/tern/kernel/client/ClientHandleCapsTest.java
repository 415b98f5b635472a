package tern.kernel.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.C1;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Rules;
import tern.kernel.client.ClientState.Held;
import tern.kernel.client.ClientState.Standing;
import tern.kernel.session.Call;
import tern.kernel.session.Cap;

final class ClientHandleCapsTest {
  private static final Rules RULES = Fixture.of("client").model().rules();

  /// A client whose cap in /a is from rank 0: id 1, sent once, never migrated.
  private static final ClientState START = Fixture.of("client").at(C1);

  private static final ClientState BOTH = START.with(R1, Standing.OPEN);

  /// The message that the cap has moved to rank 1, where it has id 5 and sequence number 1.
  private static final Call.CapExport EXPORT =
      new Call.CapExport(A, 1, 0, new Cap.Peer(5, 1, 1, R1, 1));

  private static final Call.CapImport IMPORT =
      new Call.CapImport(A, 5, 1, 1, new Cap.Peer(1, 1, 0, R0, 0));

  private static final ClientState MIGRATED =
      BOTH.remove(A, R0).put(A, R1, new Held(5, 1, 1)).withAuthCap(A, R1);

  private static Reaction hears(ClientState k, Rank from, Call call) {
    return Clients.step(RULES, k, new Event.ClientHandleCaps(C1, from), call);
  }

  private static ClientState after(ClientState k, Rank from, Call call) {
    return ((Reaction.Taken) hears(k, from, call)).next();
  }

  private static Reaction taken(ClientState next, Reaction.Say... said) {
    return new Reaction.Taken(next, Vector.of(said));
  }

  @Test
  void anOlderCapAtTheImporterLeavesNoAuthCapUnlessItIsReplaced() {
    var revived = BOTH.put(A, R1, new Held(4, 1, 0));
    assertEquals(revived.remove(A, R0), after(revived, R0, EXPORT));
    var repaired = Fixture.of("client", Repair.ReplaceStaleCap).model().rules();
    assertEquals(
        hears(BOTH, R0, EXPORT),
        Clients.step(repaired, revived, new Event.ClientHandleCaps(C1, R0), EXPORT));
  }

  @Test
  void aCapExportCreatesAProvisionalCapAtTheImporter() {
    var provisional = MIGRATED.put(A, R1, new Held(5, 0, 1));
    assertEquals(taken(provisional), hears(BOTH, R0, EXPORT));
    assertEquals(taken(MIGRATED), hears(provisional, R1, IMPORT));
  }

  @Test
  void aClientWithoutASessionAtTheImporterAsksForOne() {
    var provisional = MIGRATED.put(A, R1, new Held(5, 0, 1)).with(R1, Standing.OPENING);
    assertEquals(
        taken(provisional, new Reaction.Say(R1, new Call.RequestOpen())), hears(START, R0, EXPORT));
  }

  @Test
  void openingASessionAtARankThatIsDownAbortsTheClientUnlessRepaired() {
    var event = new Event.ClientHandleCaps(C1, R0);
    var down = TreeSet.of(R1);
    var died = START.with(R1, Standing.NO_ADDRESS);
    assertEquals(new Reaction.Died(died), Clients.step(RULES, START, event, EXPORT, down));
    assertEquals(Assertion.OpenMdsSessionAddress, died.assertion());
    assertNull(died.revived().assertion());
    assertEquals(
        hears(BOTH, R0, EXPORT), Clients.step(RULES, BOTH, event, EXPORT, down), "it has one");
    var repaired = Fixture.of("client", Repair.OpenWhenUp).model().rules();
    assertEquals(hears(START, R0, EXPORT), Clients.step(repaired, START, event, EXPORT, down));
  }

  @Test
  void anImportedCapReplacesTheOldOneAndALateExportIsIgnored() {
    assertEquals(taken(MIGRATED), hears(BOTH, R1, IMPORT));
    assertEquals(taken(MIGRATED), hears(MIGRATED, R0, EXPORT));
  }

  @Test
  void aMessageWithAnotherCapIdLeavesTheCapAlone() {
    var other = new Call.CapExport(A, 2, 0, EXPORT.peer());
    assertEquals(taken(BOTH), hears(BOTH, R0, other));
    var imported = new Call.CapImport(A, 5, 1, 1, new Cap.Peer(2, 1, 0, R0, 0));
    var two = BOTH.put(A, R1, new Held(5, 1, 1)).withAuthCap(A, R1);
    assertEquals(taken(two), hears(BOTH, R1, imported));
  }

  @Test
  void aCapExportLeavesANewerCapAtTheImporterUnchanged() {
    var newer = BOTH.put(A, R1, new Held(5, 3, 1)).withAuthCap(A, R1);
    assertEquals(taken(newer.remove(A, R0)), hears(newer, R0, EXPORT));
  }

  @Test
  void aCapExportUpdatesAnOlderCapAtTheImporterOnlyProvisionally() {
    var older = BOTH.put(A, R1, new Held(5, 0, 0));
    var export = new Call.CapExport(A, 1, 2, new Cap.Peer(5, 2, 3, R1, 1));
    assertEquals(
        taken(older.remove(A, R0).put(A, R1, new Held(5, 1, 0)).withAuthCap(A, R1)),
        hears(older, R0, export));
  }

  @Test
  void aLateCapImportLeavesANewerCapUnchanged() {
    var newer = BOTH.put(A, R1, new Held(5, 3, 2)).withAuthCap(A, R1);
    assertEquals(new Held(5, 3, 2), after(newer, R1, IMPORT).cap(A, R1));
    assertEquals(R1, after(newer, R1, IMPORT).authCap().get(A).get());
  }

  @Test
  void aLateCapImportUsesTheMigrationCountOfTheHeldCap() {
    var newer = BOTH.put(A, R0, new Held(2, 1, 1)).put(A, R1, new Held(5, 3, 2));
    assertEquals(R1, after(newer, R1, IMPORT).authCap().get(A).get());
  }

  @Test
  void aLateImportOfAnotherCapAborts() {
    var other = BOTH.put(A, R1, new Held(6, 1, 3));
    var died = other.with(R1, Standing.OTHER_CAP);
    assertEquals(new Reaction.Died(died), hears(other, R1, IMPORT));
    assertEquals(Assertion.AddUpdateCapId, died.assertion());
    assertEquals(other, died.revived());
  }

  @Test
  void aCapWithALowerMigrationCountDoesNotBecomeTheAuthCap() {
    var often = BOTH.put(A, R0, new Held(2, 1, 4));
    assertEquals(R0, after(often, R1, IMPORT).authCap().get(A).get());
  }

  @Test
  void aMessageWithoutASessionIsDropped() {
    assertEquals(taken(START), hears(START, R1, IMPORT));
  }

  @Test
  void aClientThatIsGoneReceivesNothing() {
    assertEquals(new Reaction.Disabled("clients[c].gone"), hears(ClientState.GONE, R1, IMPORT));
  }

  @Test
  void aCapExportWithoutAPeerRemovesTheCap() {
    var dropped = new Call.CapExport(A, 1, 0, new Cap.Peer(0, 0, 0, Rank.NONE, 2));
    assertEquals(taken(BOTH.remove(A, R0)), hears(BOTH, R0, dropped));
  }

  @Test
  void aCapExportToAFormerIncarnationIsAppliedUnlessRepaired() {
    var again = BOTH.withIncarnation(R1, 2);
    var repaired = Fixture.of("client", Repair.MatchCapExport).model().rules();
    var event = new Event.ClientHandleCaps(C1, R0);
    assertEquals(TreeSet.of(R1), after(again, R0, EXPORT).caps().get(A).get().keySet());
    var without = again.giveUp(A, R0);
    assertEquals(taken(without), Clients.step(repaired, again, event, EXPORT));
    assertEquals(TreeSet.of(A), without.unheard());
    assertEquals(TreeSet.empty(), after(without, R1, IMPORT).unheard(), "it has another one");
    assertEquals(hears(BOTH, R0, EXPORT), Clients.step(repaired, BOTH, event, EXPORT));
  }

  @Test
  void withMatchCapExportTheCapOfTheNewIncarnationBecomesTheAuthCap() {
    var two = BOTH.withIncarnation(R1, 2).put(A, R1, new ClientState.Held(5, 1, 0));
    var repaired = Fixture.of("client", Repair.MatchCapExport).model().rules();
    assertEquals(
        taken(two.giveUp(A, R0).withAuthCap(A, R1)),
        Clients.step(repaired, two, new Event.ClientHandleCaps(C1, R0), EXPORT));
  }

  @Test
  void withTheRepairTheMostMigratedCapReplacesALostAuthCap() {
    var three = BOTH.put(A, R1, new Held(5, 1, 0)).put(A, Fixture.R2, new Held(6, 1, 1));
    var repaired = Fixture.of("client", Repair.PromoteRemainingCap).model().rules();
    var revoked = new Call.CapExport(A, 1, 0, new Cap.Peer(0, 0, 0, Rank.NONE, 1));
    assertEquals(three.remove(A, R0), after(three, R0, revoked));
    assertEquals(
        taken(three.remove(A, R0).withAuthCap(A, Fixture.R2)),
        Clients.step(repaired, three, new Event.ClientHandleCaps(C1, R0), revoked));
    assertEquals(
        taken(three.closed(R0).withAuthCap(A, Fixture.R2)),
        Clients.step(
            repaired, three, new Event.ClientHandleSession(C1, R0), new Call.SessionClose()));
  }

  /// An import message for that cap that asks the client to release its cap from rank 0.
  private static final Call.CapImport RELEASE =
      new Call.CapImport(A, 5, 1, 1, new Cap.Peer(1, 1, 0, R0, 1), /* release= */ true);

  @Test
  void withTheRepairACapExportWaitsForThePeersNewIncarnation() {
    var rules = Fixture.of("client", Repair.AwaitInstance).model().rules();
    var event = new Event.ClientHandleCaps(C1, R0);
    var newer = new Call.CapExport(A, 1, 0, new Cap.Peer(4, 1, 1, R1, 2));
    assertEquals(
        new Reaction.Disabled("~Awaits(k, message)"), Clients.step(rules, START, event, newer));
    assertInstanceOf(
        Reaction.Taken.class, Clients.step(rules, START.withIncarnation(R1, 2), event, newer));
    assertInstanceOf(Reaction.Taken.class, hears(START, R0, newer), "not in the seed");
  }

  @Test
  void aCapImportReleasesTheCapAtTheReplicaHolder() {
    assertEquals(
        taken(MIGRATED, new Reaction.Say(R0, new Call.CapRelease(A, 1, 1))),
        hears(BOTH, R1, RELEASE));
    var other = BOTH.put(A, R0, new Held(2, 1, 0));
    assertEquals(
        taken(other.put(A, R1, new Held(5, 1, 1)).withAuthCap(A, R1)),
        hears(other, R1, RELEASE),
        "not one with another number");
  }

  @Test
  void aCapOfALaterIncarnationIsReleasedUnlessRepaired() {
    var again = BOTH.withIncarnation(R0, 2);
    var repaired = Fixture.of("client", Repair.MatchCapImport).model().rules();
    var event = new Event.ClientHandleCaps(C1, R1);
    assertEquals(
        taken(MIGRATED.withIncarnation(R0, 2), new Reaction.Say(R0, new Call.CapRelease(A, 1, 1))),
        hears(again, R1, RELEASE));
    assertEquals(
        taken(again.put(A, R1, new Held(5, 1, 1)).withAuthCap(A, R1)),
        Clients.step(repaired, again, event, RELEASE));
    assertEquals(hears(BOTH, R1, RELEASE), Clients.step(repaired, BOTH, event, RELEASE));
  }
}
