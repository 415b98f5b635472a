package tern.checker.tools.rules;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Event.Delivery;
import tern.kernel.Event.HandleCacheExpire;
import tern.kernel.Event.HandleExportNotify;
import tern.kernel.Input;
import tern.kernel.Message;
import tern.kernel.cache.Authority;
import tern.kernel.cache.Dirfrag;
import tern.kernel.cache.Dirfrag.Flag;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;

/// The protocol's rules for adjusting and merging subtrees, and for handling cache expire messages
/// during a migration. Each rule is a [CoverageRule] that some model should exercise.
final class CacheRules extends RuleTable {
  CacheRules() {
    section(Section.RECOVERY);
    subtrees();
    expires();
  }

  private void subtrees() {
    on(HandleExportNotify.class)
        .rule(
            "adjust.root",
            "A notify makes a dirfrag a subtree root, and the dirfrags below it follow its"
                + " authority.",
            step ->
                step.receives(
                    Message.MExportDirNotify.class,
                    m ->
                        !Dirfrags.isRoot(step.before(), m.dir())
                            && Dirfrags.isRoot(step.after(), m.dir())));
    onAnyStep.rule(
        "adjust.new-bound",
        "A bound named in a message becomes a subtree root, and keeps its previous authority.",
        step -> trees(step).exists(tree -> tree._2.exists(b -> isNewBound(step, tree._1, b))));
    onAnyStep.rule(
        "adjust.swallows",
        "A nested subtree root that a message does not name as a bound is absorbed by the"
            + " enclosing subtree.",
        step -> trees(step).exists(tree -> absorbsRoot(step, tree._1, tree._2)));
    assertion(
        "adjust.stuck",
        "An assertion fails if a nested subtree cannot be absorbed: it is the bound of an export,"
            + " or the enclosing subtree's authority is ambiguous.",
        Assertion.AdjustBoundedSubtreeAuthExtra);
    on(HandleExportNotify.class)
        .rule(
            "merge",
            "A subtree merges into the enclosing subtree if both have the same unambiguous"
                + " authority.",
            step ->
                step.receives(
                    Message.MExportDirNotify.class,
                    m ->
                        Dirfrags.isRoot(step.before(), m.dir())
                            && !Dirfrags.isRoot(step.after(), m.dir())));
    onAnyStep.rule(
        "merge.bound",
        "A subtree that is the bound of an export does not merge into the enclosing subtree.",
        step -> step.after().cache().exists(held -> isUnmergedBound(step, held._1, held._2)));
  }

  private static boolean isUnmergedBound(RankStep step, Dir d, Dirfrag after) {
    return after.state().contains(Flag.EXPORTBOUND)
        && !d.equals(Dir.ROOT)
        && step.before().holds(d)
        && !after.equals(step.before().dirfrag(d))
        && step.after().holds(step.tree().parentOf(d))
        && after.dirAuth().equals(step.authorityAfter(step.tree().parentOf(d)));
  }

  /// Returns the subtrees that the received message names. Each subtree's root is mapped to its
  /// bounds, the roots of the subtrees nested in it.
  private static TreeMap<Dir, TreeSet<Dir>> trees(RankStep step) {
    if (step.input() instanceof Input.Mail(Message.MExportDirNotify m)) {
      return TreeMap.of(m.dir(), m.bounds());
    }
    if (step.input() instanceof Input.Mail(Message.MExportDirPrep m)) {
      return TreeMap.of(m.dir(), m.bounds());
    }
    return ResolveRules.subtrees(step);
  }

  private static boolean isNewBound(RankStep step, Dir d, Dir b) {
    return step.before().holds(d)
        && step.before().holds(b)
        && !Dirfrags.isRoot(step.before(), b)
        && Dirfrags.hasAuthority(step.after(), b, step.authorityBefore(b));
  }

  /// Whether the step merges a nested subtree into the subtree rooted at `d`. Nested subtrees at or
  /// below one of the dirfrags in `bounds` do not count.
  private static boolean absorbsRoot(RankStep step, Dir d, TreeSet<Dir> bounds) {
    return step.before().holds(d)
        && step.after().holds(d)
        && Authority.bounds(step.tree(), step.before(), d)
            .exists(b ->
                !bounds.exists(x -> step.tree().isWithin(b, x))
                    && step.after().holds(b)
                    && !Dirfrags.isRoot(step.after(), b));
  }

  private void expires() {
    section(Section.CANCEL_DETAILS);
    on(HandleCacheExpire.class)
        .importRule(
            "expire.prepped",
            "An importer in PREPPED defers cache expires for the subtree.",
            Import.Prepped.class,
            i -> defersExpire(i.step(), i.dir()))
        .importRule(
            "expire.importing",
            "From LOGGINGSTART on, the importer processes cache expires for the subtree"
                + " immediately.",
            Import.Named.class,
            i ->
                !(i.before() instanceof Import.Prepping)
                    && !(i.before() instanceof Import.Prepped)
                    && !(i.before() instanceof Import.Aborting)
                    && processesExpire(i.step(), i.dir()))
        .exportRule(
            "expire.cancelling",
            "An exporter in CANCELLING processes cache expires for the subtree immediately.",
            Export.Cancelling.class,
            e -> processesExpire(e.step(), e.dir()));
    assertion(
        "expire.notified",
        "An assertion fails if an exporter in NOTIFYING gets a cache expire from a bystander"
            + " that has already acked the notify.",
        Assertion.HandleCacheExpireNotified);
    on(HandleCacheExpire.class)
        .rule(
            "expire.enclosing",
            "A rank that was not warned may name an enclosing subtree in its cache expire. The"
                + " exporter processes that expire immediately.",
            step ->
                step.receives(
                    Message.MCacheExpire.class,
                    m ->
                        !m.container().equals(m.dir())
                            && step.before().exports().containsKey(m.dir())
                            && !step.before().exports().containsKey(m.container())
                            && processesExpire(step, m.dir())));
  }

  private static boolean defersExpire(RankStep step, Dir d) {
    return step.receives(Message.MCacheExpire.class, m -> m.container().equals(d))
        && !step.before().delayedExpires().equals(step.after().delayedExpires());
  }

  private static boolean processesExpire(RankStep step, Dir d) {
    return step.event() instanceof Delivery e
        && step.receives(Message.MCacheExpire.class, m -> m.dir().equals(d))
        && step.dropsReplica(d, e.p());
  }
}
