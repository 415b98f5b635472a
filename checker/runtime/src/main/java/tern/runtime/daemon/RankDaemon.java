package tern.runtime.daemon;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.control.Option;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.cluster.Enabled;
import tern.kernel.invariant.QuietInvariants;
import tern.runtime.Access;
import tern.runtime.Ready;
import tern.runtime.Server;
import tern.runtime.local.FileStorage;
import tern.runtime.local.Site;
import tern.runtime.wire.Wire;

/// The process of one rank in `tern run`: a file server that logs its steps and executes control
/// commands.
final class RankDaemon {
  /// The maximum number of files that one `WriteBack` command writes to the shared directory. It is
  /// small, so that the writes do not delay the rank's next beacon.
  private static final int BATCH = 32;

  private final Setup setup;
  private final StepLog notes;
  private final FileStorage storage;
  private final HeldJournal held;
  private final ControlQueue commands;
  private final Server server;

  RankDaemon(Setup setup, Site site, Rank rank, Site.Seat seat, StepLog notes) {
    this.setup = setup;
    this.notes = notes;
    storage = new FileStorage(Setup.files(site.home()));
    held = new HeldJournal(seat.journal());
    commands = new ControlQueue(seat.endpoint().requests());
    var host = seat.host(storage).with(commands).with(setup.led() ? held : seat.journal());
    server =
        new Server(
            site.model(),
            rank,
            setup.fault().map(it -> it.breaking(host, this::mds)).getOrElse(host),
            this::note);
  }

  private Mds mds() {
    return server.node().mds();
  }

  void run() {
    if (setup.led()) {
      server.node().lead();
    }
    if (mds().halted()) {
      notes.add(
          new StepLogEntry.Opened(
              mds().rank(), server.node().treeVersion(), StepLogEntry.kept(mds())));
    }
    while (true) {
      server.turn();
      commands.obey(this::act, this::status);
      server.await();
    }
  }

  private void note(Ready ready) {
    for (var step : ready.steps()) {
      notes.add(
          new StepLogEntry.OfRank(
              step.event(),
              step.next().map().epoch(),
              setup.isSmall() ? Option.some(Wire.digest(step.next())) : Option.none()));
    }
  }

  private Option<String> act(ControlCommand command) {
    var node = server.node();
    switch (command) {
      case ControlCommand.Look _ -> {}
      case ControlCommand.Audit _ ->
          notes.add(new StepLogEntry.Audited(mds().rank(), node.treeVersion(), Wire.digest(mds())));
      case ControlCommand.WriteBack _ -> storage.writeBack(node::isWritable, BATCH);
      case ControlCommand.Save(var entries) -> held.release(entries);
      case ControlCommand.Take(var event, var epoch) -> {
        var refusal =
            node.take(
                event instanceof Event.Seeing seen
                    ? Enabled.renumbered(
                        seen, 1 + node.maps().indexWhere(map -> map.epoch() == epoch))
                    : (Event.AtRank) event);
        server.turn();
        return refusal;
      }
    }
    return Option.none();
  }

  private ProcessStatus status(ControlCommand command) {
    var m = mds();
    var dirs = command instanceof ControlCommand.Look look ? look.dirs() : TreeSet.<Dir>empty();
    return new ProcessStatus(
        server.node().seen(),
        m.halted() ? TreeMap.empty() : TreeMap.of(m.rank(), m.state()),
        dirs.foldLeft(TreeMap.empty(), (all, d) -> all.put(d, Access.of(m, d))),
        setup.led() ? held.isIdle() : QuietInvariants.isQuiet(m) && m.journal().isEmpty(),
        storage.dirtyFiles(),
        setup.led() ? Wire.digest(m) : 0);
  }
}
