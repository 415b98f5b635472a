package tern.ceph.explain.waiting;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.exporting.Export;
import tern.kernel.journal.Entry;

/// The auth pins that keep a subtree from becoming frozen.
///
/// @param activity the activity that waits for the freeze
/// @param root the root of the subtree
record FreezeWaits(ClusterView view, Activity activity, Dir root) {
  /// Returns one wait for each holder of an auth pin in the subtree; never an empty list.
  List<Wait> waits() {
    var waits = new ArrayList<Wait>();
    var subtree = view.mds(activity.at()).cache().filterValues(it -> it.freeze().equals(root));
    for (var d : subtree.keySet()) {
      waits.addAll(pinsOfRequests(d));
      waits.addAll(pinsOfExports(d));
    }
    return waits.isEmpty() ? List.of(pin(/* holder= */ "", Optional::empty)) : waits;
  }

  /// Returns a wait for each auth pin on `d` that is held by a client's request, by a lock, or by
  /// an import of caps.
  private List<Wait> pinsOfRequests(Dir d) {
    var waits = new ArrayList<Wait>();
    var r = activity.at();
    var m = view.mds(r);
    if (m.clientPins().contains(d)) {
      var holder = ": a client's request holds an auth pin on " + d;
      waits.add(pin(holder, () -> view.step(new Event.AuthUnpin(r, d))));
    }
    for (var q : m.requests().get(d)) {
      var holder =
          ": a request holds an auth pin on %s, and waits for %s"
              .formatted(d, q.equals(r) ? "a directory to unfreeze" : "another at r" + q);
      waits.add(pin(holder, () -> q.equals(r) ? localPin(d) : remotePin(q, d)));
    }
    for (var x : m.locked().filter((x, pins) -> pins && isChild(x, d)).keySet()) {
      var holder =
          ": a client's request holds the lock of %s, and so an auth pin on %s".formatted(x, d)
              + (view.model().rules().revocationEnds(x)
                  ? ""
                  : "; the lock waits for a client that does not return its cap");
      waits.add(pin(holder, () -> view.step(new Event.ReleaseLock(r, x))));
    }
    Predicate<Entry> importsCaps = e -> e instanceof Entry.ESessions it && it.dir().equals(d);
    if (m.journal().exists(importsCaps)) {
      var holder = ": an import of caps from a replica holds an auth pin on " + d;
      waits.add(pin(holder, () -> view.journalWrite(r, importsCaps)));
    }
    return waits;
  }

  /// Returns a wait for each auth pin on `d` that is held for an export other than the waiting
  /// activity. The holder is either that export, or the internal request that the export started to
  /// take its pins.
  private List<Wait> pinsOfExports(Dir d) {
    var waits = new ArrayList<Wait>();
    var r = activity.at();
    var m = view.mds(r);
    var pins = new ExportPins(view);
    for (var grant : m.remoteRequests().granted().filter(it -> isChild(it.dir(), d))) {
      var holder =
          ": r%s's request (t%s) holds an auth pin on %s".formatted(grant.rank(), grant.tid(), d);
      waits.add(pin(holder, () -> pins.grant(r, grant).blocker()));
    }
    var leftovers = m.remoteRequests().aborted().filterValues(it -> it.pins().contains(d));
    for (var tid : leftovers.keySet()) {
      var request = leftovers.get(tid).get();
      var holder =
          ": its leftover request for the export of %s (t%s) holds an auth pin on %s"
              .formatted(request.dir(), tid, d);
      waits.add(pin(holder, () -> pins.request(r, tid, request).blocker()));
    }
    for (var exported : m.exports().keySet().remove(activity.dir())) {
      var state = m.exports().get(exported).get();
      if (state.pins().contains(d) || (exported.equals(d) && pinsItsRoot(state))) {
        var export = ExportWaits.of(view, r, exported);
        var holder = ": its %s holds an auth pin on %s".formatted(export.activity().title(), d);
        waits.add(pin(holder, () -> export.pending().blocker()));
      }
    }
    return waits;
  }

  private boolean isChild(Dir x, Dir d) {
    return view.tree().parentOf(x).equals(d);
  }

  private static boolean pinsItsRoot(Export e) {
    return e instanceof Export.Locking
        || e instanceof Export.Discovering
        || e instanceof Export.Cancelling;
  }

  /// Finds what keeps a client's request from getting a second auth pin at the same rank. The
  /// request already holds an auth pin on `d`.
  private Optional<Blocker> localPin(Dir d) {
    return new ContextWaits(view)
        .blocker(activity, c -> c instanceof Context.RetryRequest it && it.dir().equals(d));
  }

  /// Finds what keeps a client's request from getting an auth pin at another rank, `q`. The request
  /// already holds a local auth pin on `d`.
  ///
  /// There are three cases: the message that asks for the pin is in flight, the reply is in flight,
  /// or `q` has deferred the message because the directory is frozen.
  private Optional<Blocker> remotePin(Rank q, Dir d) {
    var r = activity.at();
    Predicate<Context> deferred =
        c ->
            c instanceof Context.RetrySlaveAuthPin(var from, var message)
                && from.equals(r)
                && message.dir().equals(d);
    return view.inFlight(
            q, r, m -> m instanceof Message.MMDSSlaveAuthPinAck it && it.dir().equals(d))
        .or(() ->
            view.inFlight(
                r, q, m -> m instanceof Message.MMDSSlaveAuthPin it && it.dir().equals(d)))
        .or(() -> new ContextWaits(view).blocker(Activity.ofReply(view.mds(q), r), deferred));
  }

  /// Returns the wait for the release of one auth pin.
  ///
  /// @param holder a clause that names the holder of the pin, and continues the text of the wait
  private Wait pin(String holder, Supplier<Optional<Blocker>> blocker) {
    return new Wait(
        activity, "a freeze of " + root + holder, blocker, "the auth pin is never released");
  }
}
