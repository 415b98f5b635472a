package tern.lab.servers;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import tern.ceph.trace.shrink.KernelViolation;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.Input;
import tern.kernel.Rank;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Enabled;
import tern.kernel.cluster.Model;
import tern.kernel.journal.Entry;
import tern.runtime.ExitCause;
import tern.runtime.Names;
import tern.runtime.daemon.ControlCommand;
import tern.runtime.daemon.ProcessStatus;
import tern.runtime.daemon.Setup;
import tern.support.UserError;

/// Makes real processes take the steps of a trace, one by one. Messages travel over sockets. A
/// journal entry is synced to disk at the step that makes it durable in the trace. A crash (the
/// event `Halt`, or a kill point) is carried out with `kill -9`. After each step, the state of the
/// process must equal its state in the model.
public final class TraceDriver {
  /// The epoch in a command whose event handles no MDS map.
  static final int NO_EPOCH = 0;

  private static final ControlCommand LOOK = new ControlCommand.Look(TreeSet.empty());

  /// The result of running a trace.
  ///
  /// @param faithful whether the processes behaved like the model
  /// @param violated the names of the assertions and properties that fail at the end
  /// @param words a one-line description of the result
  public record Ending(boolean faithful, List<String> violated, String words) {}

  private final Model model;
  private final List<Event> events;
  private final ProcessGroup processes;
  private final Consumer<String> out;
  private Cluster cluster;

  /// The number of the monitor's latest bulletin that any process has reported. A process must have
  /// seen it before it takes a step.
  private int bulletin = 1;

  private TraceDriver(
      Model model, List<Event> events, ProcessGroup processes, Consumer<String> out) {
    this.model = model;
    this.events = events;
    this.processes = processes;
    this.out = out;
    cluster = Cluster.initial(model);
  }

  /// Runs the events on new processes, up to the first event that the model does not allow.
  ///
  /// @param home an empty directory for the files of the processes
  /// @param out receives one line for each step
  public static Ending along(
      Model model, List<Event> events, Path home, Jvm jvm, Consumer<String> out)
      throws IOException {
    var setup =
        new Setup(
            model.shape(),
            model.kills(),
            model.repairs(),
            /* led= */ true,
            /* slowDisk= */ 0,
            /* port= */ 0,
            /* fault= */ Option.none(),
            /* unmounts= */ model.bounds().unmounts() > 0,
            model.reef());
    try (var processes = new ProcessGroup(setup, home, _ -> jvm)) {
      setup.names().forEach(processes::start);
      processes.whileWaiting(() -> requireNoExit(processes));
      var driver = new TraceDriver(model, events, processes, out);
      setup.names().forEach(driver::awaitReady);
      return driver.run();
    } catch (RunFailure e) {
      return new Ending(/* faithful= */ false, List.of(), "DIVERGES: " + e.getMessage());
    } catch (StallTimeout.TooSlow e) {
      throw new UserError(String.valueOf(e.getMessage()), e);
    }
  }

  /// Throws if a process has exited by itself: a [RunFailure] if it has aborted on an assertion.
  private static void requireNoExit(ProcessGroup processes) {
    var ended = processes.ended();
    if (!ended.isEmpty()) {
      var reason = processes.whyEnded(ended.getFirst());
      throw processes.exitCause(ended.getFirst()) == ExitCause.ABORTED
          ? new RunFailure(reason)
          : new UserError(reason);
    }
  }

  private Ending run() {
    var before = cluster;
    for (int i = 0; i < events.size(); i++) {
      var event = events.get(i);
      if (!(cluster.apply(model, event) instanceof Cluster.Outcome.Happened(var next))) {
        return ending(
            before, "step %s, %s, is not enabled".formatted(i + 1, RunEvents.title(event)));
      }
      out.accept(
          "%3s  pid %-7s  %s%s"
              .formatted(
                  i + 1,
                  processes.pid(processOf(event)),
                  RunEvents.title(event),
                  event instanceof Event.Halt ? ": kill -9" : ""));
      if (!next.isAlive()) {
        return expectAbort(event, KernelViolation.deaths(next).getFirst(), i + 1);
      }
      take(i, next);
      before = cluster;
      cluster = next;
    }
    return ending(before, events.size() + " steps, each matching the model's state");
  }

