package tern.lab.plans;

import static tern.lab.cluster.LabCluster.NONE;
import static tern.lab.cluster.LabCluster.WATCH;
import static tern.lab.plans.Delay.capDelivery;
import static tern.lab.plans.Delay.delivery;
import static tern.lab.plans.Delay.fromClient;
import static tern.lab.plans.Delay.journal;
import static tern.lab.plans.Delay.toClient;
import static tern.lab.plans.Recipes.IMPORT_SUBMITTED;
import static tern.lab.plans.Recipes.exportUntil;
import static tern.lab.plans.Recipes.exportUntilAck;
import static tern.lab.plans.Recipes.finishReconnect;
import static tern.lab.plans.Recipes.hangs;
import static tern.lab.plans.Recipes.isPinnedByImport;
import static tern.lab.plans.Recipes.mountAtRank1;
import static tern.lab.plans.Recipes.refuseExceptInControl;
import static tern.lab.plans.Recipes.releaseInControl;
import static tern.lab.plans.Recipes.reverseDurableImport;
import static tern.lab.plans.Recipes.reverseImportBeforeItIsDurable;
import static tern.lab.plans.Recipes.startWithSessionsAtBothRanks;
import static tern.lab.plans.Recipes.symptomIf;
import static tern.lab.relay.MessageType.CAPS_EXPORT;
import static tern.lab.relay.MessageType.CAP_RELEASE;
import static tern.lab.relay.MessageType.CLIENT_RECONNECT;
import static tern.lab.relay.MessageType.EXPORT_ACK;
import static tern.lab.relay.MessageType.EXPORT_CAPS;
import static tern.lab.relay.MessageType.EXPORT_DIR;
import static tern.lab.relay.MessageType.EXPORT_DISCOVER;
import static tern.lab.relay.MessageType.EXPORT_FINISH;
import static tern.lab.relay.MessageType.EXPORT_PREP;
import static tern.lab.relay.MessageType.SESSION_CLOSE;
import static tern.lab.relay.MessageType.SESSION_CLOSE_REQUEST;
import static tern.lab.relay.MessageType.SESSION_FLUSH;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import tern.lab.cluster.HoldHandle;
import tern.lab.cluster.LabCluster;
import tern.lab.cluster.PlanBlockedException;

/// Plans in which an import leaves a client's session in a wrong state.
final class SessionPlans {
  private static final String BEFORE_SUBTREE = "The exporter dies before the subtree arrives.";
  private static final String DURABLE_FIRST = "The import is durable before the exporter dies.";
  private static final String NO_TRACE = "There is no trace, because the bug is not modelled.";

  /// The shortest session timeout that the monitor accepts, in seconds.
  static final int SHORTEST_TIMEOUT = 30;

  private SessionPlans() {}

