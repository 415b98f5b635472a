package tern.checker.tools.rules;

import java.util.function.Predicate;
import tern.kernel.Context;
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
final class StartRules extends RuleTable {
  StartRules() {
    section(Section.START);
    refusals();
    waits();
    empties();
  }

  private void refusals() {
    on(ExportDirNicely.class)
        .rule(
            "start.pinned",
            "An export is dropped if an export pin assigns the directory to a rank other than the"
                + " importer.",
            s -> dropsExport(s, next -> isPinnedElsewhere(s, next)));
    on(ShutdownExport.class)
        .rule(
            "start.pinned.stops",
            "A stopping rank ignores export pins.",
            s ->
                QueueRules.begun(s)
                    .exists(
                        d -> isPinnedElsewhere(s, new Queued(d, s.after().exportOf(d).peer()))));
    unexercisable(
        "start.inactive", "An export is dropped if the exporter is neither active nor stopping.");
    on(ExportDirNicely.class)
        .rule(
            "start.readonly",
            "An export is dropped if the exporter is read-only.",
            s -> s.before().readonly() && dropsExport(s, _ -> true));
    onAnyStep.rule(
        "start.readonly.importer",
        "A read-only importer declines the MExportDirPrep.",
        s ->
            s.before().readonly()
                && s.state() == State.ACTIVE
                && s.sends(Message.MExportDirPrepAck.class, ack -> !ack.success()));
    on(ExportDirNicely.class)
        .rule(
            "start.peer",
            "An export is dropped if the importer is not active.",
            s -> dropsExport(s, next -> s.map().stateOf(next.dest()) != State.ACTIVE));
    unexercisable("start.system", "An export of the root directory is dropped.");
    unexercisable(
        "start.stray",
        "An export from inside a stray directory is dropped, unless it goes to the rank that"
            + " owns the stray directory.");
    on(ExportDirNicely.class)
        .rule(
            "start.freeze",
            "An export is dropped if an enclosing subtree is freezing or frozen.",
            s ->
                dropsExport(
                    s,
                    next ->
                        s.before().dirfrag(next.dir()).inFreeze()
                            && !s.before().dirfrag(next.dir()).freeze().equals(next.dir())))
        .rule(
            "start.exporting",
            "An export is dropped if the directory is already being exported.",
            s ->
                dropsExport(
                    s, next -> s.before().dirfrag(next.dir()).state().contains(Flag.EXPORTING)));
  }

  /// Whether the step receives an export request that matches the predicate, and discards it. The
  /// export queue must be empty before and after the step, and no export may start.
  private static boolean dropsExport(RankStep s, Predicate<Queued> test) {
    return s.event() instanceof ExportDirNicely(_, var d, var p)
        && QueueRules.before(s).entries().isEmpty()
        && QueueRules.after(s).entries().isEmpty()
        && QueueRules.begun(s).isEmpty()
        && test.test(new Queued(d, p));
  }

  private static boolean isPinnedElsewhere(RankStep s, Queued next) {
    var pin = s.rules().exportPin(next.dir());
    return !pin.equals(Rank.NONE) && !pin.equals(next.dest());
  }

  private void waits() {
    onAnyStep.rule(
        "start.map",
        "If the importer is not yet an export target in the MDS map, the export releases its"
            + " auth pins and waits for the next map.",
        s -> beginsToWait(s, On.Map));
    onAnyStep.rule(
        "start.created",
        "An export waits until the directory's dentry is committed.",
        s -> beginsToWait(s, On.Created));
    onAnyStep.rule(
        "start.single-auth",
        "An export that needs a lock on an inode with ambiguous authority releases its auth"
            + " pins, and waits until the authority is settled.",
        s -> beginsToWait(s, On.SingleAuth));
    onAnyStep.rule(
        "start.remote",
        "An export that needs a lock on another rank's inode asks that rank for an auth pin,"
            + " and waits for the reply.",
        s -> s.sends(Message.MMDSExportAuthPin.class));
    on(HandleExportAuthPinAck.class)
        .rule(
            "start.remote.refused",
            "An export is cancelled if another rank refuses its request for an auth pin.",
            s ->
                s.receives(
                        Message.MMDSExportAuthPinAck.class,
                        ack -> ack.wouldblock() || ack.readonly())
                    && s.anExport(Export.Locking.class, ExportStep::ends));
    onAnyStep.rule(
        "start.lock",
        "An export keeps its auth pins while it waits for a lock that another request holds.",
        s -> beginsToWait(s, On.Lock));
    unexercisable(
        "start.recovery",
        "An export that needs a lock involved in a recovery waits until the recovery ends.");
    onAnyStep.rule(
        "start.unguarded",
        "The preconditions of an export are not checked again after a wait, so it proceeds"
            + " although the importer is now stopping.",
        s ->
            s.anExport(
                Export.Locking.class,
                e ->
                    e.endsUpIn(Export.Discovering.class)
                        && s.map().stateOf(e.before().peer()) == State.STOPPING));
  }

  /// Whether the step postpones the start of an export until the condition `on` is met.
  private static boolean beginsToWait(RankStep s, On on) {
    return s.after().waiting().exists(w -> isDispatch(w, on) && !s.before().waiting().contains(w));
  }

  private static boolean isDispatch(Waiter w, On on) {
    return w.on() == on && w.context() instanceof Context.DispatchExportDir;
  }

  private void empties() {
    onAnyStep.rule(
        "empty.imported",
        "A subtree that is empty when its import ends is exported to the authority of its"
            + " inode in the same step.",
        s -> s.anImport(Import.class, i -> i.ends() && QueueRules.begun(s).contains(i.dir())));
    on(TrimEmptyImport.class)
        .rule(
            "empty.trimmed",
            "An imported subtree that becomes empty later is exported when the cache is trimmed.",
            _ -> true);
    on(ShutdownTrimEmptyImport.class)
        .rule(
            "empty.shutdown",
            "A stopping rank exports an empty subtree immediately, bypassing the queue.",
            s -> !s.before().exports().isEmpty());
    onAnyStep.rule(
        "empty.kept",
        "An empty imported subtree stays at the importer while it cannot be exported to the"
            + " authority of its inode.",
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
