package tern.lab.servers;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tern.kernel.Dir;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.runtime.Access;
import tern.runtime.Names;
import tern.runtime.daemon.ControlCommand;
import tern.runtime.daemon.ProcessStatus;

/// Polls the processes of a run, and keeps the latest status of each.
final class StatusPoller {
  private static final long INTERVAL_NANOS = 20_000_000;

  /// The interval between audits, which compare the ranks' states with the model. If the directory
  /// tree is large, `awaitIdle` calls `audit` once in this many calls; otherwise it never does.
  private static final int AUDIT_INTERVAL = 10;

  /// The status of a process, and the time at which it was requested.
  private record Reply(long askedNanos, ProcessStatus status) {}

  private final RunSettings settings;
  private final ProcessGroup processes;
  private final Vector<String> names;
  private final TreeSet<Dir> dirs;
  private final Map<String, Reply> replies = new HashMap<>();
  private final Set<String> awaitingReply = new HashSet<>();
  private int idleWaits;
  private long lastPoll = System.nanoTime();

  StatusPoller(RunSettings settings, ProcessGroup processes) {
    this.settings = settings;
    this.processes = processes;
    names = settings.setup().names();
    dirs = settings.watched();
  }

  void proceed() {
    long now = System.nanoTime();
    if (now - lastPoll > INTERVAL_NANOS) {
      lastPoll = now;
      names.forEach(name -> poll(name, now));
    }
  }

  private void poll(String name, long now) {
    if (awaitingReply.add(name)) {
      processes.send(
          name,
          new ControlCommand.Look(dirs).operation(),
          answer -> {
            awaitingReply.remove(name);
            ProcessGroup.status(answer)
                .ifPresentOrElse(
                    status -> replies.put(name, new Reply(now, status)),
                    () -> replies.remove(name));
          });
    }
  }

  Optional<ProcessStatus> status(String name) {
    return Optional.ofNullable(replies.get(name)).map(Reply::status);
  }

  Vector<Rank> ranks() {
    return settings.setup().shape().allRanks().toVector();
  }

  /// Whether the monitor last reported that rank `r` has the state `state` in its MDS map.
  boolean isPublished(Rank r, State state) {
    return status(Names.MONITOR).filter(it -> it.states().get(r).contains(state)).isPresent();
  }

  private Vector<Rank> serving(Dir d) {
    return ranks()
        .filter(r ->
            status(Names.of(r)).filter(it -> it.access().get(d).contains(Access.HERE)).isPresent());
  }

  /// Returns the rank that serves a directory, or [Rank#NONE] unless exactly one rank does.
  Rank owner(Dir d) {
    return serving(d).singleOption().getOrElse(Rank.NONE);
  }

  /// Waits until all processes are idle and have the same MDS map, and exactly one rank serves each
  /// directory.
  void awaitIdle() {
    long start = System.nanoTime();
    try {
      processes.await(
          "the cluster to become idle",
          () -> names.forAll(name -> hasReplySince(name, start)) && whyNotIdle().isEmpty());
    } catch (RunFailure e) {
      throw processes.ended().isEmpty()
          ? new RunFailure(e.getMessage() + whyNotIdle().map(why -> ": " + why).getOrElse(""))
          : e;
    }
    if (!settings.setup().isSmall() && idleWaits++ % AUDIT_INTERVAL == 0) {
      audit();
    }
  }

  private boolean hasReplySince(String name, long nanos) {
    var reply = replies.get(name);
    return reply != null && reply.askedNanos() - nanos > 0;
  }

  /// Makes each rank log a digest of its state, which the replay compares with the model.
  void audit() {
    ranks().forEach(r -> processes.ask(Names.of(r), new ControlCommand.Audit().operation()));
  }

  private Option<String> whyNotIdle() {
    int bulletin = Math.max(1, status(Names.MONITOR).map(ProcessStatus::seen).orElse(0));
    return names
        .find(name -> status(name).filter(it -> it.idle() && it.seen() == bulletin).isEmpty())
        .map(name -> name + " is busy or lacks the latest MDS map")
        .orElse(() ->
            ranks()
                .find(r -> !List.of("active", "stopped").contains(state(r)))
                .map(r -> Names.of(r) + " is in state " + state(r)))
        .orElse(() ->
            dirs.find(d -> serving(d).size() != 1)
                .map(d -> serving(d).size() + " ranks serve " + d));
  }

  private String state(Rank r) {
    return isPublished(r, State.FAILED)
        ? "failed"
        : status(Names.of(r))
            .map(it -> it.states().get(r).map(State::toString).getOrElse("standby"))
            .orElse("down");
  }

  /// Returns a snapshot of each rank, for the live view.
  List<ClusterSnapshot.Box> boxes() {
    return ranks()
        .map(r ->
            new ClusterSnapshot.Box(
                Names.of(r),
                state(r),
                dirsWithAccess(r, Access.HERE),
                dirsWithAccess(r, Access.WAIT)))
        .toJavaList();
  }

  private List<String> dirsWithAccess(Rank r, Access access) {
    return status(Names.of(r))
        .filter(_ -> List.of("active", "stopping").contains(state(r)))
        .map(it ->
            it.access().filterValues(access::equals).keysIterator().map(Dir::path).toJavaList())
        .orElse(List.of());
  }
}
