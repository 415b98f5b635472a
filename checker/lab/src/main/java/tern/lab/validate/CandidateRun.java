package tern.lab.validate;

import io.vavr.collection.HashMap;
import io.vavr.collection.List;
import io.vavr.collection.Map;
import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import java.util.function.UnaryOperator;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Step;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Network;
import tern.kernel.journal.Entry;
import tern.lab.log.LogEntry;

/// A run of the kernel that accounts for the logs so far.
///
/// @param taken the steps, the latest first
/// @param departures the corrections of the run, the latest first
/// @param unsent the kernel's messages that the log has yet to show as sent
/// @param inFlight the kernel's messages for each logged message that has yet to be handled. One
///   expire of Ceph stands for any number of the kernel's.
/// @param written the entries that have become durable in each rank's journal
record CandidateRun(
    Model model,
    Cluster cluster,
    List<Taken> taken,
    List<Departure> departures,
    Vector<Mail> unsent,
    Map<LoggedMessage, Vector<Message>> inFlight,
    Map<Rank, Vector<Entry>> written) {
  /// The way in which the logs support a step.
  enum Evidence {
    /// A line shows the step.
    SHOWN,

    /// Only the step's effects imply it.
    IMPLIED
  }

  record Taken(Event event, Evidence evidence) {
    boolean isShown() {
      return evidence == Evidence.SHOWN;
    }
  }

  /// A departure from the kernel.
  ///
  /// @param steps the number of steps before it
  record Departure(DepartureKind kind, LogEntry at, int steps) {}

  record Mail(Rank from, Rank to, Message message) {}

  static CandidateRun initial(Model model) {
    return new CandidateRun(
        model,
        Cluster.initial(model),
        List.empty(),
        List.empty(),
        Vector.empty(),
        HashMap.empty(),
        HashMap.empty());
  }

  /// Returns the number of departures.
  int cost() {
    return departures.size();
  }

  Mds mds(Rank r) {
    return cluster.mds().get(r).get();
  }

  /// Takes a step that a line shows, or throws a [LogMismatch] at that line.
  CandidateRun takeShown(Event event, LogEntry at) {
    return take(new Taken(event, Evidence.SHOWN), at);
  }

  /// Takes a step that no line shows, or throws a [LogMismatch] at the line that implies it.
  CandidateRun takeImplied(Event event, LogEntry at) {
    return take(new Taken(event, Evidence.IMPLIED), at);
  }

  private CandidateRun take(Taken step, LogEntry at) {
    var event = step.event();
    return switch (cluster.apply(model, event)) {
      case Cluster.Outcome.Happened(var next) -> after(step, next);
      case Cluster.Outcome.Disabled(var guard) ->
          throw new LogMismatch(
              at,
              "the kernel cannot take the step %s, which needs %s".formatted(name(event), guard));
    };
  }

  boolean canTake(Event event) {
    return cluster.apply(model, event) instanceof Cluster.Outcome.Happened;
  }

  /// Takes a step that no line shows, if it is enabled.
  CandidateRun takeIfEnabled(Event event) {
    return cluster.apply(model, event) instanceof Cluster.Outcome.Happened(var next)
        ? after(new Taken(event, Evidence.IMPLIED), next)
        : this;
  }

  /// Writes an event as the spec does, such as `ExportDir(0, /a, 1)`.
  private static String name(Event event) {
    return event.toString().replace('[', '(').replace(']', ')').replaceAll("\\w=", "");
  }

  private CandidateRun after(Taken step, Cluster next) {
    var mail = step.event() instanceof Event.AtRank at ? unsentAfter(at.r(), next) : unsent;
    var durable = writtenAfter(step.event(), next);
    return new CandidateRun(model, next, taken.prepend(step), departures, mail, inFlight, durable);
  }

  /// Returns [#written] with the entries that a step completes. A new incarnation discards those
  /// that are pending.
  private Map<Rank, Vector<Entry>> writtenAfter(Event event, Cluster next) {
    if (!(event instanceof Event.AtRank at)
        || (mds(at.r()).halted() && !(event instanceof Event.SurviveJournal))) {
      return written;
    }
    var before = mds(at.r()).journal().reject(Entry.ExportGo.class::isInstance);
    var after = next.mds().get(at.r()).get().journal().reject(Entry.ExportGo.class::isInstance);
    int done = 0;
    while (!after.startsWith(before.drop(done))) {
      done++;
    }
    return done == 0 ? written : written.put(at.r(), before.take(done), Vector::appendAll);
  }

  /// Returns [#unsent] with the messages that a rank has added to its channels.
  private Vector<Mail> unsentAfter(Rank from, Cluster next) {
    var all = unsent;
    for (var channel : next.net().get(from).get()) {
      var to = channel._1;
      var added = channel._2.drop(Network.channel(cluster.net(), from, to).size());
      all = all.appendAll(added.map(message -> new Mail(from, to, message)));
    }
    return all;
  }

  CandidateRun withMail(Vector<Mail> nextUnsent, Map<LoggedMessage, Vector<Message>> nextInFlight) {
    return new CandidateRun(model, cluster, taken, departures, nextUnsent, nextInFlight, written);
  }

  CandidateRun withRank(Mds m) {
    var next = clusterWith(m, cluster.net());
    return new CandidateRun(model, next, taken, departures, unsent, inFlight, written);
  }

  CandidateRun withModel(Model other) {
    return new CandidateRun(other, cluster, taken, departures, unsent, inFlight, written);
  }

  /// Notes a departure that needs no correction.
  CandidateRun depart(DepartureKind kind, LogEntry at, Rank r) {
    return correct(kind, at, r, UnaryOperator.identity());
  }

  /// Notes a departure, and changes a rank as no event of the kernel does.
  CandidateRun correct(DepartureKind kind, LogEntry at, Rank r, UnaryOperator<Step> change) {
    var t = change.apply(Step.begin(model.rules(), mds(r)));
    if (t.died() != null) {
      throw new LogMismatch(at, "the kernel fails the assertion %s".formatted(t.died()));
    }
    var next = clusterWith(t.mds(), Network.post(cluster.net(), r, t.effects()));
    return new CandidateRun(
        model,
        next,
        taken,
        departures.prepend(new Departure(kind, at, taken.size())),
        unsentAfter(r, next),
        inFlight,
        written);
  }

  /// Notes a departure, and edits the state of a rank without any effects.
  CandidateRun edit(DepartureKind kind, LogEntry at, Rank r, UnaryOperator<Mds> change) {
    return correct(kind, at, r, t -> t.with(change));
  }

  /// Moves a message to the head of its channel.
  CandidateRun overtake(Mail mail, LogEntry at) {
    var row = cluster.net().get(mail.from()).get();
    var channel = row.get(mail.to()).get().remove(mail.message()).prepend(mail.message());
    var net = cluster.net().put(mail.from(), row.put(mail.to(), channel));
    var next = clusterWith(mds(mail.to()), net);
    return new CandidateRun(model, next, taken, departures, unsent, inFlight, written)
        .depart(DepartureKind.MESSAGE_ORDER, at, mail.to());
  }

  private Cluster clusterWith(Mds m, TreeMap<Rank, TreeMap<Rank, Vector<Message>>> net) {
    var c = cluster;
    return new Cluster(
        c.mds().put(m.rank(), m), net, c.maps(), c.monitor(), c.clients(), c.calls(), c.budget());
  }

  /// Whether two candidates have the same futures. Their budgets are unlimited.
  boolean isLike(CandidateRun other) {
    return cluster.mds().equals(other.cluster.mds())
        && cluster.net().equals(other.cluster.net())
        && cluster.monitor().equals(other.cluster.monitor())
        && written.equals(other.written)
        && unsent.equals(other.unsent)
        && inFlight.equals(other.inFlight);
  }
}
