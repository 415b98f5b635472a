package tern.lab.cluster;

import java.util.Collections;

/// Checks whether a cluster serves its file system, and takes an operator's steps to restore it.
public record Health(LabCluster ceph) {
  /// Whether, within a number of ticks each, exactly `max_mds` ranks become active, and a new
  /// client finds as many files as the cluster began with and creates one in every directory.
  public boolean serves(int ticks) {
    if (!ceph.within(ticks, () -> hasCrash() || isActive()) || hasCrash()) {
      return false;
    }
    var probe = ceph.client("probe").begin("probe");
    return ceph.within(ticks, () -> hasCrash() || probe.isDone())
        && !hasCrash()
        && probe.error().isEmpty()
        && probe.value().asInt() >= ceph.fileCount()
        && isActive();
  }

  private boolean isActive() {
    var map = ceph.monitor().map();
    int ranks = map.path("max_mds").asInt();
    return map.path("in").size() == ranks
        && Collections.frequency(map.path("info").findValuesAsString("state"), "up:active")
            == ranks;
  }

  private boolean hasCrash() {
    return ceph.monitor().holders().values().stream().anyMatch(it -> !ceph.isRunning(it.name()));
  }

  /// Gives each rank without a running daemon to a new standby, as the monitor would.
  public void replaceDead() {
    var holders = ceph.monitor().holders();
    for (var rank : ceph.monitor().map().path("in")) {
      var holder = holders.get(rank.asInt());
      if (holder == null || !ceph.isRunning(holder.name())) {
        ceph.fail(rank.asInt());
        ceph.standby();
      }
    }
  }

  /// Waits for the end of any reconnect. Lets its timeout expire only when the cluster is idle, so
  /// that no client is evicted for being slow.
  public void finishReconnects() {
    ceph.within(LabCluster.WATCH, () -> hasCrash() || isActive());
    ceph.monitor().holders().values().stream()
        .filter(it -> it.state().equals("reconnect") && ceph.isRunning(it.name()))
        .forEach(it -> ceph.mds(it.name()).set("mds_reconnect_timeout", 1));
  }

  /// Returns a text that changes if a daemon of the second file system fails or restarts. Only a
  /// cluster that tries a remedy has that file system.
  public String otherFileSystem() {
    return ceph.monitor().otherFileSystem();
  }

  /// Returns the number of clients that have been evicted for not reconnecting, even by a rank that
  /// has since stopped.
  public long evictions() {
    return ceph.daemons().mapToLong(it -> it.log("reconnect gives up on").size()).sum();
  }
}
