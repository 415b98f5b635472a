package tern.checker.engine;

import java.util.Locale;

/// The strategy by which the fuzzer chooses its random walks.
public enum Strategy {
  /// The strategy that shares its work among several kinds of walk, which `WalkKinds` lists. If a
  /// step causes a fatal failure, the fuzzer undoes it and tries another.
  GUIDED,
  /// The strategy that starts a walk by replaying the steps to a state that gave new coverage. It
  /// therefore need not copy states. Outside a simulator, it schedules steps by random priorities,
  /// and half of its replays lose one step and gain another.
  REPLAY,
  /// Chooses uniformly among the enabled steps, and starts every walk in the initial state.
  UNIFORM,
  /// Holds back the messages between two changing groups of nodes, for random periods. Every walk
  /// starts in the initial state.
  PARTITIONS,
  /// Holds back all steps of one changing node, for random periods. Every walk starts in the
  /// initial state.
  SLOW_NODES;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
