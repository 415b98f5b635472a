package tern.ceph.explain.waiting;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Waiter.On;

/// Describes what a rank's contexts are waiting for. A context is a callback that a rank has queued
/// to run, or has parked until a condition holds. *Context* is Ceph's word for it.
record ContextWaits(ClusterView view) {
  /// The explanation that is printed for an operation that is stuck because no callback exists to
  /// resume it.
  static final String NO_CONTEXT = "no queued or waiting context can resume the operation";

  /// Returns the things that an activity's callbacks are waiting for. If the activity has no
  /// callback, returns one wait, which can never end.
  ///
  /// @param ofActivity selects the activity's callbacks among all callbacks at its rank
  /// @param what the description of the wait that can never end, phrased to follow the words "waits
  ///   for"
  List<Wait> waits(Activity activity, Predicate<Context> ofActivity, String what) {
    return waitsOr(activity, ofActivity, new Wait(activity, what, Optional::empty, NO_CONTEXT));
  }

  /// Returns the things that an activity's callbacks are waiting for. The predicate `ofActivity`
  /// selects those callbacks. If it selects none, the result contains only the wait `otherwise`.
  List<Wait> waitsOr(Activity activity, Predicate<Context> ofActivity, Wait otherwise) {
    var waits = ofCallbacks(activity, ofActivity);
    return waits.isEmpty() ? List.of(otherwise) : waits;
  }

  /// Returns, as a [Blocker], the first thing that an activity's callbacks are waiting for. The
  /// result is empty if the activity has no callback.
  ///
  /// @param ofActivity selects the activity's callbacks among all callbacks at its rank
  Optional<Blocker> blocker(Activity activity, Predicate<Context> ofActivity) {
    return Blocker.behind(ofCallbacks(activity, ofActivity));
  }

  private List<Wait> ofCallbacks(Activity activity, Predicate<Context> ofActivity) {
    var r = activity.at();
    if (view.mds(r).contexts().exists(ofActivity)) {
      return List.of(
          new Wait(
              activity,
              "its context to run from the queue",
              () -> view.nextCallback(r, ClusterView.NO_FACT),
              NO_CONTEXT));
    }
    var waits = new ArrayList<Wait>();
    for (var waiter : view.mds(r).waiting().filter(w -> ofActivity.test(w.context()))) {
      for (var d : waiter.dirs()) {
        waits.addAll(
            waiter.on() == On.Frozen
                ? new FreezeWaits(view, activity, d).waits()
                : List.of(condition(activity, waiter.on(), d)));
      }
    }
    return List.copyOf(waits);
  }

  /// Returns the [Wait] of a callback that is parked until the condition `on` holds for directory
  /// `d`.
  Wait condition(Activity activity, On on, Dir d) {
    var r = activity.at();
    return switch (on) {
      case Frozen -> new FreezeWaits(view, activity, d).waits().getFirst();
      case Unfreeze ->
          new Wait(
              activity,
              d + " to unfreeze",
              () -> migration(r, view.mds(r).cache().get(d).map(f -> f.freeze()).getOrElse(d)),
              "r%s has no migration that could unfreeze the directory".formatted(r));
      case SingleAuth ->
          new Wait(
              activity,
              "a single authority for " + d,
              () -> singleAuthority(r, d),
              "no message will settle the authority at r%s".formatted(r));
      case Dentry -> new DiscoverWaits(view).inode(activity, d);
      case Dir -> new DiscoverWaits(view).dirfrag(activity, d);
      case Lock ->
          new Wait(
              activity,
              "the lock of " + d + ", which a client's request holds",
              () -> view.step(new Event.ReleaseLock(r, d)),
              "the request never releases the lock");
      case Scatter -> {
        var ranks = view.mds(r).remoteRequests().unanswered(d).toVector();
        yield new Wait(
            activity,
            "the scatter lock of %s, which needs an answer from %s"
                .formatted(d, ranks.map(p -> "r" + p).mkString(", ")),
            () -> Blocker.first(ranks, p -> view.step(new Event.ScatterAcked(r, d, p))),
            "the answer never arrives");
      }
      case Map ->
          new Wait(
              activity,
              "a map in which its peer is an export target",
              () -> view.nextMap(r).or(() -> exportTarget(activity)),
              "the monitor never publishes such a map");
      case Created ->
          new Wait(
              activity,
              "the dentry of " + d + " to be committed",
              () -> view.step(new Event.DirCommitted(r, d)),
              "no commit of the dentry is pending");
      case Active ->
          new Wait(
              activity,
              "its rank to be active",
              () -> new RecoveryWaits(view).blocker(r),
              "the rank is not recovering");
      case Connection -> connection(activity, d);
    };
  }

  /// Returns the wait of an export for one of its clients, or of an import for any client.
  private Wait connection(Activity activity, Dir d) {
    var r = activity.at();
    var clients = new ClientAcks(view, r);
    return view.mds(r).exports().containsKey(d)
        ? new Wait(
            activity,
            "a client with a cap in " + d + " to connect",
            clients::redirection,
            "no rank directs the client to r%s".formatted(r))
        : new Wait(
            activity,
            "a client to connect",
            clients::connection,
            "mds_inject_migrator_session_race is set, and no client is obliged to connect");
  }

  private Optional<Blocker> exportTarget(Activity activity) {
    return activity.peer().isSomebody()
        ? view.step(new Event.PublishTarget(activity.at(), activity.peer()))
        : Optional.empty();
  }

  /// Returns a dependency on rank `r`'s export or import of `root`, or empty if the rank has
  /// neither.
  Optional<Blocker> migration(Rank r, Dir root) {
    if (view.mds(r).exports().containsKey(root)) {
      return ExportWaits.of(view, r, root).pending().blocker();
    }
    return view.mds(r).imports().containsKey(root)
        ? ImportWaits.of(view, r, root).pending().blocker()
        : Optional.empty();
  }

  /// Finds the message, migration or recovery that will settle the authority of `root` at rank `r`.
  /// Until then, `r` does not know which of two ranks is the authority.
  private Optional<Blocker> singleAuthority(Rank r, Dir root) {
    var candidates =
        view.mds(r)
            .cache()
            .get(root)
            .toVector()
            .map(f -> f.dirAuth())
            .flatMap(pair -> List.of(pair.first(), pair.second()))
            .filter(Rank::isSomebody);
    Predicate<Message> decides =
        m ->
            (m instanceof Message.MExportDirNotify it
                    && it.dir().equals(root)
                    && !it.newAuth().isAmbiguous())
                || (m instanceof Message.MMDSResolve claim && claim.subtrees().containsKey(root));
    return migration(r, root)
        .or(() -> Blocker.first(view.others(r), q -> view.inFlight(q, r, decides)))
        .or(() -> Blocker.first(candidates, q -> migration(q, root)))
        .or(() -> Blocker.first(candidates, new RecoveryWaits(view)::blocker));
  }
}
