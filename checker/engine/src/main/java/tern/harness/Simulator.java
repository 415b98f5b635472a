package tern.harness;

import java.time.Clock;
import java.time.Duration;
import java.util.Random;
import java.util.function.Supplier;

/// The environment in which [Fuzz#simulate] runs real code: nodes with timers, a network, a clock
/// and a source of random numbers. Each walk has a new simulator. The fuzzer chooses which message
/// arrives next, which timer fires, and which fault occurs.
///
/// ```java
/// Servers(Simulator sim) {
///   SimulatedNetwork<Message> network = sim.orderedNetwork();
///   network.allow(Fault.LOSS, sim.budget("losses", 2));
///   var node = sim.node("a");
///   var server = new Server(sim.clock(), (to, message) -> network.send(node, to, message));
///   network.listen(node, server::handle);
///   ...
/// }
/// ```
///
/// The code must run on the calling thread, and take time and randomness only from the simulator.
///
/// Tern warns if a step creates a thread or blocks, if another thread calls the simulator, if
/// replays differ, if nobody reads the exception of a `Callable`, or if no operation of a checked
/// [History] completes. It refuses a message that changes in flight, and a clock or a node of an
/// earlier walk.
///
/// Calm phases get about an eighth of the steps, so some walks end without one.
public interface Simulator {
  /// A named limit on the number of times that some steps, such as faults, occur in one walk.
  /// Several kinds of step may share a budget.
  interface Budget {
    /// Returns the number of steps that the budget still allows.
    int left();
  }

  /// Adds a node. Diagrams show the nodes in the order in which they were added.
  SimulatedNode node(String name);

  /// Creates the network, which delivers the messages from one node to another in the order in
  /// which they were sent.
  <M> SimulatedNetwork<M> orderedNetwork();

  /// Creates the network, which delivers messages in any order.
  <M> SimulatedNetwork<M> unorderedNetwork();

  /// Creates a budget that allows `size` steps in each walk.
  Budget budget(String name, int size);

  /// Returns the clock that all nodes share. It starts at the beginning of the year 2000, and moves
  /// forward when a timer fires that is not yet due. In some walks the fuzzer also moves it between
  /// two steps, by a step such as `Wait(300 ms)`; see [#waits].
  Clock clock();

  /// Sets the longest time that one `Wait` step lets pass (default: a day). Walks may wait once the
  /// code has set a timer or asked for the clock. With zero, only timers move the clock.
  ///
  /// Correct code may take long to recover from a wait, for example if it adapts its timeouts. So
  /// if code that reads the clock has waited, the limits of the [calm phase][Fuzz#afterCalm] end it
  /// without a violation, unless this method has been called.
  void waits(Duration longest);

  /// Returns a new, independent source of random numbers. The fuzzer varies the numbers between
  /// walks, and a replay repeats them.
  Random random();

  /// Sets a short summary of the current state, for measuring coverage. It should name the
  /// protocol's phases and omit counters, and must be the same in every JVM. Without it, coverage
  /// is measured only by the kinds of step and message at each node.
  void outline(Supplier<String> summary);

  /// Whether the calm phase has begun; see [Fuzz#afterCalm].
  boolean isCalm();
}
