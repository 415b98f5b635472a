package tern.lab.cluster;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import tern.lab.relay.Relay;

/// Detects a moment at which the cluster has no work left: since the last message, each process has
/// been seen with all threads asleep, and no input waits in a socket or in the relay, except behind
/// a hold. A process that is merely slow is never idle, because it has a thread that is ready to
/// run.
final class IdleProbe implements BooleanSupplier {
  private static final long NO_SAMPLE = -1;

  private final ProcFiles proc;
  private final Relay relay;
  private final Supplier<Collection<Long>> pids;
  private final Set<Long> seenAsleep = new HashSet<>();

  /// The relay's activity at the last sample; none at first.
  private long activity = NO_SAMPLE;

  IdleProbe(ProcFiles proc, Relay relay, Supplier<Collection<Long>> pids) {
    this.proc = proc;
    this.relay = relay;
    this.pids = pids;
  }

  /// Takes one sample, and returns whether the samples so far show that the cluster is idle.
  @Override
  public boolean getAsBoolean() {
    long now = relay.activity();
    if (now != activity || !isDelivered()) {
      activity = now;
      seenAsleep.clear();
      return false;
    }
    var all = pids.get();
    for (long pid : all) {
      if (!seenAsleep.contains(pid) && proc.isAsleep(pid)) {
        seenAsleep.add(pid);
      }
    }
    return seenAsleep.containsAll(all) && isDelivered() && relay.activity() == activity;
  }

  private boolean isDelivered() {
    return relay.isDrained() && proc.sockets().stream().noneMatch(ProcFiles.Socket::hasInput);
  }
}
