package tern.checker.lab.plans;

import static tern.checker.lab.cluster.LabCluster.NONE;
import static tern.checker.lab.cluster.LabCluster.WATCH;
import static tern.checker.lab.plans.Delay.delivery;
import static tern.checker.lab.plans.Delay.journal;
import static tern.checker.lab.plans.Delay.toClient;
import static tern.checker.lab.plans.Recipes.IMPORT_SUBMITTED;
import static tern.checker.lab.plans.Recipes.exportUntil;
import static tern.checker.lab.plans.Recipes.exportUntilAck;
import static tern.checker.lab.plans.Recipes.finishReconnect;
import static tern.checker.lab.plans.Recipes.hangs;
import static tern.checker.lab.plans.Recipes.isPinnedByImport;
import static tern.checker.lab.plans.Recipes.releaseInControl;
import static tern.checker.lab.plans.Recipes.reverseDurableImport;
import static tern.checker.lab.plans.Recipes.reverseImportBeforeItIsDurable;
import static tern.checker.lab.plans.Recipes.startWithSessionsAtBothRanks;
import static tern.checker.lab.plans.Recipes.symptomIf;
import static tern.checker.lab.relay.MessageType.CAPS_EXPORT;
import static tern.checker.lab.relay.MessageType.EXPORT_ACK;
import static tern.checker.lab.relay.MessageType.EXPORT_DIR;
import static tern.checker.lab.relay.MessageType.EXPORT_DISCOVER;
import static tern.checker.lab.relay.MessageType.EXPORT_FINISH;
import static tern.checker.lab.relay.MessageType.SESSION_CLOSE;
import static tern.checker.lab.relay.MessageType.SESSION_CLOSE_REQUEST;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import tern.checker.lab.cluster.HoldHandle;
import tern.checker.lab.cluster.LabCluster;
import tern.checker.lab.cluster.PlanBlockedException;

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

  private static Optional<String> markedSessions(LabCluster c) {
    reverseDurableImport(c);
    c.mds("b").evict(c.client("c1"));
    c.until("the eviction at rank 0", () -> c.mds("c").session(c.client("c1")).isEmpty());
    return keepsSession(c, "evicted");
  }

  private static Optional<String> ignoredClose(LabCluster c) {
    c.start(2, 1, "/a/f", "/b/f");
    c.mds("a").move("/b", 1);
    c.client("c1").create("/b/g");
    c.client("c1").stat("/a/f");
    releaseInControl(c, exportUntilAck(c));
    c.client("c1").begin("unmount");
    c.awaitSent("c1", "b", SESSION_CLOSE_REQUEST);
    c.settle();
    finishReconnect(c, c.replace(0), 0);
    c.awaitState(0, "active");
    return keepsSession(c, "unmounting");
  }

  private static Optional<String> sparedSession(LabCluster c) {
    startWithSessionsAtBothRanks(c);
    var finish = exportUntil(c, "a", 1, "a", "b", EXPORT_FINISH);
    releaseInControl(c, finish);
    c.mds("a").evict(c.client("c1"));
    c.mds("b").awaitLog("apply_bl..klist: killed [1-9]");
    finish.release();
    return keepsSession(c, "blocklisted");
  }

  /// Returns the symptom if rank 1 keeps the session of `c1`.
  private static Optional<String> keepsSession(LabCluster c, String adjective) {
    c.within(WATCH, () -> c.mds("b").session(c.client("c1")).isEmpty());
    return c.mds("b")
        .session(c.client("c1"))
        .map(session ->
            "rank 1 keeps the session of the %s client, in the state %s"
                .formatted(adjective, session.path("state").asString()));
  }

  private static Optional<String> closedSession(LabCluster c) {
    c.start(3, 1, "/a/f", "/b/f");
    c.mds("a").move("/a", 1);
    c.mds("a").move("/b", 2);
    c.client("c1").stat("/b/f");
    c.client("c1").call("open", "/a/f", "w");
    // The client keeps its session with rank 2.
    c.mds("c").move("/b", 0);
    var subtree = exportUntil(c, "b", 2, "b", "c", EXPORT_DIR);
    var journal = c.hold("c", "osd");
    c.hold("c", "b", EXPORT_ACK);
    subtree.release();
    c.mds("c").awaitLog(IMPORT_SUBMITTED + ".* /a/");
    releaseInControl(c, journal);
    c.set("max_mds", 2);
    c.awaitState(2, "stopping");
    c.kill("b");
    c.fail(1);
    c.within(5, () -> c.mds("c").hasLogged("terminating all sessions"));
    journal.release();
    return c.abortsIn("c", "finish_force_open_sessions");
  }

  private static Optional<String> crossedClose(LabCluster c) {
    startWithSessionsAtBothRanks(c);
    c.mds("b").move("/b", 0);
    var subtree = exportUntil(c, "a", 1, "a", "b", EXPORT_DIR);
    var close = c.hold("b", "c1", SESSION_CLOSE);
    // The stopping rank must not give the subtree back at once.
    c.hold("b", "a", EXPORT_DISCOVER);
    c.set("max_mds", 1);
    close.await();
    releaseInControl(c, close);
    int exports = c.sent("a", "c1", CAPS_EXPORT);
    subtree.release();
    c.until("caps_export from a to c1", () -> c.sent("a", "c1", CAPS_EXPORT) > exports);
    c.settle();
    close.release();
    c.settle();
    return symptomIf(
        !c.within(WATCH, () -> knowsRank1(c))
            && c.mds("b")
                .session(c.client("c1"))
                .filter(it -> it.path("num_caps").asInt() > 0)
                .isPresent(),
        "rank 1 has the client's caps in a session that the client never connects to");
  }

  private static Optional<String> untoldSession(LabCluster c) {
    c.start(2, 1, "/a/f", "/b/f");
    c.client("c1").open("/a/f");
    if (c.isControl()) {
      c.mds("a").move("/b", 1);
      c.client("c1").create("/b/g");
    }
    exportUntilAck(c);
    boolean known = knowsRank1(c);
    var successor = c.replace(1);
    finishReconnect(c, successor, 1);
    c.awaitState(1, "active");
    return evictsClient(c, "a", known, () -> successor.hasLogged("reconnect gives up on"));
  }

  private static Optional<String> idleSession(LabCluster c) {
    c.start(2, 1, "/a/f");
    reverseImportBeforeItIsDurable(c);
    boolean known = knowsRank1(c);
    c.set("session_timeout", SHORTEST_TIMEOUT);
    c.set("session_autoclose", SHORTEST_TIMEOUT + WATCH);
    BooleanSupplier evicts = () -> c.mds("b").hasLogged("evicting unresponsive client");
    c.within(SHORTEST_TIMEOUT + 2 * WATCH, evicts);
    return evictsClient(c, "c", known, evicts);
  }

  /// Whether `c1` itself lists a session with rank 1.
  private static boolean knowsRank1(LabCluster c) {
    return c.askClient("c1", "mds_sessions")
        .path("sessions")
        .valueStream()
        .anyMatch(session -> session.path("mds").asInt() == 1);
  }

  /// Returns the symptom if rank 1 has evicted `c1`, and rank 0 follows.
  ///
  /// @param known whether the client knew of its session, in which case it was merely slow
  private static Optional<String> evictsClient(
      LabCluster c, String rank0, boolean known, BooleanSupplier evicted) {
    var client = c.client("c1");
    if (!c.within(3, evicted)) {
      return Optional.empty();
    } else if (known) {
      throw new PlanBlockedException("rank 1 has evicted a client that knew of its session");
    }
    c.until("the eviction at rank 0", () -> c.mds(rank0).session(client).isEmpty());
    return client
        .begin("create", "/a/new")
        .error()
        .map("rank 1 evicts a healthy client, whose next create fails: "::concat);
  }

  private static Optional<String> endlessStop(LabCluster c) {
    c.start(2, 1, "/a/f");
    reverseImportBeforeItIsDurable(c);
    long file = c.client("c1").stat("/a/f");
    c.set("max_mds", 1);
    c.until("the stop of rank 1", () -> !c.state(1).equals("active"));
    return hangs(
        c,
        () -> c.state(1).equals(NONE),
        () -> c.state(1).equals("stopping") && isPinnedByImport(c.mds("b"), file),
        "rank 1 stays in the state stopping: the pin importingcaps keeps /a/f in its cache");
  }

  private static Optional<String> reversedImport(LabCluster c) {
    c.start(2, 1, "/a/f");
    failExporter(c, submitImport(c));
    return c.abortsIn("b", "import_logged_start");
  }

  private static Optional<String> halfOpenSession(LabCluster c) {
    c.start(3, 1, "/a/f", "/a/b/f");
    c.mds("a").move("/a/b", 2);
    var journal = submitImport(c);
    var bystander = c.hold("c", "b");
    failExporter(c, journal);
    c.pass(1);
    bystander.release();
    c.standby();
    c.awaitState(0, "active");
    c.settle();
    c.holder(0).export("/a", 1);
    return c.abortsIn("b", "finish_force_open_sessions");
  }

  /// Has rank 1 submit an import of `/a` with a session of `c1`, and returns the hold on its
  /// journal write. Rank 0 never gets the ack.
  private static HoldHandle submitImport(LabCluster c) {
    c.client("c1").open("/a/f");
    var subtree = exportUntil(c, "a", 1, "a", "b", EXPORT_DIR);
    var journal = c.hold("b", "osd");
    c.hold("b", "a");
    subtree.release();
    c.mds("b").awaitLog(IMPORT_SUBMITTED);
    releaseInControl(c, journal);
    return journal;
  }

  private static void failExporter(LabCluster c, HoldHandle journal) {
    c.kill("a");
    c.fail(0);
    c.mds("b").awaitMap();
    journal.release();
  }
}
