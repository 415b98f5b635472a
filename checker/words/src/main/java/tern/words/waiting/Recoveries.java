package tern.words.waiting;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cluster.Instance;
import tern.kernel.journal.Entry;

/// The waits of a rank that has failed, is recovering or is starting.
record Recoveries(World world) {
  /// Returns the recovery of a rank, or empty if it has none.
  Optional<Task> task(Rank r) {
    return switch (world.instance(r)) {
      case HALTED -> halted(r);
      case UNBOOTED ->
          Optional.of(
              Task.of(
                  topic(r, "BOOTING"),
                  "its new process to boot",
                  () -> world.nextMap(r, ""),
                  "no map that starts the rank is in flight"));
      case RUNS -> running(r);
      case STOPPED -> Optional.empty();
    };
  }

  /// Returns a dependency on the recovery of a rank, or empty if it has none.
  Optional<Blocker> blocker(Rank r) {
    return task(r).flatMap(Task::blocker);
  }

  /// Returns the blocker that keeps rank `r` from learning that rank `q` has failed or stopped.
  Optional<Blocker> loss(Rank r, Rank q) {
    return isUnreported(q) ? blocker(q) : world.outdatedMap(r, q);
  }

  /// Returns a dependency on the first rank that is down or in one of the given states.
  Optional<Blocker> late(State... states) {
    var early = List.of(states);
    return Blocker.first(
        world.ranks(),
        q -> {
          var state = world.standing(q);
          return early.contains(state) || state == State.FAILED || isUnreported(q)
              ? blocker(q)
              : Optional.empty();
        });
  }

  /// Returns the blocker of a request that rank `r` repeats when it sees a recovering rank reach
  /// rejoin. Ceph: `MDCache::kick_discovers`.
  Optional<Blocker> beforeRejoin(Rank r) {
    return late(State.REPLAY, State.RESOLVE, State.RECONNECT).or(() -> world.nextMap(r, ""));
  }

  /// Whether a rank has crashed and the monitor's map does not show that yet.
  private boolean isUnreported(Rank r) {
    return world.instance(r) == Instance.HALTED && world.map().isUp(r);
  }

  private Topic topic(Rank r, String phase) {
    return Topic.of(Topic.Kind.RECOVERY, world.mds(r), phase);
  }

  /// Returns a task that waits for a single step.
  private Optional<Task> step(Topic topic, String what, Event event, String reason) {
    return Optional.of(Task.of(topic, what, () -> world.step(event), reason));
  }

  private Optional<Task> halted(Rank r) {
    return switch (world.standing(r)) {
      case STOPPED -> Optional.empty();
      case FAILED ->
          step(
              topic(r, "FAILED"),
              "a standby to take its place",
              new Event.PublishReplay(r),
              "the model's budget of standbys is used up");
      case STARTING, REPLAY, RESOLVE, RECONNECT, REJOIN, ACTIVE, STOPPING ->
          step(
              topic(r, "HALTED"),
              "the monitor to detect the crash",
              new Event.PublishFailed(r),
              "the monitor never publishes that map");
    };
  }

  private Optional<Task> running(Rank r) {
    if (world.standing(r) == State.FAILED) {
      return step(
          topic(r, "FAILED"), "its process to exit", new Event.Halt(r), "the process cannot exit");
    }
    var state = world.mds(r).state();
    if (!state.isRecovering() && state != State.STARTING) {
      return Optional.empty();
    }
    var topic = topic(r, state.name());
    if (world.standing(r) != state) {
      return Optional.of(new Task(topic, List.of(ownMap(topic))));
    }
    var grant = world.step(new Event.PublishWanted(r), new Event.PublishStopped(r));
    if (grant.isPresent()) {
      var wanted = world.cluster().monitor().asked().get(r).get();
      return Optional.of(
          Task.of(
              topic,
              "the monitor to advance it to " + wanted,
              () -> grant,
              "the monitor never publishes that map"));
    }
    var waits = phase(topic, state);
    return Optional.of(
        waits.isEmpty()
            ? Task.of(
                topic,
                "its next state",
                Optional::empty,
                "the monitor has no request for a new state that it can grant")
            : new Task(topic, waits));
  }