  /// Returns the name of the process that executes an event. The event `DropCall` is attributed to
  /// the monitor, because it discards a message to a client whose process may not exist.
  private static String processOf(Event event) {
    return event instanceof Event.DropCall ? Names.MONITOR : RunEvents.processOf(event);
  }

  private Ending ending(Cluster before, String how) {
    var violated =
        KernelViolation.in(model, before, cluster).stream().map(KernelViolation::name).toList();
    return new Ending(
        /* faithful= */ true,
        violated,
        how + "; violated: " + (violated.isEmpty() ? "nothing" : String.join(", ", violated)));
  }

  /// Makes a process take the step in which the model fails `assertion`. The process should exit,
  /// which [#requireNoExit] reports as a [RunFailure]; here that failure is the expected result.
  private Ending expectAbort(Event event, Assertion assertion, int step) {
    var words = processOf(event) + " " + ExitCause.ABORTS_ON + assertion;
    try {
      execute(processOf(event), event);
    } catch (RunFailure e) {
      if (words.equals(e.getMessage())) {
        return new Ending(
            /* faithful= */ true,
            List.of(assertion.toString()),
            "the process dies in step %s: %s".formatted(step, words));
      }
      throw e;
    }
    throw new RunFailure(
        processOf(event) + " did not abort in " + RunEvents.title(event) + ", but the model does");
  }

  private void take(int index, Cluster next) {
    var event = events.get(index);
    switch (event) {
      case Event.Halt(var r) -> halt(r, index);
      case Event.SurviveJournal _ -> {} // halt has already synced the entry
      case Event.DropCall _ -> {} // no process receives the message
      case Event.AtClient last when next.clients().get(last.c()).get().gone() -> {
        processes.kill(last.c().name());
        execute(Names.MONITOR, new Event.ClientGone(last.c()));
      }
      default -> {
        if (execute(processOf(event), event).digest() != RunEvents.digest(event, next)) {
          throw new RunFailure(
              "after "
                  + RunEvents.title(event)
                  + " the state of the process differs from the model");
        }
        if (event instanceof Event.AtRank at && next.mds().get(at.r()).get().halted()) {
          halt(at.r(), index);
        }
      }
    }
  }

  /// Orders the process `to` to take a step, and returns its status afterwards.
  private ProcessStatus execute(String to, Event event) {
    int epoch = NO_EPOCH;
    if (event instanceof Event.AtRank at) {
      if (cluster.input(at) instanceof Input.Published(var map)) {
        epoch = map.epoch();
      }
      if (completesJournalWrite(at)) {
        syncJournal(to, /* entries= */ 1);
      }
    }
    awaitReady(to);
    var status =
        processes.retryUntilDone(to, new ControlCommand.Take(event, epoch), RunEvents.title(event));
    bulletin = Math.max(bulletin, status.seen());
    return status;
  }

  /// Whether the event needs a pending journal entry to be on disk. `ExportGo` is only a flush of
  /// the journal, and writes nothing itself.
  private boolean completesJournalWrite(Event.AtRank event) {
    return Enabled.completedBy(cluster.mds().get(event.r()).get(), event)
        .exists(entry -> !(entry instanceof Entry.ExportGo));
  }

  private void awaitReady(String name) {
    processes.retryUntil(
        name, LOOK, name + " to be ready", it -> it.idle() && it.seen() >= bulletin);
  }

  private void syncJournal(String rank, int entries) {
    processes.ask(rank, new ControlCommand.Save(entries).operation());
  }

  /// Kills and restarts rank `r`, for the `Halt` event at `index` in the trace. Before the kill,
  /// syncs to disk those of the rank's pending journal entries that survive the crash in the trace.
  private void halt(Rank r, int index) {
    var name = Names.of(r);
    syncJournal(
        name,
        Vector.ofAll(events)
            .drop(index + 1)
            .takeUntil(it -> it instanceof Event.BootStart boot && boot.r().equals(r))
            .count(new Event.SurviveJournal(r)::equals));
    awaitReady(name);
    processes.kill(name);
    processes.start(name);
    awaitReady(name);
  }
}
