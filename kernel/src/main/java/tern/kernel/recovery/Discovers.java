package tern.kernel.recovery;

import static tern.kernel.cache.Authority.authorityOf;
import static tern.kernel.cache.Authority.inodeAuthority;

import io.vavr.collection.TreeSet;
import java.util.function.Predicate;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Step;
import tern.kernel.Waiter;
import tern.kernel.Waiter.On;

/// Repeats requests for replicas that a crashed rank will never answer.
final class Discovers {
  private Discovers() {}

  /// Repeats the pending requests for replicas that may have been lost at the ranks in `back`,
  /// which have just recovered. A request about the root went to rank 0, since the root never
  /// migrates. The model does not record where any other request went, so it sends each one again,
  /// to the current authority. TLA+: `KickDiscovers`. Ceph: `MDCache::kick_discovers`.
  static Step kickDiscovers(Step t, TreeSet<Rank> back) {
    var m = t.mds();
    Predicate<Dir> mayBeLost = base -> !base.equals(Dir.ROOT) || back.contains(Rank.ROOT);
    var dentries = awaited(m, On.Dentry).filter(d -> mayBeLost.test(t.tree().parentOf(d)));
    return t.foldDown(awaited(m, On.Dir).filter(mayBeLost), Discovers::askForDir)
        .foldDown(dentries, Discovers::askForDentry);
  }

  private static TreeSet<Dir> awaited(Mds m, On on) {
    return m.waiting()
        .filter(w -> w.on() == on)
        .map(Waiter::dirs)
        .foldLeft(TreeSet.empty(), TreeSet::addAll);
  }

  private static Step askForDir(Step t, Dir d) {
    var m = t.mds();
    boolean missing = m.inodes().containsKey(d) && !m.holds(d);
    return missing
        ? ask(t, inodeAuthority(t.tree(), m, d).first(), new Message.MDiscover(d, true, Dir.NONE))
        : t;
  }

  private static Step askForDentry(Step t, Dir d) {
    var m = t.mds();
    var above = t.tree().parentOf(d);
    boolean missing = !m.inodes().containsKey(d) && m.holds(above);
    return missing
        ? ask(t, authorityOf(t.tree(), m, above).first(), new Message.MDiscover(above, false, d))
        : t;
  }

  private static Step ask(Step t, Rank to, Message question) {
    return to.isSomebody() && !to.equals(t.mds().rank()) ? t.send(to, question) : t;
  }
}
