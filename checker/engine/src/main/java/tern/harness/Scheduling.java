package tern.harness;

/// The ways in which [Fuzz] can choose its walks. They are those of `tern fuzz --scheduler`.
public enum Scheduling {
  /// Continues most walks from a state that gave new coverage. In a [Simulator], it also uses
  /// partitions and slow nodes.
  GUIDED,
  /// Works like [#GUIDED], but always returns to a state by repeating the steps that led there.
  REPLAY,
  /// Chooses uniformly among the enabled steps.
  UNIFORM,
  /// Holds back the messages between two changing groups of nodes, for random periods.
  PARTITIONS,
  /// Holds back all steps of one changing node, for random periods.
  SLOW_NODES
}
