package tern.checker.tools.rules;

import java.util.function.BiPredicate;
import java.util.function.Predicate;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Event.BootStart;
import tern.kernel.Event.HandleExportAck;
import tern.kernel.Event.HandleExportDir;
import tern.kernel.Event.HandleExportFinish;
import tern.kernel.Event.HandleResolve;
import tern.kernel.Event.StartSegment;
import tern.kernel.MdsMap.State;
import tern.kernel.cache.DirAuth;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.journal.Entry;
import tern.kernel.journal.Replay.Standing;

/// The protocol rules that the models should exercise ([CoverageRule]) for writing and replaying
/// journal entries.
///
/// The kernel does not replay a whole journal when a rank restarts. It replays each entry as soon
/// as the entry is durable, and a restarted rank begins with the accumulated state.
final class JournalRules extends RuleTable {
  JournalRules() {
    section(Section.JOURNAL);
    events();
    replay();
    results();
  }

  private void events() {
    on(HandleExportDir.class)
        .importRule(
            "journal.import-start",
            "The importer journals EImportStart when the subtree arrives. It enters LOGGINGSTART"
                + " with the authority (importer, exporter).",
            Import.Prepped.class,
            i ->
                i.endsUpIn(Import.LoggingStart.class)
                    && i.step().submits(Entry.EImportStart.class::isInstance)
                    && Dirfrags.hasAuthority(
                        i.step().after(), i.dir(), new DirAuth(i.step().rank(), i.peer())));
    on(HandleExportAck.class)
        .exportRule(
            "journal.export",
            "The exporter journals EExport when the importer's ack arrives. The authority is then"
                + " already (importer, exporter).",
            Export.Exporting.class,
            e ->
                e.endsUpIn(Export.LoggingFinish.class)
                    && e.step().submits(Entry.EExport.class::isInstance)
                    && Dirfrags.hasAuthority(
                        e.step().after(), e.dir(), new DirAuth(e.peer(), e.step().rank())));
    on(HandleExportFinish.class)
        .importRule(
            "journal.import-finish",
            "The importer journals a successful EImportFinish when the import ends.",
            Import.Named.class,
            i -> i.ends() && i.journalsSuccess());
    onNewMap.importRule(
        "journal.import-finish.failure",
        "The importer journals a failed EImportFinish on entering ABORTING, with the exporter"
            + " as sole authority.",
        Import.LoggingStart.class,
        i -> i.endsUpIn(Import.Aborting.class) && i.journalsFailure());
    on(StartSegment.class)
        .rule(
            "journal.subtree-map",
            "Each journal segment starts with an ESubtreeMap, which lists the rank's subtrees.",
            step -> step.submits(Entry.ESubtreeMap.class::isInstance))
        .rule(
            "journal.subtree-map.importing",
            "An ESubtreeMap lists the imports that may still be reverted.",
            step ->
                step.submits(e -> e instanceof Entry.ESubtreeMap map && !map.imports().isEmpty())
                    && step.before().ambiguousImports().isEmpty())
        .rule(
            "journal.subtree-map.noted",
            "An ESubtreeMap lists the ambiguous imports, whose exporter has failed.",
            step ->
                step.submits(e -> e instanceof Entry.ESubtreeMap map && !map.imports().isEmpty())
                    && !step.before().ambiguousImports().isEmpty());
    unexercisable(
        "journal.subtree-map.resolve",
        "No ESubtreeMap is written between the journal entries of a resolve.");
    section(Section.RECOVERY_DETAILS);
    on(HandleResolve.class)
        .rule(
            "journal.import-finish.mine",
            "At the end of resolve, a rank journals a successful EImportFinish once it is the"
                + " subtree's sole authority.",
            step ->
                step.state() == State.RESOLVE
                    && step.submits(e ->
                        e instanceof Entry.EImportFinish f
                            && f.success()
                            && step.authorityBefore(f.dir())
                                .equals(new DirAuth(step.rank(), step.rank()))))
        .rule(
            "journal.import-finish.theirs",
            "At the end of resolve, a rank journals a failed EImportFinish once it has dropped the"
                + " ambiguous import.",
            step ->
                step.state() == State.RESOLVE
                    && step.submits(e ->
                        e instanceof Entry.EImportFinish f
                            && !f.success()
                            && !step.after().ambiguousImports().containsKey(f.dir())));
    onAnyStep.importRule(
        "journal.prepped-ends",
        "An import that is cancelled or aborted in PREPPED journals nothing.",
        Import.Prepped.class,
        i ->
            (i.ends() || i.endsUpIn(Import.Aborting.class))
                && i.step().after().journal().equals(i.step().before().journal()));
    section(Section.JOURNAL);
  }