  static List<Plan> all() {
    return List.of(
        Plan.of("marked-sessions", SessionPlans::markedSessions)
            .order("The exporter dies before the importer's ack arrives. Then a client is evicted.")
            .control("The exporter dies after the export.")
            .delays(delivery(EXPORT_ACK, 1, 0).leftPending()),
        Plan.of("ignored-close", SessionPlans::ignoredClose)
            .order("A client unmounts during an import, and then the exporter dies.")
            .control("The client unmounts after the import.")
            .delays(delivery(EXPORT_ACK, 1, 0).leftPending()),
        Plan.of("spared-session", SessionPlans::sparedSession)
            .order("A client is blocklisted during an import that includes its session.")
            .control("The client is blocklisted after the import.")
            .otherMeans("The exporter does not fail: the plan holds the export's last message."),
        Plan.of("closed-session", SessionPlans::closedSession)
            .order(
                "A stopping importer reverses an import, and closes its sessions before the import"
                    + " is durable.")
            .control(DURABLE_FIRST)
            .delays(journal("ImportLoggedStart", 2)),
        Plan.of("crossed-close", SessionPlans::crossedClose)
            .order(
                "A stopping importer closes a client's session just before the import opens a new one. The exporter's message reaches the client first.")
            .control("The close reaches the client first.")
            .delays(delivery(EXPORT_DIR, 0, 1), toClient("ClientHandleSession", SESSION_CLOSE, 1)),
        Plan.of("untold-session", SessionPlans::untoldSession)
            .order("The importer dies with a session in its journal that the client does not know.")
            .control("The client already has a session with the importer.")
            .otherMeans("The monitor marks the importer failed only after its journal entry."),
        Plan.of("idle-session", SessionPlans::idleSession)
            .order(
                "The exporter dies while the importer journals the import. The importer keeps a"
                    + " session that the client does not know.")
            .control(BEFORE_SUBTREE)
            .delays(journal("ImportLoggedStart", 1)),
        Plan.of("endless-stop", SessionPlans::endlessStop)
            .order("The exporter dies while the importer journals the import. The importer stops.")
            .control(BEFORE_SUBTREE)
            .delays(journal("ImportLoggedStart", 1)),
        Plan.of("denied-frozen", SessionPlans::deniedFrozen)
            .order(
                "Rank 1 dies as it closes a client's session. Its successor denies the client's late reconnect during an import, and is told to stop. The client gets the denial and the flush request, and then opens the session again.")
            .control("The reconnect arrives before the import.")
            .delays(
                fromClient("HandleClientReconnect", CLIENT_RECONNECT, 1),
                toClient("ClientHandleSession", SESSION_FLUSH, 1),
                capDelivery(CAPS_EXPORT, 0)),
        Plan.of("untold-gather", SessionPlans::untoldGather)
            .order(
                "A new quota makes rank 0 gather a client's cap from rank 1, which stops and closes the client's session before the answer arrives.")
            .control("The answer arrives before the stop.")
            .otherMeans(
                "The authority is rank 0, the stopping rank is 1, and the cap is on the root."),
        Plan.of("untold-release", SessionPlans::untoldRelease)
            .order(
                "A client releases its cap after the exporter has sent it, and before the notice.")
            .control("The client releases its cap after the export.")
            .delays(delivery(EXPORT_ACK, 1, 0)),
        Plan.of("reversed-import", SessionPlans::reversedImport)
            .order("The exporter dies while the importer journals the import.")
            .control(DURABLE_FIRST)
            .otherMeans(NO_TRACE),
        Plan.of("half-open-session", SessionPlans::halfOpenSession)
            .order(
                "The exporter dies while the importer journals the import, which becomes durable while its reversal waits for a bystander. Then the export is repeated.")
            .control(DURABLE_FIRST)
            .otherMeans(NO_TRACE));
  }

  private static Optional<String> markedSessions(LabCluster ceph) {
    reverseDurableImport(ceph);
    ceph.mds("b").evict(ceph.client("c1"));
    ceph.until("the eviction at rank 0", () -> ceph.mds("c").session(ceph.client("c1")).isEmpty());
    return keepsSession(ceph, "evicted");
  }

