package tern.checker.tools.rules;

import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Event.HandleExportDiscover;
import tern.kernel.Event.ShutdownExport;
import tern.kernel.Event.ShutdownPass;
import tern.kernel.Event.ShutdownSessions;
import tern.kernel.Event.ShutdownTrimDirfrag;
import tern.kernel.Event.ShutdownTrimInode;
import tern.kernel.Event.StartSegment;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.cache.DirAuth;

/// The rules for the periodic shutdown pass of a stopping rank. Each [CoverageRule] is one rule
/// that the models should exercise.
final class StopRules extends RuleTable {
  StopRules() {
    section(Section.STOP);
    queues();
    ends();
  }

  private void queues() {
    on(HandleExportDiscover.class)
        .rule(
            "stop.declines",
            "A stopping rank declines every import.",
            s ->
                s.state() == State.STOPPING
                    && s.sends(Message.MExportDirDiscoverAck.class, ack -> !ack.success()));
    unexercisable(
        "pass.strays",
        "A stopping rank moves its strays (inodes that are unlinked but still open) to rank 0.");
    on(ShutdownTrimDirfrag.class)
        .rule(
            "pass.trim.dirfrag",
            "A stopping rank trims its unused dirfrag replicas, and sends cache expires to their"
                + " authorities.",
            s -> s.sends(Message.MCacheExpire.class));
    on(ShutdownTrimInode.class)
        .rule(
            "pass.trim.inode",
            "A stopping rank trims its unused inode replicas, with their dirfrags.",
            _ -> true);
    on(ShutdownExport.class)
        .rule(
            "pass.queue",
            "A stopping rank queues its subtrees for export.",
            s -> QueueRules.begun(s).size() == 1)
        .rule(
            "pass.queue.anew",
            "Each shutdown pass clears the export queue before it queues the rank's subtrees"
                + " again.",
            s -> !QueueRules.before(s).entries().isEmpty())
        .rule(
            "pass.queue.split",
            "At a stopping rank, the rest of a split subtree does not follow its parts: the next"
                + " shutdown pass queues it.",
            s -> !QueueRules.before(s).splits().isEmpty())
        .rule(
            "pass.queue.busy",
            "A shutdown pass skips subtrees that are frozen or already being migrated.",
            s -> s.before().cache().keySet().exists(d -> isBusy(s, d)));
  }

  /// Whether `d` is the root of a subtree that this rank owns but cannot queue for export, because
  /// the subtree is freezing, frozen or being migrated.
  private static boolean isBusy(RankStep s, Dir d) {
    var f = s.before().dirfrag(d);
    boolean mine = f.auth() && f.isSubtreeRoot();
    return mine
        && (f.inFreeze() || !f.dirAuth().equals(DirAuth.sole(s.rank())) || isExported(s, d));
  }

  private static boolean isExported(RankStep s, Dir d) {
    return s.before().exports().containsKey(d);
  }

  private void ends() {
    on(ShutdownSessions.class)
        .rule("pass.sessions", "A stopping rank closes its client sessions.", _ -> true);
    on(StartSegment.class)
        .rule(
            "pass.segment",
            "A stopping rank starts a journal segment with an empty subtree map.",
            s ->
                s.state() == State.STOPPING
                    && s.before().cache().values().forAll(dirfrag -> !dirfrag.auth()));
    assertion(
        "pass.migration",
        "An assertion fails if a stopping rank has emptied its cache but still has a migration"
            + " in progress.",
        Assertion.ShutdownPassMigration);
    unexercisable(
        "pass.mdsdir",
        "A stopping rank drops its private MDS directory once that has no replicas and no auth"
            + " pins.");
    on(ShutdownPass.class)
        .rule(
            "pass.over",
            "A stopping rank with an empty cache and journal asks the monitor for the state"
                + " stopped.",
            s -> s.asksFor(State.STOPPED));
    unexercisable(
        "pass.again",
        "After a rank has asked for the state stopped, further shutdown passes do nothing.");
  }
}
