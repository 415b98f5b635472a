package tern.kernel.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.C1;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.say;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.MdsMap;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.journal.Entry;
import tern.kernel.session.Session.State;

/// Tests how ranks react to a blacklisted client.
final class BlacklistingTest {
  private static final Event BAR = new Event.BlacklistClient(C1);
  private static final Event.AtRank AT_R0 = new Event.ApplyBlacklist(R0, C1);
  private static final Event.AtRank AT_R1 = new Event.ApplyBlacklist(R1, C1);
  private static final Event EXPORT = new Event.ExportDir(R0, A, R1);

  private static Fixture of(String shape, Repair... repairs) {
    var plain = Fixture.of(shape, repairs).model();
    var model = plain.within(plain.bounds().with(Budget.Kind.BLACKLISTS, 1));
    return new Fixture(model, Cluster.initial(model));
  }

  private static Fixture spared(Repair... repairs) {
    return of("client", repairs)
        .then(EXPORT)
        .until(R1, m -> m.imports().get(A).exists(Import.Acking.class::isInstance))
        .then(BAR, AT_R1)
        .rest();
  }

  @Test
  void blacklistClientChangesOnlyTheBlacklist() {
    var scene = of("client").then(BAR);
    assertEquals(TreeSet.of(C1), scene.cluster().blacklisted());
    assertEquals(of("client").at(C1).caps(), scene.at(C1).caps());
    assertEquals(of("client").at(R0), scene.at(R0), "no rank knows it yet");
  }

  @Test
  void applyBlacklistKillsTheSessionOnce() {
    assertEquals(disabled("IsBlacklisted(clients[c])"), of("client").step(AT_R0));
    var scene = of("client").then(BAR, AT_R0);
    assertEquals(State.KILLING, scene.at(R0).sessionMap().session(C1).state());
    assertEquals(disabled("MayApplyBlacklist(mds[r], c)"), scene.step(AT_R0));
    assertEquals(TreeMap.empty(), scene.rest().at(R0).sessionMap().caps());
  }

  @Test
  void aBlacklistedClientGetsNoSession() {
    var scene = of("client").then(BAR, AT_R1).says(C1, R1, new Call.RequestOpen());
    assertEquals(
        taken(scene.at(R1), say(C1, new Call.SessionClose())),
        scene.step(new Event.HandleClientSession(R1, C1)));
  }

  @Test
  void anImporterSkipsABlacklistedClientAndTheExporterReportsNoPeerCap() {
    var scene =
        of("client")
            .then(EXPORT)
            .until(R0, m -> m.exports().get(A).exists(Export.Exporting.class::isInstance))
            .then(BAR, AT_R1, new Event.HandleExportDir(R1, R0), new Event.ImportLoggedStart(R1))
            .then(new Event.HandleExportAck(R0, R1), new Event.ExportLoggedFinish(R0))
            .then(new Event.HandleExportFinish(R1, R0));
    assertEquals(SessionMap.NONE.withBlacklist(TreeSet.of(C1)), scene.at(R1).sessionMap());
    assertEquals(
        Vector.of(new Call.CapExport(A, 1, 0, new Cap.Peer(0, 0, 0, Rank.NONE, 1))),
        scene.line(C1, R0).down());
  }

  @Test
  void anOwnerImportsNoCapOfABlacklistedClientFromAReplica() {
    var scene =
        of("clientGather")
            .then(
                BAR,
                AT_R0,
                new Event.GatherCaps(R0, A),
                new Event.HandleGatherCaps(R1, R0),
                new Event.HandleExportCaps(R0, R1))
            .until(R0, m -> !m.journal().exists(Entry.ESessions.class::isInstance));
    assertEquals(TreeMap.empty(), scene.at(R0).sessionMap().capsOn(A));
    var ack = (Message.MExportCapsAck) scene.channel(R0, R1).last();
    assertEquals(TreeMap.of(C1, Cap.Imported.none(1)), ack.imported());
  }

  @Test
  void aSessionMarkedByAnImportKeepsItsCapWithoutKillBlacklisted() {
    assertEquals(TreeSet.of(C1), spared().at(R1).sessionMap().capsOn(A).keySet());
    var killed = spared(Repair.KillBlacklisted).at(R1).sessionMap();
    assertEquals(TreeMap.empty(), killed.sessions());
    assertEquals(TreeMap.empty(), killed.caps());
  }

  @Test
  void aRecoveringRankStopsWaitingForABlacklistedClientAndDeniesItsReconnect() {
    var scene =
        of("client")
            .then(new Event.Halt(R0), new Event.PublishFailed(R0), new Event.PublishReplay(R0))
            .until(R0, m -> m.state() == MdsMap.State.RECONNECT)
            .then(new Event.ClientReconnect(C1, R0), BAR, AT_R0);
    assertEquals(TreeMap.of(R0, MdsMap.State.REJOIN), scene.cluster().monitor().asked());
    assertEquals(TreeMap.empty(), scene.rest().at(C1).sessions());
    assertEquals(MdsMap.State.ACTIVE, scene.rest().at(R0).state());
  }
}
