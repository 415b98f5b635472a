package tern.tla.child.actions;

import java.util.ArrayList;
import java.util.List;
import tern.tla.child.tree.Formulas;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.OpApplNode;
import tlc2.util.Context;

/// A branch of an action's formula, as far as it has been followed.
///
/// The *main* call is the one that describes the step best: the last call before the branch first
/// enters a conjunction or returns from an operator, unless it does so in a next-state relation.
/// All later calls are its helpers.
///
/// @param successor the index of the state that satisfies the branch
/// @param calls the actions that the branch has called
/// @param firstHelper the index in `calls` at which the helpers begin, or [#UNSETTLED]
/// @param choices the names that the branch has bound with `\E`
public record Branch(int successor, List<Call> calls, int firstHelper, List<Bound> choices) {
  /// The value of `firstHelper` while a later call may still become the main one.
  static final int UNSETTLED = -1;

  static final Branch START = new Branch(0, List.of(), UNSETTLED, List.of());

  /// A name that has its value in the context `binding`.
  ///
  /// @param owners the calls inside which the name is bound
  public record Bound(FormalParamNode name, Context binding, List<Call> owners) {}

  Branch leadingTo(int other) {
    return new Branch(other, calls, firstHelper, choices);
  }

  Branch calling(Call call) {
    List<Call> more = new ArrayList<>(calls);
    more.add(call);
    return new Branch(successor, more, firstHelper, choices);
  }

  /// Enters the body of a quantifier with one of its bindings.
  Branch choosing(OpApplNode exists, Context binding, List<Call> owners) {
    List<Bound> more = new ArrayList<>(choices);
    Formulas.boundNames(exists).forEach(name -> more.add(new Bound(name, binding, owners)));
    return new Branch(successor, calls, firstHelper, more);
  }

  /// Whether the call at `index` comes after the main one.
  boolean isHelper(int index) {
    return firstHelper != UNSETTLED && index >= firstHelper;
  }

  /// Makes the last call the main one, unless there is one already, or that call is a next-state
  /// relation.
  ///
  /// @param outer the name of the action in which the branch begins
  Branch settled(String outer) {
    if (firstHelper != UNSETTLED) {
      return this;
    }
    String last = outer;
    for (Call call : calls) {
      if (!call.isWrapped()) {
        last = call.name();
      }
    }
    boolean isInRelation = last.endsWith("Next");
    return isInRelation ? this : new Branch(successor, calls, calls.size(), choices);
  }
}
