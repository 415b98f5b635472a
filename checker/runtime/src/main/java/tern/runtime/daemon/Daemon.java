package tern.runtime.daemon;

import io.vavr.collection.TreeMap;
import io.vavr.control.Option;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.session.Client;
import tern.runtime.Answer;
import tern.runtime.ClientNode;
import tern.runtime.Clock;
import tern.runtime.Names;
import tern.runtime.StopException;
import tern.runtime.local.Site;
import tern.runtime.wire.Wire;

/// The main class of each process that `tern run` starts. Its arguments are the run's directory and
/// the name of the process, which selects the monitor, a rank or a client. The process exits when
/// its standard input closes, so it never outlives its parent. On a fatal error it prints one line
/// and exits with the code of its [tern.runtime.ExitCause].
public final class Daemon {
  /// The prefix of each line of the error output that is no reason to exit.
  public static final String WARNING = "warning: ";

  private Daemon() {}

  public static void main(String[] args) throws IOException {
    Thread.ofPlatform().daemon().start(Daemon::exitWhenInputCloses);
    try {
      run(Path.of(args[0]), args[1]);
    } catch (StopException e) {
      System.err.println(e.getMessage());
      System.exit(e.exitCause().code);
    }
  }

  private static void exitWhenInputCloses() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException _) {
      // A read error also means that the parent is gone.
    }
    System.exit(0);
  }

  private static void run(Path home, String name) throws IOException {
    var setup = Setup.read(home);
    var site = setup.site(home, name);
    var rank = setup.shape().allRanks().find(r -> Names.of(r).equals(name));
    try (var stepLog = new StepLog(home, name)) {
      if (rank.isDefined()) {
        try (var seat = site.rank(rank.get())) {
          new RankDaemon(setup, site, rank.get(), seat, stepLog).run();
        }
      } else if (name.equals(Names.MONITOR)) {
        runMonitor(setup, site, stepLog);
      } else {
        runClient(setup, site, new Client(name), stepLog);
      }
    }
  }

  private static void runMonitor(Setup setup, Site site, StepLog stepLog) {
    try (var server = site.monitor(bulletin -> stepLog.add(new StepLogEntry.OfMonitor(bulletin)))) {
      var node = server.node();
      var commands = new ControlQueue(server.requests());
      if (setup.led()) {
        node.lead();
      }
      while (true) {
        server.turn();
        for (var it = commands.receive(); it != null; it = commands.receive()) {
          node.request(it);
        }
        commands.obey(
            it -> it instanceof ControlCommand.Take take ? node.take(take.event()) : Option.none(),
            _ ->
                new ProcessStatus(
                    node.last().number(),
                    node.last().map().state(),
                    /* access= */ TreeMap.empty(),
                    node.last().proposal().isEmpty(),
                    /* dirtyFiles= */ 0,
                    Wire.digest(node.last().map())));
      }
    }
  }

  private static void runClient(Setup setup, Site site, Client client, StepLog stepLog) {
    try (var endpoint = site.client(client)) {
      var node =
          new ClientNode(
              site.model(),
              client,
              endpoint.transport(),
              endpoint.monitor(),
              step ->
                  stepLog.add(
                      new StepLogEntry.OfClient(
                          step.event(), step.heard(), Wire.digest(step.next()))));
      var commands = new ControlQueue(endpoint.requests());
      long nextTick = endpoint.millis();
      while (true) {
        endpoint.await(nextTick - endpoint.millis());
        node.receive();
        if (!setup.led()) {
          node.settle();
        }
        if (endpoint.millis() >= nextTick) {
          nextTick = endpoint.millis() + Clock.TICK;
          node.tick();
        }
        for (var it = commands.receive(); it != null; it = commands.receive()) {
          commands.answer(it, new Answer.Elsewhere(Rank.ROOT));
        }
        commands.obey(
            command ->
                command instanceof ControlCommand.Take(Event.AtClient event, _)
                    ? node.take(event)
                    : Option.none(),
            _ ->
                new ProcessStatus(
                    node.seen(),
                    /* states= */ TreeMap.empty(),
                    /* access= */ TreeMap.empty(),
                    setup.led() || node.isIdle(),
                    /* dirtyFiles= */ 0,
                    Wire.digest(node.state())));
      }
    }
  }
}
