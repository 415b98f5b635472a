package tern.checker.tools.rules;

import java.util.List;
import java.util.function.Predicate;
import tern.kernel.Context;
import tern.kernel.Event.AtRank;
import tern.kernel.Event.ExportDirNicely;
import tern.kernel.Event.HandleExportAuthPinAck;
import tern.kernel.Event.ShutdownExport;
import tern.kernel.Event.ShutdownTrimEmptyImport;
import tern.kernel.Event.TrimEmptyImport;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Waiter;
import tern.kernel.Waiter.On;
import tern.kernel.cache.Authority;
import tern.kernel.cache.Dirfrag.Flag;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.queue.Queued;

/// The rules for starting an export: the reasons for refusing it, the conditions that it waits for,
/// and the automatic export of empty subtrees. Each [CoverageRule] is one rule that the models
/// should exercise.
final class StartRules {
  private StartRules() {}

  static List<CoverageRule> rows() {
    return empties(waits(refusals(new RuleListBuilder().section("6")))).rows();
  }

  private static RuleListBuilder refusals(RuleListBuilder table) {
    return table
        .step(
            "start.pinned",
            "An export is dropped if an export pin assigns the directory to a rank other than the"
                + " importer.",
            ExportDirNicely.class,
            s -> dropsExport(s, next -> isPinnedElsewhere(s, next)))
        .step(
            "start.pinned.stops",
            "A stopping rank ignores export pins.",
            ShutdownExport.class,
            s ->
                QueueRules.begun(s)
                    .exists(d -> isPinnedElsewhere(s, new Queued(d, s.after().exportOf(d).peer()))))
        .none(
            "start.inactive",
            "An export is dropped if the exporter is neither active nor stopping.")
        .step(
            "start.readonly",
            "An export is dropped if the exporter is read-only.",
            ExportDirNicely.class,
            s -> s.before().readonly() && dropsExport(s, _ -> true))
        .step(
            "start.readonly.importer",
            "A read-only importer declines the MExportDirPrep.",
            AtRank.class,
            s ->
                s.before().readonly()
                    && s.state() == State.ACTIVE
                    && !s.recipients(Message.MExportDirPrepAck.class, ack -> !ack.success())
                        .isEmpty())
        .step(
            "start.peer",
            "An export is dropped if the importer is not active.",
            ExportDirNicely.class,
            s -> dropsExport(s, next -> s.map().stateOf(next.dest()) != State.ACTIVE))
        .none("start.system", "An export of the root directory is dropped.")
        .none(
            "start.stray",
            "An export from inside a stray directory is dropped, unless it goes to the rank that"
                + " owns the stray directory.")
        .step(
            "start.freeze",
            "An export is dropped if an enclosing subtree is freezing or frozen.",
            ExportDirNicely.class,
            s ->
                dropsExport(
                    s,
                    next ->
                        s.before().dirfrag(next.dir()).inFreeze()
                            && !s.before().dirfrag(next.dir()).freeze().equals(next.dir())))
        .step(
            "start.exporting",
            "An export is dropped if the directory is already being exported.",
            ExportDirNicely.class,
            s ->
                dropsExport(
                    s, next -> s.before().dirfrag(next.dir()).state().contains(Flag.EXPORTING)));
  }

  /// Whether the step receives an export request that matches the predicate, and discards it. The
  /// export queue must be empty before and after the step, and no export may start.
  private static boolean dropsExport(RankStep s, Predicate<Queued> is) {
    return s.event() instanceof ExportDirNicely(_, var d, var p)
        && QueueRules.before(s).entries().isEmpty()
        && QueueRules.after(s).entries().isEmpty()
        && QueueRules.begun(s).isEmpty()
        && is.test(new Queued(d, p));
  }

  private static boolean isPinnedElsewhere(RankStep s, Queued next) {
    var pin = s.rules().exportPin(next.dir());
    return !pin.equals(Rank.NONE) && !pin.equals(next.dest());
  }

  private static RuleListBuilder waits(RuleListBuilder table) {
    return table
        .step(
            "start.map",
            "If the importer is not yet an export target in the MDS map, the export releases its"
                + " auth pins and waits for the next map.",
            AtRank.class,
            s -> waits(s, On.Map))
        .step(
            "start.created",
            "An export waits until the directory's dentry is committed.",
            AtRank.class,
            s -> waits(s, On.Created))
        .step(
            "start.single-auth",
            "An export that needs a lock on an inode with ambiguous authority releases its auth"
                + " pins, and waits until the authority is settled.",
            AtRank.class,
            s -> waits(s, On.SingleAuth))
        .step(
            "start.remote",
            "An export that needs a lock on another rank's inode asks that rank for an auth pin,"
                + " and waits for the reply.",
            AtRank.class,
            s -> !s.recipients(Message.MMDSExportAuthPin.class, _ -> true).isEmpty())
        .step(
            "start.remote.refused",
            "An export is cancelled if another rank refuses its request for an auth pin.",
            HandleExportAuthPinAck.class,
            s ->
                s.receives(
                        Message.MMDSExportAuthPinAck.class,
                        ack -> ack.wouldblock() || ack.readonly())
                    && s.anExport(Export.Locking.class, ExportStep::ends))
        .step(
            "start.lock",
            "An export keeps its auth pins while it waits for a lock that another request holds.",
            AtRank.class,
            s -> waits(s, On.Lock))
        .none(
            "start.recovery",
            "An export that needs a lock involved in a recovery waits until the recovery ends.")
        .step(
            "start.unguarded",
            "The preconditions of an export are not checked again after a wait, so it proceeds"
                + " although the importer is now stopping.",
            AtRank.class,
            s ->
                s.anExport(
                    Export.Locking.class,
                    e ->
                        e.endsUpIn(Export.Discovering.class)
                            && s.map().stateOf(e.before().peer()) == State.STOPPING));
  }

  /// Whether the step postpones the start of an export until the condition `on` is met.
  private static boolean waits(RankStep s, On on) {
    return s.after().waiting().exists(w -> isDispatch(w, on) && !s.before().waiting().contains(w));
  }

  private static boolean isDispatch(Waiter w, On on) {
    return w.on() == on && w.context() instanceof Context.DispatchExportDir;
  }

  private static RuleListBuilder empties(RuleListBuilder table) {
    return table
        .step(
            "empty.imported",
            "A subtree that is empty when its import ends is exported to the authority of its"
                + " inode in the same step.",
            AtRank.class,
            s -> s.anImport(Import.class, i -> i.ends() && QueueRules.begun(s).contains(i.dir())))
        .step(
            "empty.trimmed",
            "An imported subtree that becomes empty later is exported when the cache is trimmed.",
            TrimEmptyImport.class,
            _ -> true)
        .step(
            "empty.shutdown",
            "A stopping rank exports an empty subtree immediately, bypassing the queue.",
            ShutdownTrimEmptyImport.class,
            s -> !s.before().exports().isEmpty())
        .step(
            "empty.kept",
            "An empty imported subtree stays at the importer while it cannot be exported to the"
                + " authority of its inode.",
            AtRank.class,
            s ->
                s.anImport(
                    Import.class,
                    i ->
                        i.ends()
                            && !Authority.isInodeAuth(s.tree(), s.after(), i.dir())
                            && s.after().cache().get(i.dir()).exists(f -> f.auth() && f.isEmpty())
                            && !QueueRules.begun(s).contains(i.dir())));
  }
}
