package tern.kernel.recovery;

import static tern.kernel.cache.Authority.adjustSubtreeAuth;
import static tern.kernel.cache.Authority.region;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Step;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Hearsay;
import tern.kernel.importing.Abort;
import tern.kernel.importing.Conclude;
import tern.kernel.importing.Import;

/// Handles the resolve message in which another rank claims its subtrees.
public final class Claims {
  private Claims() {}

  /// Handles another rank's resolve message: settles the ambiguous imports from that rank, and
  /// records its subtrees. TLA+: `HandleResolve`. Ceph: `MDCache::handle_resolve`.
  public static Step handleResolve(Step t, Rank from, Message.MMDSResolve message) {
    var m = t.mds();
    if (!m.state().isAtLeast(State.RESOLVE)) {
      return t;
    }
    return settleImports(t, from, message)
        .foldDown(TreeSet.ofAll(message.subtrees().keySet()), (x, d) -> note(x, d, from, message))
        .with(x -> x.withRecovery(withResolve(x.recovery(), from, message)))
        .then(Disambiguate::maybeResolveFinish);
  }

  /// Applies a resolve message to this rank's ambiguous imports. TLA+: `ResolveImports`.
  private static Step settleImports(Step t, Rank from, Message.MMDSResolve message) {
    var m = t.mds();
    var imports = TreeSet.ofAll(m.ambiguousImports().keySet());
    if (m.map().isActiveOrStopping(m.rank())) {
      return t.foldDown(imports, (x, d) -> settleImport(x, d, from, message));
    }
    return t.rules().repairs(Repair.KeepOwnSubtrees)
        ? t.foldDown(imports, (x, d) -> giveUpIfClaimed(x, d, from, message))
        : t;
  }

  /// Gives up a replayed import that the sender claims. Without the repair `KeepOwnSubtrees`, this
  /// is a side effect of recording the claim. TLA+: `GiveUpIfClaimed`.
  private static Step giveUpIfClaimed(Step t, Dir d, Rank from, Message.MMDSResolve message) {
    if (!t.mds().dirfrag(d).dirAuth().first().equals(t.mds().rank())) {
      return t;
    }
    var checked = checkWhole(t, d, message);
    return isClaimed(t, d, message) ? adjustSubtreeAuth(checked, d, DirAuth.sole(from)) : checked;
  }

  /// Asserts that a resolve message claims all of an import or none of it, since the import's root
  /// decides for all of it. TLA+: `CheckWholeClaim`.
  private static Step checkWhole(Step t, Dir d, Message.MMDSResolve message) {
    return t.check(
        x ->
            !x.rules().repairs(Repair.KeepOwnSubtrees)
                || region(x.tree(), x.mds(), d).map(y -> isClaimed(x, y, message)).size() == 1,
        Assertion.HandleResolvePartialClaim);
  }

  /// Finishes or reverses an ambiguous import, if its exporter has sent the resolve message.
  private static Step settleImport(Step t, Dir d, Rank from, Message.MMDSResolve message) {
    if (!t.mds().imports().get(d).exists(e -> e.peer().equals(from))) {
      return t;
    }
    var held = t.check(t.mds().holds(d), Assertion.HandleResolveDir);
    return switch (t.mds().importOf(d)) {
      case Import.Acking e ->
          checkWhole(held, d, message).then(x -> end(x, d, e, isClaimed(x, d, message)));
      case Import.Discovering _,
          Import.Discovered _,
          Import.Prepping _,
          Import.Prepped _,
          Import.LoggingStart _,
          Import.Finishing _,
          Import.Announcing _,
          Import.Aborting _ ->
          held.die(Assertion.HandleResolveState);
    };
  }

  private static Step end(Step t, Dir d, Import.Acking e, boolean claimed) {
    var settled = t.with(m -> m.withAmbiguousImports(m.ambiguousImports().remove(d)));
    return claimed
        ? Abort.importReverse(settled, d, e)
        : Conclude.importFinish(settled, d, /* notify= */ true, /* last= */ true);
  }

  /// Whether the sender of a resolve message claims `d`. It does if `d` lies in a subtree that the
  /// message lists, and not in a subtree nested inside that one. TLA+: `Claimed`.
  private static boolean isClaimed(Step t, Dir d, Message.MMDSResolve message) {
    return message
        .subtrees()
        .exists(subtree ->
            t.mds().holds(subtree._1)
                && t.tree().isWithin(d, subtree._1)
                && !subtree._2.exists(b -> t.tree().isWithin(d, b)));
  }

  /// Records the sender of a resolve message as the authority of the subtree at `d`, which the
  /// message claims. Does nothing if `d` is not cached.
  private static Step note(Step t, Dir d, Rank from, Message.MMDSResolve message) {
    var bounds = message.subtrees().get(d).get();
    return t.mds().holds(d) ? Hearsay.accept(t, d, bounds, DirAuth.sole(from)) : t;
  }

  private static Recovery withResolve(Recovery recovery, Rank from, Message.MMDSResolve message) {
    var others = recovery.otherAmbiguousImports();
    var noted =
        message.ambiguousImports().isEmpty()
            ? others
            : others.put(
                from,
                message
                    .ambiguousImports()
                    .foldLeft(
                        others.getOrElse(from, TreeMap.empty()),
                        (all, entry) -> all.put(entry._1, entry._2)));
    return recovery
        .withOtherAmbiguousImports(noted)
        .withResolveGather(recovery.resolveGather().remove(from));
  }
}
