package tern.ceph.trace.describe;

import java.util.List;
import tern.kernel.Dir;
import tern.kernel.cache.Dirfrag;

/// Describes how one step has changed a dirfrag in a rank's cache.

final class DirfragChanges extends Changes<Dirfrag> {
  DirfragChanges(Dirfrag before, Dirfrag after) {
    super(before, after);
  }

  List<String> describe(Dir dir) {
    var authority = Phrases.auth(before.dirAuth()) + " → " + Phrases.auth(after.dirAuth());
    sayIf(differs(Dirfrag::dirAuth), "authority of " + dir + ": " + authority);
    sayIf(differs(Dirfrag::auth), (after.auth() ? "sets" : "clears") + " its auth bit for " + dir);
    var root =
        !after.inFreeze() || after.freeze().equals(dir) ? "" : " as part of " + after.freeze();
    sayIf(differs(DirfragChanges::freeze), dir + " " + freeze(after) + root);
    sayChange("auth pins on " + dir, before.authPins(), after.authPins());
    for (var rank : added(it -> it.replicas().keySet())) {
      say("adds r" + rank + " to the replica map of " + dir);
    }
    for (var rank : removed(it -> it.replicas().keySet())) {
      say("removes r" + rank + " from the replica map of " + dir);
    }
    each(
        Dirfrag::replicas,
        (rank, was, is) ->
            sayIf(
                was != null && is != null,
                "r" + rank + "'s replica of " + dir + " gets nonce " + is));
    for (var flag : List.of(Dirfrag.Flag.EXPORTBOUND, Dirfrag.Flag.IMPORTBOUND)) {
      sayIf(added(Dirfrag::state).contains(flag), dir + " is pinned as a bound of the subtree");
      sayIf(removed(Dirfrag::state).contains(flag), dir + " is no longer pinned as a bound");
    }
    sayIf(after.isEmpty() && !before.isEmpty(), dir + " is now empty");
    return lines;
  }

  private static String freeze(Dirfrag dirfrag) {
    if (!dirfrag.inFreeze()) {
      return "unfreezes";
    }
    return dirfrag.frozen() ? "is frozen" : "begins to freeze";
  }
}
