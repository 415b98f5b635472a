package tern.tla.child.actions;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import tern.tla.child.tree.Formulas;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tlc2.util.Context;

/// A call of an action, whose arguments are yet to be evaluated in `bound`.
///
/// @param name the operator that TLC evaluates
/// @param writtenName the operator in the spec's text, which the configuration may have replaced
/// @param wraps whether an argument calls an action, as in `Counted(Add(k))`
/// @param isWrapped whether the call is made through such an argument
record Call(
    String name,
    String writtenName,
    List<ExprOrOpArgNode> arguments,
    Context bound,
    boolean wraps,
    boolean isWrapped) {

  static Call of(OpDefNode operator, OpApplNode call, Context bound) {
    return new Call(
        operator.getName().toString(),
        writtenName(operator, call),
        Arrays.asList(call.getArgs()),
        bound,
        Formulas.wrapsAction(call),
        /* isWrapped= */ false);
  }

  Call wrapped() {
    return new Call(name, writtenName, arguments, bound, wraps, /* isWrapped= */ true);
  }

  /// Returns the call of the next-state relation, which no formula contains.
  static Call ofRelation(String name) {
    return new Call(
        name, name, List.of(), Context.Empty, /* wraps= */ false, /* isWrapped= */ false);
  }

  /// Returns the name under which `call` refers to `operator`, unless that is a parameter.
  static String writtenName(OpDefNode operator, OpApplNode call) {
    var written = call.getOperator() instanceof FormalParamNode ? operator : call.getOperator();
    return written.getName().toString();
  }

  /// Whether the configuration has replaced the operator of this call.
  boolean isReplaced() {
    return !writtenName.equals(name);
  }

  /// Returns every name by which a user may refer to this call.
  Stream<String> names() {
    return Stream.of(name, writtenName).flatMap(it -> spellings(it).stream()).distinct();
  }

  /// Returns an action's name, and for `I!Send` of an instance also `Send`, which Java allows.
  static List<String> spellings(String name) {
    int last = name.lastIndexOf('!');
    return last < 0 ? List.of(name) : List.of(name, name.substring(last + 1));
  }
}
