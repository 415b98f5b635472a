package tern.checker.tools.rules;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Event.Delivery;
import tern.kernel.Event.HandleResolve;
import tern.kernel.Event.HandleTableQueryReply;
import tern.kernel.Input;
import tern.kernel.MdsMap.State;
import tern.kernel.Message.MMDSResolve;
import tern.kernel.Rank;
import tern.kernel.cache.DirAuth;
import tern.kernel.journal.Entry;

/// The protocol's rules for ambiguous imports, whose outcome is unknown after a failure. A rank
/// decides that outcome once all resolve messages have arrived. Each rule is a [CoverageRule] that
/// some model should exercise.
final class DisambiguateRules extends RuleTable {
  DisambiguateRules() {
    section(Section.RECOVERY);
    assertion(
        "resolve.finished.survivor",
        "An assertion fails if a surviving rank still has an ambiguous import after the last"
            + " resolve message.",
        Assertion.DisambiguateMyImports);
    on(HandleResolve.class)
        .rule(
            "resolve.mine",
            "A recovering rank keeps an ambiguous import that no other rank claims, and journals"
                + " the success.",
            step -> resolves(step, true))
        .rule(
            "resolve.theirs",
            "A recovering rank gives up an ambiguous import that another rank claims, and journals"
                + " the failure.",
            step -> resolves(step, false));
    assertion(
        "resolve.finished.ambiguous",
        "An assertion fails if a recovering rank still has a subtree with ambiguous authority"
            + " at the end of resolve.",
        Assertion.DisambiguateMyImportsAmbiguous);
    on(HandleResolve.class)
        .rule(
            "resolve.finished.reconnect",
            "At the end of resolve, a recovering rank asks for the state reconnect, in which its"
                + " clients declare their caps.",
            step -> step.asksFor(State.RECONNECT));
    on(HandleTableQueryReply.class)
        .rule(
            "resolve.finished.snaps",
            "A recovering rank waits for the snapshot table before it leaves reconnect.",
            step -> step.asksFor(State.REJOIN));
    on(HandleResolve.class)
        .rule(
            "resolve.finished.rejoins",
            "After the last resolve message, a surviving rank sends the rejoins that it had"
                + " postponed.",
            step ->
                step.serves()
                    && step.recovery().rejoinsPending()
                    && !step.recoveryAfter().rejoinsPending())
        .rule(
            "others.imported.recovering",
            "At the end of resolve, a recovering rank assigns another rank's ambiguous import to"
                + " that importer if no rank claims it.",
            step -> step.state() == State.RESOLVE && settlesOther(step, true));
    onAnyStep.rule(
        "others.imported.survivor",
        "Before it sends its rejoins, a surviving rank assigns another rank's ambiguous import"
            + " to that importer if no rank claims it.",
        step -> step.serves() && settlesOther(step, true));
    onAnyStep.rule(
        "others.claimed",
        "Another rank's ambiguous import is not assigned to that importer if some rank has"
            + " claimed the subtree.",
        step -> settlesOther(step, false));
    onAnyStep.rule(
        "others.on-its-way",
        "A survivor may send rejoins while an authority is ambiguous between a recovering"
            + " exporter and a surviving importer: the importer's notify is in flight.",
        step ->
            step.serves()
                && step.recoveryAfter().rejoinSent().size() > step.recovery().rejoinSent().size()
                && step.after().cache().exists(held -> held._2.dirAuth().isAmbiguous()));
    assertion(
        "others.ambiguous.first",
        "An assertion fails if a rank sends its rejoins while a subtree is ambiguous, and the"
            + " exporter is not among the recipients.",
        Assertion.RejoinSendRejoinsFirst);
    assertion(
        "others.ambiguous.second",
        "An assertion fails if a rank sends its rejoins while a subtree is ambiguous, and the"
            + " importer is among the recipients.",
        Assertion.RejoinSendRejoinsSecond);
    unexercisable(
        "others.trust",
        "A rank in rejoin knows of every aborted migration, because no rank sends its resolve"
            + " before its migrations have ended.");
  }

  private static boolean resolves(RankStep step, boolean mine) {
    return step.state() == State.RESOLVE
        && step.submitted().exists(e -> e instanceof Entry.EImportFinish f && f.success() == mine);
  }

  /// Whether the rank that takes this step decides the outcome of another rank's import, which a
  /// failure had left ambiguous.
  ///
  /// @param imported the outcome to test for: true if the importer owns the subtree, false if it
  ///   does not
  private static boolean settlesOther(RankStep step, boolean imported) {
    return step.recoveryAfter().otherAmbiguousImports().isEmpty()
        && otherAmbiguousImports(step)
            .exists(entry -> entry._2.keySet().exists(d -> settles(step, d, entry._1, imported)));
  }

  /// Returns the imports of unknown outcome that other ranks have reported to the rank that takes
  /// this step. If the step delivers a resolve message, the imports that it reports are included.
  private static TreeMap<Rank, TreeMap<Dir, TreeSet<Dir>>> otherAmbiguousImports(RankStep step) {
    var noted = step.recovery().otherAmbiguousImports();
    return step.event() instanceof Delivery d
            && step.input() instanceof Input.Mail(MMDSResolve m)
            && !m.ambiguousImports().isEmpty()
        ? noted.put(d.p(), m.ambiguousImports())
        : noted;
  }

  private static boolean settles(RankStep step, Dir d, Rank who, boolean imported) {
    return step.before().holds(d)
        && step.after().holds(d)
        && step.authorityAfter(d).equals(DirAuth.sole(who)) == imported;
  }
}
