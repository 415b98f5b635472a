package tern.checker.engine;

import java.util.List;
import java.util.Optional;

/// A protocol as nodes that communicate only over channels ([Link]s). Optional moves, such as
/// faults, draw on a shared budget.
///
/// Every method must be pure, and may be called by several threads concurrently. Node values,
/// messages, notes and events must be immutable and implement `equals` and `hashCode` by value. A
/// search or walk throws an [InvalidProtocolException] if one of them is changed in place, or if a
/// move refers to a budget, channel or node that does not exist.
///
/// @param <S> the global state, on which properties are evaluated
/// @param <N> the value (local state) of a node
/// @param <M> a message
/// @param <E> an event: an action with its parameters
public interface NodeSystem<S, N, M, E> {

  /// Returns the initial value of each node. A node is identified by its index in this list.
  List<N> nodes();

  /// Returns all initial states, each as a list of node values. Override this if there are several.
  default List<List<N>> starts() {
    return List.of(nodes());
  }

  /// Returns the messages that the channels hold in an initial state, in the order of sending.
  ///
  /// @param start the state's index in [#starts]. Initial states may differ only in these messages.
  default List<Effect.Send<M>> inFlightAtStart(int start) {
    return List.of();
  }

  /// Returns the channels. A channel is identified by its index in this list, and a node's incoming
  /// channels are explored in this order.
  List<Link> links();

  /// Returns the initial budget: the counters that limit how often optional moves, such as faults,
  /// occur. There is one counter for each kind of such move, and all nodes share them. [Move#cost]
  /// is an index into this list, which may have up to 63 counters.
  List<Integer> purse();

  /// Returns the moves that a node can take without receiving a message. Their order may differ
  /// between JVMs, but not between two calls. Include moves regardless of the budget: the engine
  /// disables those whose counter is exhausted.
  List<Move<N, M, E>> moves(int node, N value);

  /// Returns the moves by which a channel's receiver can handle a message. Each move removes the
  /// message from the channel, unless that is a [Link.Kind#SET]. If the list is empty, the message
  /// stays in the channel.
  ///
  /// @param place the message's position in the channel, counted from 1 at the head. It exceeds 1
  ///   only if the channel lets its receiver [skip][Link#skips] messages; the messages ahead of
  ///   this one are then discarded.
  List<Move<N, M, E>> receive(int link, N value, M message, int place);

  /// Applies a notification to a node, and returns the node's new value. The notification comes
  /// from an [Effect.Tell] in another node's move. A system that uses that effect must override
  /// this method.
  default N told(int node, N value, Object note) {
    throw new InvalidProtocolException(
        "a move has an Effect.Tell with the note " + note, "override told() to apply it");
  }

  /// Returns the name of the node's fatal failure, if any. A failure halts the whole system: the
  /// state has no further steps.
  default Optional<String> failure(N value) {
    return Optional.empty();
  }

  /// Whether the node has no work in progress. A state is quiescent if all nodes are quiet and no
  /// message is in flight.
  default boolean isQuiet(N value) {
    return true;
  }

  /// Whether a channel's receiver has stopped reading the channel. `value` is the receiver's local
  /// state. Messages in an ignored channel do not count as in flight.
  default boolean ignores(int link, N value) {
    return false;
  }

  /// Whether a node's local state, `value`, says that any node of the system is permanently down.
  default boolean isDown(N value) {
    return false;
  }

  /// Whether a node is idle, or all of its unfinished work is waiting for a node that is
  /// permanently down.
  default boolean isSettled(N value) {
    return isQuiet(value);
  }

  /// Whether the node has unfinished work that is allowed to wait forever, even if it blocks the
  /// other nodes. A state with such a node is not reported as stuck.
  default boolean isHeldUp(N value) {
    return false;
  }

  /// Returns the node's name in diagrams.
  default String name(int node) {
    return "n" + node;
  }

  /// Whether diagrams omit a node that neither moves nor sends, such as a recorder of a history. An
  /// [Effect.Tell] to such a node is shown as the text of its note.
  default boolean isHiddenInDiagrams(int node) {
    return false;
  }

  /// Returns the name in diagrams of a counter of the [#purse], or an empty string to omit it.
  default String budgetName(int budget) {
    return "";
  }

  /// Returns the name of an event's action, without its parameters.
  String action(E event);

  /// Builds the global state from the node values, the messages in each channel and the remaining
  /// budget. An inbox lists its messages by sender. The messages of a bag or set are sorted by
  /// their content, in the same way in every JVM.
  ///
  /// If this method keeps the three lists without reading or copying them, a property is evaluated
  /// only once for each combination of the nodes and channels that it reads.
  S state(List<N> nodes, List<List<M>> links, List<Integer> purse);
}