  /// Returns the wait of a rank for the map that shows the state that the monitor has given it.
  Wait ownMap(Topic topic) {
    return new Wait(
        topic,
        "the map in which it is " + world.standing(topic.at()),
        () -> world.nextMap(topic.at(), ""),
        "no map is in flight to the rank");
  }

  private List<Wait> phase(Topic topic, State state) {
    return switch (state) {
      case RESOLVE -> new Resolves(world).resolves(topic);
      case RECONNECT -> reconnects(topic);
      case REJOIN ->
          Stream.concat(gathering(topic.at()).stream(), new Resolves(world).acks(topic).stream())
              .toList();
      case STARTING ->
          List.of(
              new Wait(
                  topic,
                  "the other ranks to recover",
                  () -> late(State.REPLAY, State.RESOLVE, State.RECONNECT, State.REJOIN),
                  "no other rank is recovering"));
      case REPLAY, ACTIVE, STOPPING, STOPPED, FAILED -> List.of();
    };
  }

  /// Returns one wait for each client that has neither reconnected nor timed out.
  private List<Wait> reconnects(Topic topic) {
    var r = topic.at();
    return world
        .mds(r)
        .sessionMap()
        .reconnectGather()
        .toJavaStream()
        .map(c ->
            new Wait(
                topic,
                c + " to reconnect",
                () ->
                    world.step(
                        new Event.ClientReconnect(c, r),
                        new Event.HandleClientReconnect(r, c),
                        new Event.ReconnectTick(r, c)),
                c + " does not reconnect, and r" + r + " never times the client out"))
        .toList();
  }

  /// Returns the waits that must end before a recovering rank acks the other ranks' rejoins.
  List<Wait> gathering(Rank r) {
    var topic = topic(r, State.REJOIN.name());
    var m = world.mds(r);
    var resolves = new Resolves(world);
    var waits = new ArrayList<Wait>();
    if (m.recovery().rejoinsPending()) {
      waits.addAll(resolves.resolves(topic));
    } else if (!m.map().isRejoining()) {
      waits.add(
          new Wait(
              topic,
              "all other ranks to finish resolve",
              () -> late(State.REPLAY, State.RESOLVE).or(() -> world.nextMap(r, "")),
              "no rank is in resolve, and no map that starts the rejoin is in flight"));
    }
    waits.addAll(lookups(topic));
    waits.addAll(resolves.rejoins(topic));
    if (m.journal().exists(Entry.ERejoinSessions.class::isInstance)) {
      waits.add(
          new Wait(
              topic,
              "its clients' sessions to open, including those for imported caps",
              () -> world.journal(r, Entry.ERejoinSessions.class::isInstance),
              "the journal has no such entry"));
    }
    return waits;
  }

  /// Returns one wait for each file that the rank looks up by inode number to find its authority.
  List<Wait> lookups(Topic topic) {
    var unopened = world.mds(topic.at()).recovery().unopened();
    return unopened.toJavaStream().map(d -> lookup(topic, d)).toList();
  }

  private Wait lookup(Topic topic, Dir d) {
    var r = topic.at();
    var what = "the lookup of the authority for the file in " + d;
    var q = world.mds(r).recovery().openInos().get(d).get().checking();
    if (!q.isSomebody()) {
      return new Wait(topic, what, () -> beforeRejoin(r), "no rank is left to ask");
    }
    return new Wait(
        topic,
        what,
        () ->
            world
                .inFlight(q, r, m -> m instanceof Message.MMDSOpenInoReply it && it.dir().equals(d))
                .or(() ->
                    world.inFlight(
                        r, q, m -> m instanceof Message.MMDSOpenIno it && it.dir().equals(d)))
                .or(() -> beforeRejoin(r)),
        () -> new Resolves(world).silence(r, q, Message.MMDSOpenInoReply.class));
  }
}
