package tern.harness;

import java.time.Duration;

/// A step of a [Simulator], as [Schedule#events] returns it. Nodes are given by their names.
public sealed interface SimulatedStep {
  /// A message arrives at `node`. If that node is down, the message is discarded.
  record Deliver(String from, String node, Object message) implements SimulatedStep {}

  /// A fault strikes a message on its way to `node`.
  record NetworkFault(Fault fault, String from, String node, Object message)
      implements SimulatedStep {}

  /// The earliest timer of a node fires, or the next task of a busy node's executor runs.
  record Timeout(String node, String timer) implements SimulatedStep {}

  /// A node crashes.
  record Crash(String node) implements SimulatedStep {}

  /// A node starts again after a crash.
  record Restart(String node) implements SimulatedStep {}

  /// A node takes a step that was declared with [SimulatedNode#step].
  record Local(String node, Object event) implements SimulatedStep {}

  /// The simulation begins with another seed than 0 for [Simulator#random].
  record Seed(int seed) implements SimulatedStep {}

  /// Time passes, while no message arrives and no timer fires; see [Simulator#clock].
  record Wait(Duration time) implements SimulatedStep {}

  /// The whole calm phase runs; see [Fuzz#afterCalm].
  record Calm() implements SimulatedStep {}
}
