package tern.harness;

/// The ways in which [Fuzz] can choose its walks. They are those of `tern fuzz --scheduler`.
public enum Scheduling {
  /// Mixes the other kinds of walk, and continues some from a saved state that gave new coverage.
  /// For mutable code, whose states cannot be saved, it is [#REPLAY].
  GUIDED,
  /// Continues most walks from a state that gave new coverage, by repeating the steps that led
  /// there. In a [Simulator], it uses partitions and slow nodes.
  REPLAY,
  /// Chooses uniformly among the enabled steps.
  UNIFORM,
  /// Holds back the messages between two changing groups of nodes, for random periods.
  PARTITIONS,
  /// Holds back all steps of one changing node, for random periods.
  SLOW_NODES
}
