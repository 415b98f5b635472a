package tern.checker.tools.rules;

import io.vavr.collection.Set;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.util.function.Function;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Event.Delivery;
import tern.kernel.Event.HandleResolve;
import tern.kernel.Input;
import tern.kernel.MdsMap.State;
import tern.kernel.Message.MMDSResolve;
import tern.kernel.Rank;
import tern.kernel.cache.DirAuth;
import tern.kernel.importing.Import;
import tern.kernel.recovery.Recovery;

/// The rules for handling a resolve message, in which another rank lists the subtrees that it owns.
/// Each [CoverageRule] is one rule that the models should exercise.
final class ResolveRules extends RuleTable {
  ResolveRules() {
    section(Section.RECOVERY);
    received();
    recoveryDetails();
  }

  private void received() {
    on(HandleResolve.class)
        .rule(
            "resolve.heard.early",
            "A rank in replay drops a resolve message.",
            step -> step.state() == State.REPLAY && step.before().equals(step.after()));
    unexercisable(
        "resolve.heard.slaves", "A resolve message about requests that span ranks is only acked.");
    unexercisable(
        "resolve.heard.delayed",
        "A resolve message is deferred until the requests that span ranks are settled.");
    on(HandleResolve.class)
        .importRule(
            "resolve.claimed",
            "A surviving importer reverts an ambiguous import if the exporter's resolve message"
                + " claims the subtree.",
            Import.Acking.class,
            i -> isFromExporter(i) && isSettled(i) && i.journalsFailure())
        .importRule(
            "resolve.unclaimed",
            "A surviving importer finishes an ambiguous import and notifies the bystanders if the"
                + " exporter's resolve message does not claim the subtree.",
            Import.Acking.class,
            i ->
                isFromExporter(i)
                    && isSettled(i)
                    && i.journalsSuccess()
                    && i.finishRecipients().equals(i.bystanders()))
        .importRule(
            "resolve.claimed.enclosing",
            "A surviving importer reverts an ambiguous import if the exporter claims an enclosing"
                + " subtree.",
            Import.Acking.class,
            i ->
                isFromExporter(i)
                    && isSettled(i)
                    && i.journalsFailure()
                    && !subtrees(i.step()).containsKey(i.dir()))
        .importRule(
            "resolve.unclaimed.bound",
            "The exporter's claim of an enclosing subtree does not include an ambiguous import at"
                + " or below one of that subtree's bounds.",
            Import.Acking.class,
            i ->
                isFromExporter(i)
                    && i.journalsSuccess()
                    && enclosingClaims(i).exists(i.step().before()::holds));
    assertion(
        "resolve.judged.state",
        "An assertion fails if a resolve message settles an ambiguous import that is not in"
            + " ACKING.",
        Assertion.HandleResolveState);
    on(HandleResolve.class)
        .rule(
            "resolve.believed",
            "A rank records the sender of a resolve message as the authority of each claimed"
                + " subtree in its cache.",
            step ->
                step.event() instanceof Delivery d
                    && subtrees(step)
                        .keySet()
                        .exists(base ->
                            step.before().holds(base)
                                && step.after().holds(base)
                                && !step.authorityBefore(base).equals(DirAuth.sole(d.p()))
                                && step.authorityAfter(base).equals(DirAuth.sole(d.p()))))
        .rule(
            "resolve.believed.merges",
            "A subtree that a resolve message claims merges into an enclosing subtree of the same"
                + " authority.",
            step ->
                subtrees(step)
                    .keySet()
                    .exists(base ->
                        Dirfrags.isRoot(step.before(), base)
                            && step.after().holds(base)
                            && !Dirfrags.isRoot(step.after(), base)))
        .rule(
            "resolve.believed.unknown",
            "A rank ignores a resolve message's claim of a subtree that is not in its cache.",
            step -> subtrees(step).keySet().exists(base -> !step.before().holds(base)))
        .rule(
            "resolve.noted",
            "A rank records the ambiguous imports that a resolve message lists.",
            step ->
                step.receives(MMDSResolve.class, m -> !m.ambiguousImports().isEmpty())
                    && step.state() != State.REPLAY)
        .rule(
            "resolve.gathered",
            "A resolve message arrives, and the rank keeps waiting for the other ranks' resolve"
                + " messages.",
            step ->
                step.recovery().resolveGather().size() > 1
                    && step.recoveryAfter().resolveGather().size()
                        < step.recovery().resolveGather().size())
        .rule(
            "resolve.gathered.last",
            "The last resolve message that a rank waits for arrives.",
            step ->
                step.recovery().resolveGather().size() == 1
                    && step.recoveryAfter().resolveGather().isEmpty());
  }

  private static boolean isFromExporter(ImportStep i) {
    return i.step().event() instanceof Delivery d && d.p().equals(i.peer());
  }