  private static Optional<String> ignoredClose(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 1, "/a/f", "/b/f");
    ceph.mds("a").move("/b", 1);
    ceph.client("c1").create("/b/g");
    ceph.client("c1").stat("/a/f");
    releaseInControl(ceph, exportUntilAck(ceph));
    ceph.client("c1").begin("unmount");
    ceph.awaitSent("c1", "b", SESSION_CLOSE_REQUEST);
    ceph.settle();
    finishReconnect(ceph, ceph.replace(0), 0);
    ceph.awaitState(0, "active");
    return keepsSession(ceph, "unmounting");
  }

  private static Optional<String> sparedSession(LabCluster ceph) {
    startWithSessionsAtBothRanks(ceph);
    var finish = exportUntil(ceph, "a", 1, ceph.hold("a", "b", EXPORT_FINISH));
    releaseInControl(ceph, finish);
    ceph.mds("a").evict(ceph.client("c1"));
    ceph.mds("b").awaitLog("apply_bl..klist: killed [1-9]");
    finish.release();
    return keepsSession(ceph, "blocklisted");
  }

  /// Returns the symptom if rank 1 keeps the session of `c1`.
  private static Optional<String> keepsSession(LabCluster ceph, String adjective) {
    ceph.within(WATCH, () -> ceph.mds("b").session(ceph.client("c1")).isEmpty());
    return ceph.mds("b")
        .session(ceph.client("c1"))
        .map(session ->
            "rank 1 keeps the session of the %s client, in the state %s"
                .formatted(adjective, session.path("state").asString()));
  }

  private static Optional<String> closedSession(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 1, "/a/f", "/b/f");
    ceph.mds("a").move("/a", 1);
    ceph.mds("a").move("/b", 2);
    ceph.client("c1").stat("/b/f");
    ceph.client("c1").call("open", "/a/f", "w");
    // The client keeps its session with rank 2.
    ceph.mds("c").move("/b", 0);
    var subtree = exportUntil(ceph, "b", 2, ceph.hold("b", "c", EXPORT_DIR));
    var journal = ceph.holdAll("c", "osd");
    ceph.hold("c", "b", EXPORT_ACK);
    subtree.release();
    ceph.mds("c").awaitLog(IMPORT_SUBMITTED + ".* /a/");
    releaseInControl(ceph, journal);
    ceph.set("max_mds", 2);
    ceph.awaitState(2, "stopping");
    ceph.kill("b");
    ceph.fail(1);
    ceph.within(5, () -> ceph.mds("c").hasLogged("terminating all sessions"));
    journal.release();
    return ceph.abortsIn("c", "finish_force_open_sessions");
  }

  private static Optional<String> crossedClose(LabCluster ceph) {
    startWithSessionsAtBothRanks(ceph);
    ceph.mds("b").move("/b", 0);
    var subtree = exportUntil(ceph, "a", 1, ceph.hold("a", "b", EXPORT_DIR));
    var close = ceph.hold("b", "c1", SESSION_CLOSE);
    // The stopping rank must not give the subtree back at once.
    ceph.hold("b", "a", EXPORT_DISCOVER);
    ceph.set("max_mds", 1);
    close.await();
    releaseInControl(ceph, close);
    int exports = ceph.sent("a", "c1", CAPS_EXPORT);
    subtree.release();
    ceph.until("caps_export from a to c1", () -> ceph.sent("a", "c1", CAPS_EXPORT) > exports);
    ceph.settle();
    close.release();
    ceph.settle();
    return symptomIf(
        !ceph.within(WATCH, () -> knowsRank(ceph, 1))
            && ceph.mds("b")
                .session(ceph.client("c1"))
                .filter(it -> it.path("num_caps").asInt() > 0)
                .isPresent(),
        "rank 1 has the client's caps in a session that the client never connects to");
  }

  private static Optional<String> untoldSession(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 1, "/a/f", "/b/f");
    ceph.client("c1").open("/a/f");
    if (ceph.isControl()) {
      ceph.mds("a").move("/b", 1);
      ceph.client("c1").create("/b/g");
    }
    exportUntilAck(ceph);
    boolean known = knowsRank(ceph, 1);
    var successor = ceph.replace(1);
    finishReconnect(ceph, successor, 1);
    ceph.awaitState(1, "active");
    return evictsClient(ceph, "a", known, () -> successor.hasLogged("reconnect gives up on"));
  }

  private static Optional<String> idleSession(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 1, "/a/f");
    reverseImportBeforeItIsDurable(ceph);
    boolean known = knowsRank(ceph, 1);
    boolean evicts = evictsIdleClient(ceph, "b");
    return evictsClient(ceph, "c", known, () -> evicts);
  }

  /// Shortens the sessions' timeouts, and returns whether a daemon then evicts a client.
  private static boolean evictsIdleClient(LabCluster ceph, String daemon) {
    ceph.set("session_timeout", SHORTEST_TIMEOUT);
    ceph.set("session_autoclose", SHORTEST_TIMEOUT + WATCH);
    return ceph.within(
        SHORTEST_TIMEOUT + 3 * WATCH,
        () -> ceph.mds(daemon).hasLogged("evicting unresponsive client"));
  }

  /// Whether `c1` itself lists a session with a rank.
  private static boolean knowsRank(LabCluster ceph, int rank) {
    return ceph.askClient("c1", "mds_sessions")
        .path("sessions")
        .valueStream()
        .anyMatch(session -> session.path("mds").asInt() == rank);
  }

  /// Returns the symptom if rank 1 has evicted `c1`, and rank 0 follows.
  ///
  /// @param known whether the client knew of its session, in which case it was merely slow
  private static Optional<String> evictsClient(
      LabCluster ceph, String rank0, boolean known, BooleanSupplier evicted) {
    var client = ceph.client("c1");
    if (!ceph.within(3, evicted)) {
      return Optional.empty();
    } else if (known) {
      throw new PlanBlockedException("rank 1 has evicted a client that knew of its session");
    }
    ceph.until("the eviction at rank 0", () -> ceph.mds(rank0).session(client).isEmpty());
    return client
        .begin("create", "/a/new")
        .error()
        .map("rank 1 evicts a healthy client, whose next create fails: "::concat);
  }

  private static Optional<String> endlessStop(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 1, "/a/f");
    reverseImportBeforeItIsDurable(ceph);
    long file = ceph.client("c1").stat("/a/f");
    ceph.set("max_mds", 1);
    ceph.until("the stop of rank 1", () -> !ceph.state(1).equals("active"));
    return hangs(
        ceph,
        () -> ceph.state(1).equals(NONE),
        () -> ceph.state(1).equals("stopping") && isPinnedByImport(ceph.mds("b"), file),
        "rank 1 stays in the state stopping: the pin importingcaps keeps /a/f in its cache");
  }

  private static Optional<String> deniedFrozen(LabCluster ceph) {
    startWithSessionsAtBothRanks(ceph);
    ceph.mds("b").move("/b", 0);
    var close = ceph.hold("b", "c1", SESSION_CLOSE);
    ceph.set("max_mds", 1);
    close.await();
    ceph.kill("b");
    ceph.set("max_mds", 2);
    // The connection itself must be late. One that the rank accepts before the import does not
    // belong to the imported session, which then needs no flush.
    refuseExceptInControl(ceph, "c1", "c");
    var reconnect = ceph.hold("c1", "c", CLIENT_RECONNECT);
    ceph.fail(1);
    var rank1 = ceph.standby();
    ceph.awaitState(1, "active");
    ceph.settle();
    releaseInControl(ceph, reconnect);
    var denial = ceph.holdAll("c", "c1");
    var news = ceph.hold("a", "c1", CAPS_EXPORT);
    var finish = exportUntil(ceph, "a", 1, ceph.hold("a", "c", EXPORT_FINISH));
    ceph.accept("c1", "c");
    reconnect.await();
    reconnect.release();
    ceph.pass(1);
    finish.release();
    ceph.settle();
    ceph.set("max_mds", 1);
    ceph.awaitSent("c", "a", EXPORT_PREP);
    ceph.pass(1);
    denial.release();
    ceph.pass(1);
    news.release();
    // In denied-flush, the session's timeout ends the wait.
    ceph.set("session_timeout", SHORTEST_TIMEOUT);
    BooleanSupplier exported = () -> ceph.sent("c", "a", EXPORT_FINISH) > 0;
    ceph.within(SHORTEST_TIMEOUT, exported);
    return hangs(
        ceph,
        exported,
        () ->
            rank1.hasLogged("denied reconnect attempt")
                && knowsRank(ceph, 1)
                && ceph.sent("c", "c1", SESSION_FLUSH) > 0
                && ceph.sent("c", "a", EXPORT_DIR) == 0,
        "/a stays frozen beyond the session's timeout: the client has dropped the exporter's flush");
  }

  private static Optional<String> untoldGather(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 2, "/a/f");
    ceph.client("c1").call("unmount");
    var client = mountAtRank1(ceph, "/");
    var caps = ceph.hold("b", "a", EXPORT_CAPS);
    ceph.client("c2").call("quota", "/");
    caps.await();
    releaseInControl(ceph, caps);
    int closes = ceph.sent("b", "c1", SESSION_CLOSE);
    ceph.set("max_mds", 1);
    ceph.until("session_close from b to c1", () -> ceph.sent("b", "c1", SESSION_CLOSE) > closes);
    caps.release();
    ceph.until("a session of c1 at a", () -> ceph.mds("a").session(client).isPresent());
    ceph.awaitState(1, NONE);
    if (knowsRank(ceph, 0) || !evictsIdleClient(ceph, "a")) {
      return Optional.empty();
    }
    ceph.until("the eviction at rank 0", () -> ceph.mds("a").session(client).isEmpty());
    return client
        .begin("create", "/a/new")
        .error()
        .map("rank 0 evicts a healthy client, whose next create fails: "::concat);
  }

  private static Optional<String> untoldRelease(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 1, "/a/f");
    var client = ceph.client("c1");
    client.stat("/a/f");
    var ack = exportUntilAck(ceph);
    releaseInControl(ceph, ack);
    int releases = ceph.sent("c1", "a", CAP_RELEASE);
    client.call("drop_cache");
    ceph.until("cap_release from c1 to a", () -> ceph.sent("c1", "a", CAP_RELEASE) > releases);
    ack.release();
    ceph.awaitSent("a", "c1", CAPS_EXPORT);
    ceph.settle();
    boolean known = knowsRank(ceph, 1);
    boolean evicts = evictsIdleClient(ceph, "b");
    return evictsClient(ceph, "a", known, () -> evicts);
  }

  private static Optional<String> reversedImport(LabCluster ceph) {
    ceph.start(/* ranks= */ 2, /* clients= */ 1, "/a/f");
    failExporter(ceph, submitImport(ceph));
    return ceph.abortsIn("b", "import_logged_start");
  }

  private static Optional<String> halfOpenSession(LabCluster ceph) {
    ceph.start(/* ranks= */ 3, /* clients= */ 1, "/a/f", "/a/b/f");
    ceph.mds("a").move("/a/b", 2);
    var journal = submitImport(ceph);
    var bystander = ceph.holdAll("c", "b");
    failExporter(ceph, journal);
    ceph.pass(1);
    bystander.release();
    ceph.standby();
    ceph.awaitState(0, "active");
    ceph.settle();
    ceph.holder(0).export("/a", 1);
    return ceph.abortsIn("b", "finish_force_open_sessions");
  }

  /// Has rank 1 submit an import of `/a` with a session of `c1`, and returns the hold on its
  /// journal write. Rank 0 never gets the ack.
  private static HoldHandle submitImport(LabCluster ceph) {
    ceph.client("c1").open("/a/f");
    var subtree = exportUntil(ceph, "a", 1, ceph.hold("a", "b", EXPORT_DIR));
    var journal = ceph.holdAll("b", "osd");
    ceph.holdAll("b", "a");
    subtree.release();
    ceph.mds("b").awaitLog(IMPORT_SUBMITTED);
    releaseInControl(ceph, journal);
    return journal;
  }

  private static void failExporter(LabCluster ceph, HoldHandle journal) {
    ceph.kill("a");
    ceph.fail(0);
    ceph.mds("b").awaitMap();
    journal.release();
  }
}