  private void replay() {
    onAnyStep.rule(
        "replay.import-start",
        "Replaying EImportStart makes the subtree an ambiguous import.",
        replays(
            Entry.EImportStart.class, (step, e) -> hasStanding(step, e.dir(), Standing.AMBIGUOUS)));
    unexercisable(
        "replay.import-start.metadata", "Replaying EImportStart restores the subtree's contents.");
    onAnyStep.rule(
        "replay.import-start.sessions",
        "Replaying EImportStart restores the sessions of the subtree's clients.",
        replays(
            Entry.EImportStart.class,
            (step, e) ->
                !e.sessions()
                    .keySet()
                    .diff(step.before().sessionMap().durable().keySet())
                    .isEmpty()));
    onAnyStep.rule(
        "replay.import-finish.success",
        "Replaying a successful EImportFinish makes the rank the authority of the ambiguous"
            + " import.",
        replays(
            Entry.EImportFinish.class,
            (step, f) -> f.success() && hasStanding(step, f.dir(), Standing.OWNED)));
    onAnyStep.rule(
        "replay.import-finish.failure",
        "Replaying a failed EImportFinish drops the ambiguous import.",
        replays(
            Entry.EImportFinish.class,
            (step, f) -> !f.success() && !step.after().durable().containsKey(f.dir())));
    onAnyStep.rule(
        "replay.export",
        "Replaying EExport removes the subtree from the rank's own subtrees.",
        replays(Entry.EExport.class, (step, x) -> !step.after().durable().containsKey(x.dir())));
  }

  private void results() {
    unexercisable(
        "replay.first-map",
        "The first ESubtreeMap of a replay sets the rank's subtrees and its ambiguous imports.");
    onAnyStep.rule(
        "replay.later-map",
        "Each later ESubtreeMap of a replay agrees with the state replayed so far.",
        step ->
            makesEntryDurable(step)
                && oldestEntry(step) instanceof Entry.ESubtreeMap
                && step.after().durableError() == null);
    assertion(
        "replay.later-map.differs",
        "An assertion fails if a later ESubtreeMap of a replay disagrees with the state"
            + " replayed so far.",
        Assertion.ESubtreeMapReplay);
    assertion(
        "replay.import-start.twice",
        "An assertion fails if an EImportStart is replayed for a subtree that is already an"
            + " ambiguous import.",
        Assertion.EImportStartReplay);
    assertion(
        "replay.import-finish.unknown",
        "The rank is marked as damaged if an EImportFinish is replayed for a subtree that is"
            + " not an ambiguous import.",
        Assertion.EImportFinishReplay);
    on(BootStart.class)
        .rule(
            "replay.ends.owned",
            "After replay, the rank is the sole authority of some subtree.",
            step ->
                startsReplay(step)
                    && step.after()
                        .cache()
                        .keySet()
                        .exists(d ->
                            Dirfrags.isAuth(step.after(), d)
                                && step.authorityAfter(d).equals(DirAuth.sole(step.rank()))))
        .rule(
            "replay.ends.ambiguous",
            "After replay, some subtree is an ambiguous import, with the rank itself in both"
                + " places of the authority pair.",
            step ->
                step.after()
                    .ambiguousImports()
                    .keySet()
                    .exists(d ->
                        Dirfrags.hasAuthority(
                            step.after(), d, new DirAuth(step.rank(), step.rank()))))
        .rule(
            "replay.ends.undefined",
            "After replay, the authority of some cached subtree is unknown.",
            step ->
                startsReplay(step)
                    && step.after()
                        .cache()
                        .keysIterator()
                        .exists(d ->
                            !d.equals(Dir.ROOT)
                                && Dirfrags.hasAuthority(step.after(), d, DirAuth.UNDEF)))
        .rule(
            "replay.ends.absent",
            "After replay, some directory is not in the rank's cache.",
            step ->
                startsReplay(step)
                    && step.tree().parent().keySet().exists(d -> !step.after().holds(d)));
  }

  private static boolean startsReplay(RankStep step) {
    return step.stateAfter() == State.REPLAY;
  }

  /// Matches a step that makes an entry of this type durable, and so changes the replayed state.
  private static <E extends Entry> Predicate<RankStep> replays(
      Class<E> type, BiPredicate<RankStep, E> test) {
    return step ->
        makesEntryDurable(step)
            && !step.before().durable().equals(step.after().durable())
            && type.isInstance(oldestEntry(step))
            && test.test(step, type.cast(oldestEntry(step)));
  }

  private static boolean makesEntryDurable(RankStep step) {
    return !step.before().journal().isEmpty()
        && step.before().journal().tail().equals(step.after().journal());
  }

  private static Entry oldestEntry(RankStep step) {
    return step.before().journal().head();
  }

  private static boolean hasStanding(RankStep step, Dir d, Standing standing) {
    return step.after().durable().get(d).contains(standing);
  }
}
