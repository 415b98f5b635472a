package tern.checker.lab.cluster;

import java.util.Collections;

/// Checks whether a cluster serves its file system, and takes an operator's steps to restore it.
public record Health(LabCluster c) {
  /// Whether, within a number of ticks each, exactly `max_mds` ranks become active, and a new
  /// client finds as many files as the cluster began with and creates one in every directory.
  public boolean serves(int ticks) {
    if (!c.within(ticks, () -> hasCrash() || isActive()) || hasCrash()) {
      return false;
    }
    var probe = c.client("probe").begin("probe");
    return c.within(ticks, () -> hasCrash() || probe.isDone())
        && !hasCrash()
        && probe.error().isEmpty()
        && probe.value().asInt() >= c.fileCount()
        && isActive();
  }

  private boolean isActive() {
    var map = c.monitor().map();
    int ranks = map.path("max_mds").asInt();
    return map.path("in").size() == ranks
        && Collections.frequency(map.path("info").findValuesAsString("state"), "up:active")
            == ranks;
  }

  private boolean hasCrash() {
    return c.monitor().holders().values().stream().anyMatch(it -> !c.isRunning(it.name()));
  }

  /// Gives each rank without a running daemon to a new standby, as the monitor would.
  public void replaceDead() {
    var holders = c.monitor().holders();
    for (var rank : c.monitor().map().path("in")) {
      var holder = holders.get(rank.asInt());
      if (holder == null || !c.isRunning(holder.name())) {
        c.fail(rank.asInt());
        c.standby();
      }
    }
  }

  /// Waits for the end of any reconnect. Lets its timeout expire only when the cluster is idle, so
  /// that no client is evicted for being slow.
  public void finishReconnects() {
    c.within(LabCluster.WATCH, () -> hasCrash() || isActive());
    c.monitor().holders().values().stream()
        .filter(it -> it.state().equals("reconnect") && c.isRunning(it.name()))
        .forEach(it -> c.mds(it.name()).set("mds_reconnect_timeout", 1));
  }

  /// Returns a text that changes if a daemon of the second file system fails or restarts. Only a
  /// cluster that tries a remedy has that file system.
  public String otherFileSystem() {
    return c.monitor().other();
  }

  /// Returns the number of clients that the ranks' current daemons have evicted for not
  /// reconnecting.
  public long evictions() {
    return c.monitor().holders().values().stream()
        .mapToLong(it -> c.mds(it.name()).log("reconnect gives up on").size())
        .sum();
  }
}
