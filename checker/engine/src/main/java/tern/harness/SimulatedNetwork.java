package tern.harness;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import tern.harness.Simulator.Budget;

/// The network of a [Simulator]. It may delay any message for any time, and has no other fault
/// unless that is [allowed][#allow]. Messages are not copied, so nobody may change one that is in
/// flight, as a duplicate still is. In a sample of the walks, Tern looks for such changes, and
/// refuses them. It reads only the first 500 fields and elements of a message, and does not look
/// inside a part that has no `equals`, such as a callback.
///
/// @param <M> a message
public interface SimulatedNetwork<M> {
  /// Allows a fault for as long as a budget lasts. [Fault#REORDER] moves the first message of a
  /// channel behind the others, and adds nothing to an unordered network.
  SimulatedNetwork<M> allow(Fault fault, Budget budget);

  /// Sets the function that gives a message's kind, for the names of steps and for coverage
  /// (default: the name of its class or enum constant, or the first word of a string).
  SimulatedNetwork<M> kinds(Function<? super M, String> kinds);

  /// Sets the function that gives a message's text in diagrams (default: a record's components, or
  /// else `toString`).
  SimulatedNetwork<M> texts(Function<? super M, String> texts);

  /// Sets the handler that receives a node's messages, each with its sender. Only a step, such as a
  /// restart, may replace it.
  void listen(SimulatedNode node, BiConsumer<SimulatedNode, ? super M> handler);

  /// Sends a message. A node may send to itself. A node that is down sends nothing.
  void send(SimulatedNode from, SimulatedNode to, M message);

  /// Returns the messages in flight, by sender and receiver.
  List<M> inFlight();
}
