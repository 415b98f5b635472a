package tern.words.story;

import java.util.List;
import tern.kernel.Dir;
import tern.kernel.cache.Dirfrag;

/// Describes how one step has changed a dirfrag in a rank's cache.

final class DirfragChanges extends Changes<Dirfrag> {
  private DirfragChanges(Dirfrag before, Dirfrag after) {
    super(before, after);
  }

  static List<String> between(Dir dir, Dirfrag before, Dirfrag after) {
    return new DirfragChanges(before, after).describe(dir);
  }

  private List<String> describe(Dir dir) {
    sayIf(
        differs(Dirfrag::dirAuth),
        dir + " " + Words.auth(before.dirAuth()) + " → " + Words.auth(after.dirAuth()));
    sayIf(
        differs(Dirfrag::auth),
        "has " + dir + (after.auth() ? " now (auth bit set)" : " no longer (auth bit cleared)"));
    var root = !after.inFreeze() || after.freeze().equals(dir) ? "" : " with " + after.freeze();
    sayIf(differs(DirfragChanges::freeze), dir + " " + freeze(after) + root);
    sayChange("pins on " + dir, before.authPins(), after.authPins());
    for (var rank : added(it -> it.replicas().keySet())) {
      say("knows that r" + rank + " holds a replica of " + dir);
    }
    for (var rank : removed(it -> it.replicas().keySet())) {
      say("no longer counts r" + rank + " as a holder of " + dir);
    }
    for (var it : added(Dirfrag::replicas).filter(it -> before.replicas().containsKey(it._1))) {
      say("r" + it._1 + "'s replica of " + dir + " has the number " + it._2 + " now");
    }
    for (var flag : List.of(Dirfrag.Flag.EXPORTBOUND, Dirfrag.Flag.IMPORTBOUND)) {
      sayIf(added(Dirfrag::state).contains(flag), dir + " is held as a bound");
      sayIf(removed(Dirfrag::state).contains(flag), dir + " is no longer held as a bound");
    }
    sayIf(after.isEmpty() && !before.isEmpty(), "nothing is in " + dir);
    return lines;
  }

  private static String freeze(Dirfrag dirfrag) {
    return !dirfrag.inFreeze() ? "thaws" : dirfrag.frozen() ? "is frozen" : "begins to freeze";
  }
}
