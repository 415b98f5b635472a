package tern.ceph.explain.waiting;

import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tern.ceph.trace.describe.EntryLabel;
import tern.ceph.trace.describe.MessageLabel;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cache.Tree;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Cluster.Outcome;
import tern.kernel.cluster.Enabled;
import tern.kernel.cluster.Instance;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Network;
import tern.kernel.journal.Entry;
import tern.kernel.recovery.Rejoins;

/// A state of the cluster, with helper queries for finding out what each rank is waiting for. No
/// assertion has failed in the state.
///
/// @param history the steps that led to the state, as far as they are known
record ClusterView(Model model, Cluster cluster, TracePrefix history) {
  /// The explanation of a step that needs none. The report omits it.
  static final String NO_FACT = "";

  /// Wraps a state of the cluster without any record of the steps that led to it.
  static ClusterView of(Model model, Cluster cluster) {
    return new ClusterView(model, cluster, TracePrefix.of(cluster));
  }

  Mds mds(Rank r) {
    return cluster.mds().get(r).get();
  }

  Tree tree() {
    return model.rules().tree();
  }

  /// Returns the monitor's current map.
  MdsMap map() {
    return cluster.monitor().map();
  }

  /// Returns the state of a rank in the monitor's map.
  MdsMap.State publishedState(Rank r) {
    return map().stateOf(r);
  }

  /// Returns whether the rank's process runs, has halted, has stopped or has yet to boot.
  Instance instance(Rank r) {
    return Instance.of(mds(r), map());
  }

  /// Whether the rank's process runs, whatever the monitor's map says.
  boolean runs(Rank r) {
    return Instance.of(mds(r)) == Instance.RUNS;
  }

  /// Whether the MDS map of rank `observer` shows the current incarnation of rank `r`.
  boolean isKnown(Rank r, Rank observer) {
    return mds(observer).map().incarnationOf(r) == mds(r).incarnation();
  }

  /// Returns all ranks, in ascending order.
  List<Rank> ranks() {
    return cluster.mds().keysIterator().toJavaList();
  }

  /// Returns all ranks except `r`.
  List<Rank> others(Rank r) {
    return ranks().stream().filter(q -> !q.equals(r)).toList();
  }

  /// Returns the messages in flight from one rank to another, oldest first.
  Vector<Message> channel(Rank from, Rank to) {
    return Network.channel(cluster.net(), from, to);
  }

  /// Returns the maps in flight to a rank, oldest first.
  Vector<MdsMap> mapsInFlight(Rank r) {
    return cluster.maps().get(r).get();
  }

  /// Returns the candidates for the next weakly fair step, that is, a step that must eventually
  /// happen. The list includes every such step that is enabled, and may also include disabled ones.
  List<Event> candidates() {
    var all = new ArrayList<Event>();
    for (var r : ranks()) {
      for (var p : ranks()) {
        channel(p, r).take(1).forEach(head -> Enabled.deliveries(r, p, head).forEach(all::add));
      }
      Enabled.hearings(cluster, r).forEach(all::add);
      Enabled.protocol(mds(r)).forEach(all::add);
      Enabled.maps(mds(r), mapsInFlight(r).size()).forEach(all::add);
      Enabled.blacklistings(mds(r), cluster.blacklisted()).forEach(all::add);
      Enabled.halt(mds(r), publishedState(r), Budget.NONE).forEach(all::add);
    }
    Enabled.clients(model.rules(), cluster).forEach(all::add);
    Enabled.monitor(cluster.monitor(), cluster.instances(), cluster.budget()).forEach(all::add);
    return all.stream().filter(cluster::isOwed).toList();
  }

  /// Returns the state after an event, or empty if the event is not enabled.
  Optional<Cluster> after(Event event) {
    return cluster.applyAlive(model, event) instanceof Outcome.Happened(var next)
        ? Optional.of(next)
        : Optional.empty();
  }

  /// Finds the first of `events` that is enabled and weakly fair (it must eventually happen), and
  /// returns it as a [Blocker].
  ///
  /// @param fact a clause for the report that explains why the step matters, or [#NO_FACT]
  Optional<Blocker> explainedStep(String fact, Iterable<? extends Event> events) {
    return Blocker.first(
        events,
        event ->
            cluster.isOwed(event) && after(event).isPresent()
                ? Optional.of(new Blocker.Pending(fact, event))
                : Optional.empty());
  }

