package tern.ceph.explain.waiting;

import static tern.kernel.cache.Authority.inodeAuthority;
import static tern.kernel.cache.Authority.subtreeRoot;

import java.util.List;
import java.util.Optional;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.stopping.Shutdown;

/// Describes the dirfrags that a stopping rank still has authority for, and so has yet to export.
record SubtreesToDrain(StopWaits stop) {
  /// Returns one [Wait] for each dirfrag that the rank still has authority for, except the roots of
  /// exports in progress.
  List<Wait> waits() {
    var m = stop.mds();
    return m.cache()
        .filter((d, dirfrag) -> dirfrag.auth() && !m.exports().containsKey(d))
        .keySet()
        .toJavaStream()
        .map(this::exported)
        .toList();
  }

  /// Returns the wait for the export of the subtree that contains `d`.
  Wait subtreeOf(Dir d) {
    return exported(subtreeRoot(stop.view().tree(), stop.mds(), d));
  }

  private Wait exported(Dir d) {
    return new Wait(
        stop.activity(),
        d + ", for which it has authority, to be exported",
        () -> blocker(d),
        reason(d));
  }

  private String reason(Dir d) {
    if (stop.mds().readonly()) {
      return "the rank is read-only, and cannot export";
    }
    var importer = inodeAuthority(stop.view().tree(), stop.mds(), d).first();
    if (importer.isSomebody() && stop.view().mds(importer).readonly()) {
      return "r%s is read-only, and refuses every import".formatted(importer);
    }
    return mayDrain()
        ? "the rank may not export this subtree"
        : "the model's budget of exports by stopping ranks (MaxDrains) is used up";
  }

  /// Whether the model's budget allows a stopping rank to start another export.
  private boolean mayDrain() {
    return stop.view().cluster().budget().drains() > 0;
  }

  private Optional<Blocker> blocker(Dir d) {
    var view = stop.view();
    var m = stop.mds();
    var r = stop.r();
    if (!subtreeRoot(view.tree(), m, d).equals(d)) {
      return Blocker.behind(subtreeOf(d));
    }
    var drain = Shutdown.mayDrain(view.model().rules(), m, d);
    return (drain ? view.step(new Event.ShutdownExport(r)) : Optional.<Blocker>empty())
        .or(() -> view.step(new Event.ShutdownTrimEmptyImport(r, d)))
        .or(() -> view.step(new Event.ShutdownPass(r))) // a read-only rank may restart
        .or(() ->
            Blocker.behind(stop.migrations(x -> x.equals(d) || x.equals(m.dirfrag(d).freeze()))))
        .or(() -> mayDrain() && m.map().isDegraded() ? degraded() : Optional.empty());
  }

  /// Finds what has to happen before the rank's MDS map stops being degraded: another rank's
  /// recovery, or the delivery of a newer map. The rank starts no export while its map is degraded.
  private Optional<Blocker> degraded() {
    return Blocker.first(stop.view().ranks(), new RecoveryWaits(stop.view())::blocker)
        .or(() -> stop.view().nextMap(stop.r()));
  }
}
