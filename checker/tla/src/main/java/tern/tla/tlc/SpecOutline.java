package tern.tla.tlc;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import tern.checker.value.ByteReader;
import tern.engine.Internal;
import tern.tla.wire.Fault;

/// A summary of what a spec defines, as TLC has read it.
///
/// @param operators the operators of the root module by name, including those that it extends or
///   instantiates
/// @param actions the names of the actions into which the next-state relation splits, and of those
///   that they call
/// @param fairness whether the specification has a fairness condition or another temporal conjunct
public record SpecOutline(Map<String, Operator> operators, Set<String> actions, boolean fairness) {
  /// The outline of a spec that TLC has not read.
  @Internal
  public static final SpecOutline EMPTY =
      new SpecOutline(Map.of(), Set.of(), /* fairness= */ false);

  /// The definition of an operator.
  ///
  /// @param level 0 for a constant, 1 for a state function, 2 for an action, and 3 for a temporal
  ///   formula
  public record Operator(int arity, int level, Fault.Spot spot) {}

  public SpecOutline {
    operators = Map.copyOf(operators);
    actions = Set.copyOf(actions);
  }

  static SpecOutline read(ByteReader in) {
    var operators = new HashMap<String, Operator>();
    for (int i = in.readCount(); i > 0; i--) {
      operators.put(
          in.readString(), new Operator(in.readCount(), in.readCount(), Fault.Spot.read(in)));
    }
    var actions = Set.copyOf(in.readList(in::readString));
    return new SpecOutline(operators, actions, in.readBoolean());
  }
}
