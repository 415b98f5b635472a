package tern.kernel.recovery;

import static tern.kernel.cache.Authority.adjustBoundedSubtreeAuth;
import static tern.kernel.cache.Authority.authorityOf;
import static tern.kernel.cache.Authority.trySubtreeMerge;

import io.vavr.Tuple;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Step;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Hearsay;
import tern.kernel.cache.Tree;
import tern.kernel.journal.Entry;
import tern.kernel.session.Reconnecting;

/// Settles ambiguous imports once all resolve messages have arrived. A subtree that no other rank
/// claims belongs to its importer.
final class Disambiguate {
  private Disambiguate() {}

  /// Ends the resolve phase if all resolve messages have arrived. A recovering rank then settles
  /// which subtrees it owns, and trims the others from its cache. A rank that did not fail sends
  /// its pending rejoin messages. TLA+: `MaybeResolveFinish`. Ceph:
  /// `MDCache::maybe_resolve_finish`.
  static Step maybeResolveFinish(Step t) {
    if (!t.mds().recovery().resolveGather().isEmpty()) {
      return t;
    }
    return t.mds().state() == State.RESOLVE ? resolved(t) : survived(t);
  }

  /// Ends the resolve phase of a rank that did not fail.
  private static Step survived(Step t) {
    return t.check(t.mds().ambiguousImports().isEmpty(), Assertion.DisambiguateMyImports)
        .then(Rejoins::maybeSendPendingRejoins);
  }

  /// Ends the resolve phase of a recovering rank, which then asks for the state `RECONNECT`.
  private static Step resolved(Step t) {
    return Reconnecting.goOn(
        disambiguateOtherImports(t)
            .then(Disambiguate::disambiguateMyImports)
            .with(m -> recalcAuthBits(t.tree(), m)));
  }

  /// Settles the imports whose outcome other ranks have reported as unknown. Each such subtree is
  /// assigned to its importer, unless another rank has claimed it. TLA+:
  /// `DisambiguateOtherImports`. Ceph: `MDCache::disambiguate_other_imports`.
  static Step disambiguateOtherImports(Step t) {
    var others = t.mds().recovery().otherAmbiguousImports();
    var settled =
        others.foldLeft(
            t,
            (x, entry) ->
                x.foldDown(
                    TreeSet.ofAll(entry._2.keySet()),
                    (y, d) -> other(y, d, entry._2.get(d).get(), entry._1)));
    return settled.with(
        m -> m.withRecovery(m.recovery().withOtherAmbiguousImports(TreeMap.empty())));
  }

  /// Settles one import of another rank, `owner`. TLA+: `Concede`.
  private static Step other(Step t, Dir d, TreeSet<Dir> bounds, Rank owner) {
    if (!t.mds().holds(d)) {
      return t;
    }
    var auth = authorityOf(t.tree(), t.mds(), d);
    boolean confirms = t.rules().repairs(Repair.ConfirmImport) && auth.equals(DirAuth.sole(owner));
    return auth.isAmbiguous() || auth.equals(DirAuth.UNDEF) || confirms
        ? Hearsay.accept(t, d, bounds, DirAuth.sole(owner))
        : t;
  }

  private static TreeSet<Dir> roots(Mds m) {
    return TreeSet.ofAll(m.cache().filterValues(f -> f.isSubtreeRoot()).keySet());
  }

  /// Settles each of this rank's imports whose outcome was unknown, and asserts that no subtree has
  /// an ambiguous authority afterwards. TLA+: `DisambiguateMyImports`. Ceph:
  /// `MDCache::disambiguate_my_imports`.
  static Step disambiguateMyImports(Step t) {
    return t.foldDown(
            TreeSet.ofAll(t.mds().ambiguousImports().keySet()), Disambiguate::disambiguate)
        .check(
            x -> roots(x.mds()).forAll(d -> !x.mds().dirfrag(d).dirAuth().isAmbiguous()),
            Assertion.DisambiguateMyImportsAmbiguous);
  }

  private static Step disambiguate(Step t, Dir d) {
    if (!t.mds().holds(d)) {
      return t.die(Assertion.DisambiguateMyImportsDir);
    }
    var r = t.mds().rank();
    var bounds = t.mds().ambiguousImports().get(d).get();
    boolean mine = authorityOf(t.tree(), t.mds(), d).equals(new DirAuth(r, r));
    var settled = t.with(m -> m.withAmbiguousImports(m.ambiguousImports().remove(d)));
    var decided =
        mine
            ? keep(settled, d, bounds)
            : settled.check(
                x -> !authorityOf(x.tree(), x.mds(), d).first().equals(r),
                Assertion.DisambiguateMyImportsOwner);
    return decided.submit(new Entry.EImportFinish(d, bounds, mine));
  }

  /// Makes this rank the only authority of a subtree that it has imported.
  private static Step keep(Step t, Dir d, TreeSet<Dir> bounds) {
    var m = t.mds();
    return trySubtreeMerge(
        adjustBoundedSubtreeAuth(t, d, bounds.filter(m::holds), DirAuth.sole(m.rank())), d);
  }

  /// Marks a dirfrag as authoritative (sets its auth bit) if its authority pair names this rank
  /// first. Then drops the replicas that are not needed for the authoritative dirfrags, without
  /// sending cache expire messages. A rank without subtrees keeps only the root's inode. TLA+:
  /// `RecalcAuthBits`. Ceph: `MDCache::recalc_auth_bits`, `trim_non_auth`.
  private static Mds recalcAuthBits(Tree tree, Mds m) {
    var own =
        TreeSet.ofAll(
            m.cache().keysIterator().filter(d -> authorityOf(tree, m, d).first().equals(m.rank())));
    var held = RequiredDirfrags.held(tree, own);
    return m.withCache(
            m.cache()
                .filterKeys(held::contains)
                .map((d, f) -> Tuple.of(d, f.withAuth(own.contains(d), f.replicas(), f.nonce()))))
        .withInodes(m.inodes().filterKeys(held.add(Dir.ROOT)::contains));
  }
}
