package tern.checker.bind;

import java.util.Optional;
import java.util.function.Predicate;
import tern.checker.engine.Limits;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.tla.trace.Replay;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceHead;
import tools.jackson.databind.node.ObjectNode;

/// A protocol as the commands see it: one of Ceph's models, or a user's class.
///
/// @param <S> a state
/// @param <N> the state of one node
/// @param <E> an event
public interface Binding<S, N, E> {
  /// Returns the name of the model or class.
  String name();

  /// Returns the variant of the protocol, such as `seed+MatchCancel`; empty if it has no variants.
  String protocol();

  /// Returns the noun by which messages refer to the Java code, such as `kernel`.
  String implementation();

  /// Returns the header of a trace of this protocol.
  TraceHead head();

  NodeSystem<S, N, ?, E> system();

  /// Returns the limits of a search for which the user gives none.
  Limits limits();

  /// Parses a predicate on states; throws a [tern.tla.UserError] if it is malformed.
  Predicate<S> situation(String text);

  /// Replays a trace up to the first step that the protocol does not allow.
  Replay.Outcome replay(Trace trace);

  /// Explains the replayed steps of a trace.
  TraceView view(Trace trace, Replay.Outcome outcome);

  /// Explains a path, with `headline` as its conclusion.
  TraceView view(Path<S, E> path, String headline);

  /// Explains a trace that [#replay] rejects from the states recorded in it, if that is possible.
  default Optional<TraceView> viewRejected(Trace trace, String problem) {
    return Optional.empty();
  }

  /// Returns the name with the variant, such as `cancel (seed)`.
  default String title() {
    return protocol().isEmpty() ? name() : name() + " (" + protocol() + ")";
  }

  /// Adds the name and the variant to a JSON object, and returns that object.
  default ObjectNode identify(ObjectNode json) {
    json.put("model", name());
    return protocol().isEmpty() ? json : json.put("protocol", protocol());
  }
}