  /// Returns, as a [Blocker], the first of `events` that is enabled and must eventually happen.
  /// Unlike [#explainedStep], adds no explanation for the report.
  Optional<Blocker> step(Event... events) {
    return explainedStep(NO_FACT, List.of(events));
  }

  /// Returns the step that runs the first callback in a rank's queue, if there is one.
  Optional<Blocker> nextCallback(Rank r, String fact) {
    return explainedStep(fact, mds(r).contexts().take(1).map(context -> Enabled.run(r, context)));
  }

  /// If rank `r` must empty its queue of callbacks before it does anything else, returns the step
  /// that runs the first callback. Otherwise returns empty.
  Optional<Blocker> drainingCallback(Rank r) {
    return mds(r).draining()
        ? nextCallback(r, "r" + r + " must first run its queued contexts")
        : Optional.empty();
  }

  /// Returns the step in which a rank receives its next map, if a map is in flight to it.
  Optional<Blocker> nextMap(Rank r) {
    return nextMap(r, NO_FACT);
  }

  /// Like [#nextMap(Rank)], with a clause that explains why the map matters.
  Optional<Blocker> nextMap(Rank r, String fact) {
    return mapsInFlight(r).isEmpty()
        ? Optional.empty()
        : explainedStep(fact, Enabled.maps(mds(r), mapsInFlight(r).size()))
            .or(() -> drainingCallback(r));
  }

  /// Returns the delivery of rank `r`'s next MDS map as a [Blocker], if `r` has an outdated view of
  /// rank `q`. The view is outdated if the monitor's map shows a different state or incarnation for
  /// `q`.
  Optional<Blocker> outdatedMap(Rank r, Rank q) {
    var known = mds(r).map();
    boolean current =
        known.stateOf(q) == publishedState(q) && known.incarnationOf(q) == map().incarnationOf(q);
    return current
        ? Optional.empty()
        : nextMap(r, "r%s has state %s in map %s".formatted(q, publishedState(q), map().epoch()));
  }

  /// If an entry that matches `wanted` is not durable yet, returns the rank's next journal write as
  /// a [Blocker].
  Optional<Blocker> journalWrite(Rank r, Predicate<Entry> wanted) {
    var journal = mds(r).journal();
    int place = journal.indexWhere(wanted);
    if (place < 0) {
      return Optional.empty();
    }
    var entry = journal.get(place);
    boolean due = Entry.due(journal).contains(entry);
    var fact = due ? NO_FACT : EntryLabel.brief(entry) + " is behind other entries in the journal";
    return explainedStep(fact, List.of(Enabled.complete(r, due ? entry : journal.head())))
        .or(() -> drainingCallback(r));
  }

  /// If a message that matches `wanted` is in flight on a channel, returns the next step toward its
  /// delivery as a [Blocker]. That step may deliver an earlier message, run a callback or deliver a
  /// newer MDS map. If the sender holds such a message back until the receiver has recovered,
  /// returns what that depends on.
  Optional<Blocker> inFlight(Rank from, Rank to, Predicate<Message> wanted) {
    var channel = channel(from, to);
    int place = channel.indexWhere(wanted);
    if (place < 0) {
      boolean heldBack = mds(from).recovery().deferred().get(to).exists(it -> it.exists(wanted));
      return heldBack
          ? outdatedMap(from, to).or(() -> new RecoveryWaits(this).blocker(to))
          : Optional.empty();
    }
    var fact =
        "%s%s is in flight to r%s"
            .formatted(
                MessageLabel.of(channel.get(place)).briefTitle(),
                history.ofStep(from, to, place),
                to);
    return explainedStep(
            place == 0 ? NO_FACT : fact + ", behind other messages",
            Enabled.deliveries(to, from, channel.head()))
        .or(() -> drainingCallback(to))
        .or(() -> nextMap(to, fact + ", which needs a newer map first"))
        .or(() -> reversalWrite(to, fact + ", which first waits for its journal"));
  }

  /// Returns the next write to the journal of a rank, if a reversed import delays its rejoins.
  private Optional<Blocker> reversalWrite(Rank r, String fact) {
    return Rejoins.awaitsReversal(model.rules(), mds(r))
        ? explainedStep(fact, List.of(Enabled.complete(r, mds(r).journal().head())))
        : Optional.empty();
  }
}
