package tern.kernel.cache;

import static tern.kernel.cache.Authority.authorityOf;
import static tern.kernel.cache.Authority.inodeAuthority;
import static tern.kernel.cache.Freezing.freezeRoot;
import static tern.kernel.cache.Freezing.isFrozen;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Assertion;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Step;
import tern.kernel.Waiter.On;

/// The authority's side of a request for replicas.
///
/// TLA+: module `Discovery`. Ceph: `MDCache`.
public final class Answering {
  /// The possible answers to a request for replicas.
  private sealed interface Answer {
    /// The request can be answered with replicas of these dirfrags and inodes. They cover the
    /// requested path, or an initial part of it.
    record Done(TreeSet<Dir> dirs, TreeSet<Dir> inodes) implements Answer {}

    /// The request must wait, because the dirfrag at which the requested path starts is frozen.
    record Wait() implements Answer {}

    /// This rank does not own the dirfrag at which the requested path starts, and can only suggest
    /// another rank to ask.
    record Hint() implements Answer {}
  }

  private Answering() {}

  /// Answers a request for replicas of a path, with the part of the path that this rank owns and
  /// has not frozen. If the path's first dirfrag is frozen, the request waits until it unfreezes.
  /// If another rank owns that dirfrag, the reply only suggests a rank to ask. A rank in `REJOIN`
  /// puts the request off until it is active, and a rank in an earlier state ignores it. TLA+:
  /// `HandleDiscover`. Ceph: `MDCache::handle_discover`.
  public static Step handleDiscover(Step t, Rank from, Message.MDiscover message) {
    return switch (t.mds().state()) {
      case STARTING, REPLAY, RESOLVE, RECONNECT -> t;
      case REJOIN ->
          t.waitFor(On.Active, TreeSet.of(Dir.ROOT), new Context.RetryDiscover(from, message));
      case ACTIVE, STOPPING, STOPPED, FAILED -> reply(t, from, message);
    };
  }

  private static Step reply(Step t, Rank from, Message.MDiscover message) {
    var m = t.mds();
    var base = message.base();
    if (!m.inodes().containsKey(base)) {
      return t.reply(from, message.sender(), nothing(message, Rank.UNKNOWN, true));
    }
    return switch (answer(t, message)) {
      case Answer.Hint _ -> t.reply(from, message.sender(), nothing(message, hint(t, base), false));
      case Answer.Wait _ ->
          t.waitFor(
              On.Unfreeze,
              TreeSet.of(freezeRoot(m, base)),
              new Context.RetryDiscover(from, message));
      case Answer.Done(var dirs, var inodes) ->
          t.foldDown(dirs, (x, d) -> replicate(x, d, from))
              .then(x ->
                  x.reply(from, message.sender(), found(message, nonces(x, dirs, from), inodes)));
    };
  }

  /// Retries a request for replicas that had to wait, unless its sender is down or has restarted.
  /// TLA+: `RetryDiscover`. Ceph: `C_MDS_RetryMessage`.
  public static Step retryDiscover(Step t, Context.RetryDiscover c) {
    var map = t.mds().map();
    boolean up = map.isUp(c.from()) && map.incarnationOf(c.from()) == c.message().sender();
    return up ? handleDiscover(t, c.from(), c.message()) : t;
  }

  /// Computes the answer to a request for replicas. Follows the requested path downwards for as
  /// long as this rank owns each dirfrag and has not frozen it. TLA+: `Answer`.
  private static Answer answer(Step t, Message.MDiscover message) {
    var m = t.mds();
    TreeSet<Dir> dirs = TreeSet.empty();
    TreeSet<Dir> inodes = TreeSet.empty();
    var d = message.base();
    while (m.holds(d) && m.dirfrag(d).auth() && !isFrozen(m, d)) {
      boolean wantsDir = message.wantsBaseDir() || !d.equals(message.base());
      dirs = wantsDir ? dirs.add(d) : dirs;
      if (message.want().equals(Dir.NONE)) {
        return new Answer.Done(dirs, inodes);
      }
      d = t.tree().toward(d, message.want());
      inodes = inodes.add(d);
      if (d.equals(message.want())) {
        return new Answer.Done(dirs, inodes);
      }
    }
    if (!inodes.isEmpty()) {
      return new Answer.Done(dirs, inodes);
    }
    return m.holds(d) && m.dirfrag(d).auth() ? new Answer.Wait() : new Answer.Hint();
  }

  private static Rank hint(Step t, Dir base) {
    var m = t.mds();
    var auth = m.holds(base) ? authorityOf(t.tree(), m, base) : inodeAuthority(t.tree(), m, base);
    return auth.first();
  }

  private static Step replicate(Step t, Dir d, Rank to) {
    boolean ambiguous = authorityOf(t.tree(), t.mds(), d).isAmbiguous();
    return Discovery.replicateDir(t.check(!ambiguous, Assertion.HandleDiscoverAmbiguous), d, to);
  }

  private static TreeMap<Dir, Integer> nonces(Step t, TreeSet<Dir> dirs, Rank holder) {
    return dirs.foldLeft(
        TreeMap.empty(), (all, d) -> all.put(d, t.mds().dirfrag(d).replicas().get(holder).get()));
  }

  private static Message nothing(Message.MDiscover message, Rank hint, boolean error) {
    return new Message.MDiscoverReply(
        message.base(),
        message.wantsBaseDir(),
        message.want(),
        TreeMap.empty(),
        TreeSet.empty(),
        hint,
        error);
  }

  private static Message found(
      Message.MDiscover message, TreeMap<Dir, Integer> nonces, TreeSet<Dir> inodes) {
    return new Message.MDiscoverReply(
        message.base(),
        message.wantsBaseDir(),
        message.want(),
        nonces,
        inodes,
        Rank.UNKNOWN,
        /* error= */ false);
  }
}
