package tern.ceph.explain.waiting;

import static tern.kernel.cache.Authority.isInodeAuth;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Waiter;
import tern.kernel.Waiter.On;
import tern.kernel.cache.Trimming;
import tern.kernel.importing.Import;

/// Describes the replicas that a stopping rank has yet to trim from its cache. A rank trims a
/// replica when nothing in its cache needs it.
record ReplicasToTrim(StopWaits stop) {
  /// Returns one wait for each dirfrag of which the rank has a replica.
  List<Wait> waits() {
    var replicas = stop.mds().cache().filterValues(it -> !it.auth()).keySet();
    return replicas.toJavaStream().map(this::dirfrag).toList();
  }

  private Wait dirfrag(Dir d) {
    var r = stop.r();
    return new Wait(
        stop.activity(),
        "its replica of " + d + " to be trimmed",
        () ->
            stop.view()
                .step(new Event.ShutdownTrimDirfrag(r, d), new Event.ShutdownTrimInode(r, d))
                .or(() -> Blocker.behind(users(d))),
        "the cache entry is still in use");
  }

  private Wait inode(Dir d) {
    return new Wait(
        stop.activity(),
        "its inode of " + d + " to be trimmed",
        () -> stop.view().step(new Event.ShutdownTrimInode(stop.r(), d)).or(() -> inodeUser(d)),
        "the cache entry is still in use");
  }

  /// Finds what keeps the inode of `d` from being trimmed from the cache. If the dirfrag `d` is
  /// still cached, the dirfrag is the obstacle. Otherwise returns the first thing that still needs
  /// the inode.
  private Optional<Blocker> inodeUser(Dir d) {
    if (!stop.mds().holds(d)) {
      return Blocker.behind(users(d));
    }
    return Blocker.behind(
        stop.mds().dirfrag(d).auth() ? new SubtreesToDrain(stop).subtreeOf(d) : dirfrag(d));
  }

  /// Returns one wait for each thing that keeps the dirfrag or the inode of `d` in the cache.
  private List<Wait> users(Dir d) {
    var view = stop.view();
    var tree = view.tree();
    var m = stop.mds();
    var waits = new ArrayList<Wait>();
    tree.childrenOf(d).filter(m.inodes()::containsKey).forEach(x -> waits.add(inode(x)));
    if (isInodeAuth(tree, m, d) && !d.equals(Dir.ROOT)) {
      waits.add(new SubtreesToDrain(stop).subtreeOf(tree.parentOf(d)));
    }
    if (m.locked().containsKey(d)) {
      waits.add(new ContextWaits(view).condition(stop.activity(), On.Lock, d));
    }
    m.remoteRequests()
        .aborted()
        .filterValues(request -> request.dir().equals(d) || request.remote().asked().contains(d))
        .forEach(
            (tid, it) -> waits.addAll(new ExportPins(view).request(m.rank(), tid, it).waits()));
    m.sessionMap().capsOn(d).keySet().forEach(c -> waits.add(stop.session(c)));
    if (m.sessionMap().importingCaps().containsKey(d)) {
      waits.add(importedCaps(d));
    }
    if (m.journal().exists(entry -> Trimming.isAwaited(entry, d))) {
      waits.add(
          stop.durable("an entry about " + d + " to be durable", e -> Trimming.isAwaited(e, d)));
    }
    var rejoining = m.recovery().rejoinAckGather();
    if (m.cache().get(d).exists(f -> rejoining.contains(f.dirAuth().first()))) {
      waits.addAll(new RecoveryMessages(view).unacked(m.rank()).waits());
    }
    waits.addAll(stop.migrations(root -> tree.isWithin(d, root) || tree.isWithin(root, d)));
    for (var waiter : m.waiting().filter(it -> isParkedOn(it, d))) {
      waiter
          .dirs()
          .forEach(
              x -> waits.add(new ContextWaits(view).condition(stop.activity(), waiter.on(), x)));
    }
    for (var asked : m.discovers().keySet()) {
      for (var pending : m.discovers().get(asked).get().filter(it -> it.base().equals(d))) {
        waits.add(new DiscoverWaits(view).reply(stop.activity(), asked, pending));
      }
    }
    return waits;
  }

  private Wait importedCaps(Dir d) {
    Predicate<Import> pins = e -> e instanceof Import.Taken it && it.peerExports().containsKey(d);
    return new Wait(
        stop.activity(),
        "the end of the imports that pin the file in " + d,
        () -> Blocker.behind(stop.migrations(root -> stop.mds().imports().get(root).exists(pins))),
        "a reverted import has left the file pinned");
  }

  /// Whether a parked callback keeps the dirfrag `d` in the cache.
  private boolean isParkedOn(Waiter waiter, Dir d) {
    return switch (waiter.on()) {
      case Dentry -> waiter.dirs().exists(x -> stop.view().tree().parentOf(x).equals(d));
      case Dir, SingleAuth, Unfreeze -> waiter.dirs().contains(d);
      case Frozen, Lock, Scatter, Map, Created, Active, Connection -> false;
    };
  }
}
