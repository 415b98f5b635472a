package tern.ceph.explain.waiting;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tern.kernel.Dir;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cache.DirAuth;
import tern.kernel.journal.Entry;

/// Builds the two kinds of [Wait] that exports and imports have in common: a wait for a message
/// from another rank, and a wait for a journal entry to become durable.
///
/// @param activity the export, import or request that waits
record MigrationWaits(ClusterView view, Activity activity) {
  /// Whether this migration has the subtree root `dir` and the attempt number `tid`.
  boolean is(Dir dir, int tid) {
    return dir.equals(activity.dir()) && tid == activity.attempt();
  }

  /// Whether an export or import at the other rank is the counterpart of this migration. The
  /// arguments are the peer and the attempt number that the other rank has recorded.
  boolean isOtherEnd(Rank peer, int tid) {
    return peer.equals(activity.at()) && tid == activity.attempt();
  }

  /// Returns the wait for bystander `q` to ack an `MExportDirNotify`.
  ///
  /// @param purpose the purpose of the notification, such as "warning"
  /// @param counts selects the notification and its ack; it tests the new authority that each of
  ///   these messages carries
  Wait notifyAck(Rank q, String purpose, Predicate<DirAuth> counts) {
    return reply(
        q,
        "MExportDirNotifyAck for the " + purpose,
        message ->
            message instanceof Message.MExportDirNotifyAck it
                && it.dir().equals(activity.dir())
                && counts.test(it.newAuth()),
        message ->
            message instanceof Message.MExportDirNotify it
                && it.dir().equals(activity.dir())
                && it.wantsAck()
                && counts.test(it.newAuth()),
        Optional::empty);
  }

  /// Returns the wait for a message from rank `q`.
  ///
  /// @param name the name of the awaited message in the report
  /// @param reply selects the awaited message
  /// @param request selects the earlier message to `q` that the awaited message answers
  /// @param sender finds the work that `q` has to finish before it sends the awaited message
  Wait reply(
      Rank q,
      String name,
      Predicate<Message> reply,
      Predicate<Message> request,
      Supplier<Optional<Blocker>> sender) {
    var r = activity.at();
    return new Wait(
        activity,
        "r%s's %s".formatted(q, name),
        () ->
            view.inFlight(q, r, reply)
                .or(() -> view.inFlight(r, q, request))
                .or(sender)
                .or(() -> new RecoveryWaits(view).newsOfFailure(r, q)),
        () -> whyNeverSent(q, reply, request));
  }

  /// Explains why a reply from rank `q` never arrives: for example, `q` is down, or the reply or
  /// the request was lost.
  private String whyNeverSent(Rank q, Predicate<Message> reply, Predicate<Message> request) {
    var r = activity.at();
    var history = view.history();
    var map = view.mds(r).map();
    if (!map.isUp(q)) {
      int since =
          history.since(
              step -> history.state(step).mds().get(r).get().map().stateOf(q) == map.stateOf(q));
      return "r%s has been %s in r%s's map since %s, so the two exchange no messages"
          .formatted(q, map.stateOf(q), r, history.cite(since));
    }
    return history
        .fate(q, r, reply)
        .or(() -> history.fate(r, q, request).map(it -> it + ", and r" + q + " will never reply"))
        .orElse("r" + q + " will never send this message");
  }

  /// Returns the wait for a journal entry to become durable.
  Wait durable(String what, Predicate<Entry> entry) {
    return new Wait(
        activity,
        what,
        () -> view.journalWrite(activity.at(), entry),
        "the journal has no such entry");
  }
}
