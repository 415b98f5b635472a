package tern.lab.validate;

import static java.util.Objects.requireNonNull;

import io.vavr.collection.Vector;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.cluster.Enabled;
import tern.kernel.cluster.Network;
import tern.lab.log.LogEntry;
import tern.lab.validate.CandidateRun.Mail;
import tern.lab.validate.LoggedEvent.Kind;

/// The kernel's steps for a message or a map that a rank handles in a span.
///
/// @param epoch the kernel's epoch of the map that the rank has in the span
record Deliveries(SpanContext context, int epoch) {
  /// The two forms in which the kernel can take a delivery.
  enum Form {
    PLAIN,

    /// The rank trims its cache in the same step.
    WITH_TRIM
  }

  /// Delivers the kernel's messages for a logged arrival.
  CandidateRun receive(CandidateRun start, LoggedEvent logged, Form form) {
    var arrival = requireNonNull(logged.message);
    var sent = arrival.otherEnd;
    if (sent == null) {
      throw new LogMismatch(
          logged.at,
          "the log of rank %s does not send %s; is it cut off?"
              .formatted(arrival.peer, arrival.text));
    }
    var run = start.withMail(start.unsent(), start.inFlight().remove(sent));
    for (var message : start.inFlight().getOrElse(sent, Vector.empty())) {
      run = deliver(run, new Mail(arrival.peer, context.rank(), message), logged.at, form);
    }
    return run;
  }

  private CandidateRun deliver(CandidateRun start, Mail mail, LogEntry at, Form form) {
    var r = mail.to();
    var event = Enabled.deliveries(r, mail.from(), mail.message()).head();
    // A reply can overtake the map that its sender has seen.
    var run = seeMaps(start, r, mail.message().epoch());
    run = new SilentSteps(context).before(run, event);
    if (run.mds(r).draining() && context.allows(DepartureKind.STEP_ORDER)) {
      run = run.edit(DepartureKind.STEP_ORDER, at, r, m -> m.withDraining(false));
    }
    return bringToHead(run, mail, at).takeShown(inForm(event, form, at), at);
  }

  /// Drops the stale messages ahead of a message, and overtakes the others if that is allowed.
  private CandidateRun bringToHead(CandidateRun start, Mail mail, LogEntry at) {
    var drop = new Event.DropStale(mail.to(), mail.from());
    var run = start;
    while (isBehindAnother(run, mail)) {
      if (run.canTake(drop)) {
        run = run.takeImplied(drop, at);
      } else if (context.allows(DepartureKind.MESSAGE_ORDER)) {
        run = run.overtake(mail, at);
      } else {
        throw new LogMismatch(
            at, "the kernel must first deliver an earlier message from rank " + mail.from());
      }
    }
    return run;
  }

  private static boolean isBehindAnother(CandidateRun run, Mail mail) {
    var channel = Network.channel(run.cluster().net(), mail.from(), mail.to());
    return !channel.isEmpty() && !channel.head().equals(mail.message());
  }

  /// Has the rank handle the span's map, unless it has already seen it.
  CandidateRun handleMap(CandidateRun start, LogEntry at, Form form) {
    var mds = start.mds(context.rank());
    int maps = pendingMaps(start, context.rank(), epoch);
    if (maps == 0) {
      return start;
    }
    var run = mds.halted() ? recoverJournal(start, at) : start;
    var event = inForm(Enabled.map(mds, maps), form, at);
    return new SilentSteps(context).before(run, event).takeShown(event, at);
  }

  /// Makes those of a dead rank's pending entries durable that its successor replays.
  private CandidateRun recoverJournal(CandidateRun start, LogEntry at) {
    var r = context.rank();
    var run =
        context.allows(DepartureKind.JOURNAL_ORDER)
            ? start.depart(DepartureKind.JOURNAL_ORDER, at, r)
            : start;
    int survivors = new JournalComparison(context).survivors(start, at);
    for (int i = 0; i < survivors; i++) {
      run = run.takeImplied(new Event.SurviveJournal(r), at);
    }
    return run;
  }

  private Event inForm(Event delivery, Form form, LogEntry at) {
    if (form == Form.PLAIN) {
      return delivery;
    }
    var span = context.span();
    return Enabled.andTrim(delivery)
        .filter(_ -> span.has(Kind.TRIM_INODE) || span.has(Kind.TRIM_DIRFRAG))
        .getOrElseThrow(() -> new LogMismatch(at, "the step does not trim"));
  }

  /// Has a rank see its pending maps up to an epoch of the kernel, although no line shows that.
  static CandidateRun seeMaps(CandidateRun run, Rank r, int lastEpoch) {
    int maps = pendingMaps(run, r, lastEpoch);
    return maps == 0 ? run : run.takeIfEnabled(new Event.HandleMdsMap(r, maps));
  }

  static CandidateRun seeAllMaps(CandidateRun run, Rank r) {
    return seeMaps(run, r, Integer.MAX_VALUE);
  }

  private static int pendingMaps(CandidateRun run, Rank r, int lastEpoch) {
    return run.cluster().maps().get(r).get().count(map -> map.epoch() <= lastEpoch);
  }
}
