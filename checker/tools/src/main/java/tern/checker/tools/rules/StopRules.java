package tern.checker.tools.rules;

import java.util.List;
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
final class StopRules {
  private StopRules() {}

  static List<CoverageRule> rows() {
    return ends(queues(new RuleListBuilder().section("7"))).rows();
  }

  private static RuleListBuilder queues(RuleListBuilder table) {
    return table
        .step(
            "stop.declines",
            "A stopping rank declines every import.",
            HandleExportDiscover.class,
            s ->
                s.state() == State.STOPPING
                    && !s.recipients(Message.MExportDirDiscoverAck.class, ack -> !ack.success())
                        .isEmpty())
        .none(
            "pass.strays",
            "A stopping rank moves its strays (inodes that are unlinked but still open) to rank 0.")
        .step(
            "pass.trim.dirfrag",
            "A stopping rank trims its unused dirfrag replicas, and sends cache expires to their"
                + " authorities.",
            ShutdownTrimDirfrag.class,
            s -> !s.recipients(Message.MCacheExpire.class, _ -> true).isEmpty())
        .step(
            "pass.trim.inode",
            "A stopping rank trims its unused inode replicas, with their dirfrags.",
            ShutdownTrimInode.class,
            _ -> true)
        .step(
            "pass.queue",
            "A stopping rank queues its subtrees for export.",
            ShutdownExport.class,
            s -> QueueRules.begun(s).size() == 1)
        .step(
            "pass.queue.anew",
            "Each shutdown pass clears the export queue before it queues the rank's subtrees"
                + " again.",
            ShutdownExport.class,
            s -> !QueueRules.before(s).entries().isEmpty())
        .step(
            "pass.queue.split",
            "At a stopping rank, the rest of a split subtree does not follow its parts: the next"
                + " shutdown pass queues it.",
            ShutdownExport.class,
            s -> !QueueRules.before(s).splits().isEmpty())
        .step(
            "pass.queue.busy",
            "A shutdown pass skips subtrees that are frozen or already being migrated.",
            ShutdownExport.class,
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

  private static RuleListBuilder ends(RuleListBuilder table) {
    return table
        .step(
            "pass.sessions",
            "A stopping rank closes its client sessions.",
            ShutdownSessions.class,
            _ -> true)
        .step(
            "pass.segment",
            "A stopping rank starts a journal segment with an empty subtree map.",
            StartSegment.class,
            s -> s.state() == State.STOPPING && s.before().cache().forAll(d -> !d._2.auth()))
        .assertion(
            "pass.migration",
            "An assertion fails if a stopping rank has emptied its cache but still has a migration"
                + " in progress.",
            Assertion.ShutdownPassMigration)
        .none(
            "pass.mdsdir",
            "A stopping rank drops its private MDS directory once that has no replicas and no auth"
                + " pins.")
        .step(
            "pass.over",
            "A stopping rank with an empty cache and journal asks the monitor for the state"
                + " stopped.",
            ShutdownPass.class,
            s -> s.asksFor(State.STOPPED))
        .none(
            "pass.again",
            "After a rank has asked for the state stopped, further shutdown passes do nothing.");
  }
}
