package tern.tla.child;

import tern.tla.child.actions.LoadedSpec;
import tern.tla.child.tree.FaultException;
import tern.tla.child.tree.Formulas;
import tern.tla.wire.Fault.Kind;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.OpDefNode;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.util.Context;
import tlc2.value.IValue;
import tlc2.value.impl.BoolValue;

/// A state predicate of the spec.
///
/// @param definition the predicate's expression, or its value if that is constant
record StatePredicate(String name, Object definition) {
  /// Returns the predicate with this name, or what the configuration substitutes for it.
  static StatePredicate named(LoadedSpec spec, String name) {
    OpDefNode operator = spec.operator(name);
    return new StatePredicate(
        name,
        switch (Formulas.lookup(spec.tool(), operator, Context.Empty)) {
          case OpDefNode substitute -> substitute.getBody();
          case IValue value -> value;
          default -> operator.getBody();
        });
  }

  boolean holds(ITool tool, TLCState state) {
    Object value =
        definition instanceof ExprNode body ? tool.eval(body, Context.Empty, state) : definition;
    if (value instanceof BoolValue truth) {
      return truth.getVal();
    }
    throw new FaultException(Kind.EVALUATION, name + " is neither TRUE nor FALSE");
  }
}
