package tern.lab.validate;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import java.util.function.UnaryOperator;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Step;
import tern.kernel.cache.Dirfrag;
import tern.kernel.cache.Discovery;
import tern.lab.validate.LoggedEvent.Kind;

/// Compares a rank's subtree map at the end of a span, and the replicas that it has gained and
/// dropped, with those of the kernel.
///
/// @param before the kernel's rank at the start of the span
/// @param after the kernel's rank at the end of the span, before any correction
record CacheComparison(SpanContext context, Mds before, Mds after) {
  /// Returns the run with any allowed corrections, or throws a [LogMismatch] at a difference.
  CandidateRun compare(CandidateRun start) {
    // Before rejoin, Ceph's cache also holds what it has replayed.
    if (after.halted()
        || !after.state().isAtLeast(MdsMap.State.REJOIN)
        || after.state() == MdsMap.State.STOPPED) {
      return start;
    }
    requireSameSubtrees();
    var run = start;
    if (before.map().isActiveOrStopping(context.rank())) {
      requireKernelDropsLogged();
      run = compareCephDrops(run);
      run = compareKernelGains(run);
    }
    run = compareCephInodeGains(run);
    return compareCephDirfragGains(run);
  }

  private Span span() {
    return context.span();
  }

  private Vector<Dir> trimmed(Kind kind) {
    return Vector.ofAll(span().events).filter(it -> it.kind == kind).map(it -> context.dir(it.ino));
  }

  private void requireSameSubtrees() {
    var kernel =
        after
            .cache()
            .filterValues(Dirfrag::isSubtreeRoot)
            .mapValues(root -> Authorities.of(root.dirAuth()));
    var ceph =
        TreeMap.ofEntries(span().subtrees.iterator().map(it -> it.map1(context::dir)).toVector())
            .remove(Dir.NONE);
    if (span().incarnation.isFirst() && span().awaitsRoot) {
      // The kernel starts with a replica of the root at every rank.
      ceph = ceph.put(Dir.ROOT, Authorities.ownedBy("0"));
    }
    LogMismatch.requireEqual(
        span().at, "the subtree map after this line", ceph.toJavaMap(), kernel.toJavaMap());
  }

  /// Checks that Ceph trims each inode that the kernel drops.
  private void requireKernelDropsLogged() {
    var dropped = before.inodes().keySet().removeAll(after.inodes().keySet());
    var unlogged = dropped.removeAll(trimmed(Kind.TRIM_INODE));
    if (!before.halted() && !unlogged.isEmpty()) {
      throw new LogMismatch(span().at, "only the kernel drops the inode of " + unlogged.head());
    }
  }

  /// Checks that the kernel held all that Ceph trims, unless Ceph also gets it in the span.
  private CandidateRun compareCephDrops(CandidateRun start) {
    var run = start;
    for (var event : span().events) {
      var d = context.dir(event.ino);
      boolean kernelLacks =
          switch (event.kind) {
            case TRIM_INODE ->
                !before.inodes().containsKey(d) && !span().gainedInodes.contains(event.ino);
            case TRIM_DIRFRAG -> !before.holds(d) && !span().gainedDirfrags.containsKey(event.ino);
            default -> false;
          };
      if (kernelLacks && !d.equals(Dir.NONE)) {
        var difference = "Ceph trims %s, which the kernel does not hold".formatted(d);
        run = context.tolerateReplicas(run, event.at, difference);
      }
    }
    return run;
  }

  /// Checks that Ceph gets each replica of a dirfrag that the kernel gets.
  private CandidateRun compareKernelGains(CandidateRun start) {
    var cephGains = Vector.ofAll(span().gainedDirfrags.keySet()).map(context::dir);
    var run = start;
    for (var d : start.mds(context.rank()).cache().filterValues(it -> !it.auth()).keySet()) {
      if (!before.holds(d) && !cephGains.contains(d)) {
        var difference = "only the kernel gets a replica of the dirfrag " + d;
        run = context.tolerateReplicas(run, span().at, difference);
      }
    }
    return run;
  }

  /// Checks that the kernel has each inode that Ceph gets and keeps.
  private CandidateRun compareCephInodeGains(CandidateRun start) {
    var trimmed = trimmed(Kind.TRIM_INODE);
    var run = start;
    for (var ino : span().gainedInodes) {
      var d = context.dir(ino);
      if (!d.equals(Dir.NONE) && !trimmed.contains(d) && !after.inodes().containsKey(d)) {
        var difference = "only Ceph gets a replica of the inode of " + d;
        run = correct(run, difference, t -> Discovery.addReplicaInode(t, d));
      }
    }
    return run;
  }

  /// Checks that the kernel has each dirfrag that Ceph gets and keeps, with the same nonce.
  private CandidateRun compareCephDirfragGains(CandidateRun start) {
    var trimmed = trimmed(Kind.TRIM_INODE).appendAll(trimmed(Kind.TRIM_DIRFRAG));
    var run = start;
    for (var gain : span().gainedDirfrags.entrySet()) {
      var d = context.dir(gain.getKey());
      int nonce = gain.getValue();
      if (!after.holds(d) && !d.equals(Dir.NONE) && !trimmed.contains(d)) {
        var difference = "only Ceph gets a replica of the dirfrag " + d;
        run = correct(run, difference, t -> addDirfrag(t, d, nonce));
      } else if (after.holds(d) && after.dirfrag(d).nonce() != nonce) {
        var difference =
            "%s gets the nonce %s in Ceph, but %s in the kernel"
                .formatted(d, nonce, after.dirfrag(d).nonce());
        run = correct(run, difference, t -> t.with(m -> m.withDirfrag(d, f -> f.withNonce(nonce))));
      }
    }
    return run;
  }

  /// Adds a replica from the sender of the span's first message, if the rank has its inode.
  private Step addDirfrag(Step t, Dir d, int nonce) {
    var message = span().events.isEmpty() ? null : span().events.getFirst().message;
    return message != null && t.mds().inodes().containsKey(d)
        ? Discovery.addReplicaDir(t, d, nonce, message.peer)
        : t;
  }

  private CandidateRun correct(CandidateRun run, String difference, UnaryOperator<Step> change) {
    return context.correctReplicas(run, span().at, difference, change);
  }
}