  private static boolean isSettled(ImportStep i) {
    return i.step().before().ambiguousImports().containsKey(i.dir())
        && !i.step().after().ambiguousImports().containsKey(i.dir());
  }

  /// Whether one of `ranks` belongs to a given set of ranks both before and after the step.
  ///
  /// @param set extracts that set from the recovery state; an example is the set of ranks whose
  ///   resolve messages are awaited
  private static boolean keepsAny(
      RankStep step, TreeSet<Rank> ranks, Function<Recovery, Set<Rank>> set) {
    return ranks.exists(
        q -> set.apply(step.recovery()).contains(q) && set.apply(step.recoveryAfter()).contains(q));
  }

  /// Returns the roots of the claimed subtrees at or above the imported directory.
  private static Set<Dir> enclosingClaims(ImportStep i) {
    return subtrees(i.step()).keySet().filter(root -> i.step().tree().isWithin(i.dir(), root));
  }

  /// Whether the imported directory is at or below a bound of the claimed subtree at `root`.
  private static boolean isCutOff(ImportStep i, Dir root) {
    var bounds = subtrees(i.step()).get(root).get();
    return bounds.exists(bound -> i.step().tree().isWithin(i.dir(), bound));
  }

  /// Returns the subtrees that the step's resolve message claims, each root with its bounds.
  static TreeMap<Dir, TreeSet<Dir>> subtrees(RankStep step) {
    return step.input() instanceof Input.Mail(MMDSResolve m) ? m.subtrees() : TreeMap.empty();
  }

  private void recoveryDetails() {
    section(Section.RECOVERY_DETAILS);
    on(HandleResolve.class)
        .rule(
            "resolve.theirs.trim",
            "At the end of resolve, a recovering rank trims its cache to its own subtrees and"
                + " their ancestors.",
            step -> step.state() == State.RESOLVE && step.shrinksCache());
    onNewMap.rule(
        "gather.stop.resolve",
        "A rank keeps waiting for the resolve message of a rank that has stopped, and that"
            + " will never send one.",
        step -> keepsAny(step, step.stopped(), Recovery::resolveGather));
    onNewMap.rule(
        "gather.stop.rejoin",
        "A rank keeps waiting for the rejoin of a rank that has stopped, and that will never"
            + " send one.",
        step -> keepsAny(step, step.stopped(), Recovery::rejoinGather));
    onAnyStep.rule(
        "survivor.rejoin.sends",
        "A rank in rejoin sends its resolve message only to the ranks in resolve.",
        step -> step.stateAfter() == State.REJOIN && step.sends(MMDSResolve.class));
    on(HandleResolve.class)
        .rule(
            "survivor.rejoin.keeps",
            "A rank in rejoin records other ranks' ambiguous imports, and never settles them.",
            step ->
                step.state() == State.REJOIN
                    && step.recoveryAfter().resolveGather().isEmpty()
                    && !step.recoveryAfter().otherAmbiguousImports().isEmpty())
        .rule(
            "others.added",
            "A second resolve message from a rank adds to the ambiguous imports recorded for that"
                + " rank.",
            step ->
                step.event() instanceof Delivery d
                    && step.recovery().otherAmbiguousImports().containsKey(d.p())
                    && step.receives(MMDSResolve.class, m -> !m.ambiguousImports().isEmpty()));
    onNewMap.rule(
        "others.kept",
        "The ambiguous imports recorded for a rank are kept when that rank fails again.",
        step -> keepsAny(step, step.failed(), all -> all.otherAmbiguousImports().keySet()));
    onNewMap.rule(
        "resolve.sent.again",
        "A surviving rank may send its resolve message twice.",
        step ->
            step.serves()
                && step.before().map().isResolving()
                && step.map().isResolving()
                && step.sends(MMDSResolve.class));
    on(HandleResolve.class)
        .importRule(
            "resolve.unclaimed.unknown",
            "An importer ignores the exporter's claim of an enclosing subtree if that subtree's"
                + " root is not in its cache.",
            Import.Acking.class,
            i ->
                isFromExporter(i)
                    && i.journalsSuccess()
                    && enclosingClaims(i)
                        .exists(root -> !i.step().before().holds(root) && !isCutOff(i, root)))
        .importRule(
            "resolve.claimed.swallowed",
            "A reverted import merges, still frozen, into the enclosing claimed subtree.",
            Import.Acking.class,
            i -> i.endsUpIn(Import.Aborting.class) && !i.isRoot());
    onAnyStep.importRule(
        "abort.swallowed",
        "When an aborted import ends, nothing merges if the directory is no longer a subtree"
            + " root.",
        Import.Aborting.class,
        i -> i.ends() && !i.wasRoot());
  }
}
