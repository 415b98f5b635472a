package tern.runtime;

import io.vavr.collection.TreeMap;
import io.vavr.control.Option;
import java.util.HashMap;
import java.util.Map;
import tern.kernel.Dir;
import tern.kernel.Effect;
import tern.kernel.Event;
import tern.kernel.Kernel;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Step;
import tern.kernel.Transition;
import tern.kernel.cluster.Enabled;
import tern.kernel.journal.Entry;
import tern.kernel.session.Call;
import tern.runtime.JournalRecord.Logged;
import tern.runtime.wire.Bytes;
import tern.runtime.wire.Wire;

/// Takes kernel steps, and turns their results into journal records and outgoing messages.
final class Stepper {
  private final NodeState shared;
  private final Inbox inbox;
  private final JournalQueue journalQueue;

  /// The directory contents received for each subtree that is being imported. They are kept here
  /// until the import's `EImportStart` entry is submitted to the journal.
  private final Map<Dir, TreeMap<Dir, Bytes>> arrived = new HashMap<>();

  private Option<State> wanted = Option.none();

  Stepper(NodeState shared, Inbox inbox, JournalQueue journalQueue) {
    this.shared = shared;
    this.inbox = inbox;
    this.journalQueue = journalQueue;
  }

  /// Returns the MDS state that the rank has asked the monitor for, if any.
  Option<State> wanted() {
    return wanted;
  }

  /// Takes the step for `event` if it is enabled, and returns whether it was.
  boolean tryTake(Event.AtRank event) {
    var refusal = take(event);
    return refusal.isEmpty();
  }

  /// Takes one step.
  ///
  /// @return the precondition that does not hold, or the reason why the rank has ended; empty if
  ///   the step is taken
  Option<String> take(Event.AtRank event) {
    var before = shared.mds;
    var completed = Enabled.completedBy(before, event);
    if (shared.end.isDefined()) {
      return shared.end;
    }
    if (!completed.forAll(journalQueue::isDurable)) {
      return Option.some("the entry is durable");
    }
    var input = inbox.input(event, shared.isManual);
    switch (Kernel.step(Node.allowing(shared.rules, event), before, event, input)) {
      case Transition.Disabled(var guard) -> {
        return Option.some(guard);
      }
      case Transition.Died(var assertion) -> {
        shared.mds = before.withAssertion(assertion);
        shared.stop(ExitCause.ABORTED, ExitCause.ABORTS_ON + assertion);
      }
      case Transition.Taken(var next, _) when reserveOrDecline(event, next) -> {
        return Option.none();
      }
      case Transition.Taken(var next, var effects) -> {
        shared.mds = next;
        consume(event);
        updateJournal(before, completed);
        wanted = next.state() == before.state() ? wanted : Option.none();
        effects.forEach(this::perform);
      }
    }
    shared.steps.add(new Ready.Stepped(event, shared.mds));
    return Option.none();
  }

  /// Reserves space if `event`, which leads to the state `next`, begins an import. If the import
  /// does not fit, declines it and returns true. The model has no directory contents, so this is no
  /// step of the kernel. The reply is that of a rank that declines while another rank recovers.
  private boolean reserveOrDecline(Event.AtRank event, Mds next) {
    if (!(event instanceof Event.HandleExportDiscover(_, var p)
        && inbox.from(p).element()
            instanceof Parcel.Mail(_, _, Message.MExportDirDiscover asked, var contents)
        && next.imports().size() > shared.mds.imports().size())) {
      return false;
    }
    long size = contents.get(asked.dir()).map(it -> Wire.read(Long.class, it)).getOrElse(0L);
    if (shared.space.reserve(asked.dir(), p, size)) {
      return false;
    }
    inbox.consume(event);
    Step.begin(shared.rules, shared.mds)
        .send(p, new Message.MExportDirDiscoverAck(asked.dir(), asked.tid(), /* success= */ false))
        .effects()
        .forEach(this::perform);
    return true;
  }

  private void consume(Event.AtRank event) {
    if (event instanceof Event.HandleExportDir(_, var p)
        && inbox.from(p).element()
            instanceof Parcel.Mail(_, _, Message.MExportDir tree, var contents)) {
      arrived.put(tree.dir(), contents);
    }
    inbox.consume(event);
  }

  /// Commits the entry that the last step has completed, and submits those that it has added.
  private void updateJournal(Mds before, Option<Entry> completed) {
    var next = shared.mds;
    var old = completed.map(before.journal()::remove).getOrElse(before.journal());
    completed.forEach(journalQueue::commit);
    // A rank that halts loses its ExportGo entries, which were never written.
    int kept = next.halted() ? old.count(entry -> !(entry instanceof Entry.ExportGo)) : old.size();
    for (var entry : next.journal().drop(kept)) {
      TreeMap<Dir, Bytes> contents = null;
      if (entry instanceof Entry.EImportStart start) {
        contents = arrived.remove(start.dir());
        shared.space.release(start.dir());
      }
      journalQueue.submit(
          new Logged(entry, contents == null ? TreeMap.empty() : contents), () -> {});
    }
    // Only a checkpoint stores askedToStop and maxSize, so a change to either requires one.
    // Restarting a stopped rank changes askedToStop, so the resulting checkpoint also empties that
    // rank's journal.
    if (next.askedToStop() != before.askedToStop()
        || next.exportQueue().maxSize() != before.exportQueue().maxSize()) {
      journalQueue.demandCheckpoint();
    }
  }

  /// Returns the data that travels with a message: the contents of an exported subtree, or their
  /// size for the message that announces the export.
  private TreeMap<Dir, Bytes> contents(Message message) {
    return switch (message) {
      case Message.MExportDir tree -> shared.storage.pack(tree.replicas()::containsKey);
      case Message.MExportDirDiscover asked ->
          TreeMap.of(asked.dir(), Wire.write(Long.class, shared.space.exportSize(asked.dir())));
      default -> TreeMap.empty();
    };
  }

  private void perform(Effect effect) {
    var r = shared.mds.rank();
    switch (effect) {
      case Effect.Send(var to, var message) ->
          shared.parcels.add(new Parcel.Mail(r, to, message, contents(message)));
      case Effect.Say(var to, var call) -> {
        if (call instanceof Call.Reconnect(var instance)) {
          inbox.askedToReconnect(to, instance);
        }
        shared.parcels.add(new Parcel.ToClient(r, to, call));
      }
      case Effect.Ask(var state) -> wanted = Option.some(state);
      case Effect.LoseMail _ -> {
        // The rank has reached a kill point. When a trace is being replayed, it does not exit by
        // itself: the replay driver decides how much of the journal survives, and then kills the
        // process.
        if (!shared.isManual) {
          shared.stop(ExitCause.OTHER, "has reached a kill point");
        }
      }
    }
  }
}
