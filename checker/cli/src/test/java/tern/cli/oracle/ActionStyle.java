package tern.cli.oracle;

import java.util.ArrayList;
import java.util.List;
import tern.cli.oracle.Machine.Action;

/// The way in which an action is declared and called. Its input is `x`, and its result `r`.
enum ActionStyle {
  PLAIN,
  /// The action binds its input with an `\E` of its own.
  CHOOSING,
  /// A helper of the action binds the input, after a guard.
  CHOOSING_IN_HELPER,
  /// The arguments depend on the state.
  STATE_ARGUMENTS,
  /// The call is the argument of an action.
  WRAPPED,
  /// The call is the argument of an operator that has no primed variable of its own.
  GUARDED,
  /// The action itself is the argument of an operator, which supplies the input.
  PASSED,
  /// The action has an operator and an infinite set as arguments.
  OPERATOR_ARGUMENTS,
  /// The configuration replaces the action.
  REPLACED;

  /// The operators that the calls use.
  static final String OPERATORS =
      """
      Checked(A) == at >= 0 /\\ A /\\ at' >= 0
      Guarded(c, A) == c /\\ A
      Each(Op(_)) == \\E y \\in 1..2 : Op(y)
      Same(v) == v
      """;

  boolean suits(Action action) {
    return switch (this) {
      case CHOOSING, CHOOSING_IN_HELPER -> action.hasInput;
      case PASSED -> action.hasInput && !action.hasResult;
      case OPERATOR_ARGUMENTS -> !action.hasInput && !action.hasResult;
      default -> true;
    };
  }

  boolean chooses() {
    return this == CHOOSING || this == CHOOSING_IN_HELPER;
  }

  /// Whether the action has other parameters than its input and its result.
  boolean changesParameters() {
    return chooses() || this == OPERATOR_ARGUMENTS;
  }

  /// Whether `Next` must bind the input.
  boolean needsInput(Action action) {
    return action.hasInput && !chooses() && this != PASSED;
  }

  /// Returns the left side of the action's definition, such as `Get(x, r)`.
  String head(String name, Action action) {
    return this == OPERATOR_ARGUMENTS ? name + "(F(_), S)" : with(name, action, "");
  }

  /// Returns the call of the action, which has this name in the calling module.
  String call(String name, Action action) {
    return switch (this) {
      case STATE_ARGUMENTS -> with(name, action, " + 0 * at");
      case WRAPPED -> "Checked(" + head(name, action) + ")";
      case GUARDED -> "Guarded(at >= 0, " + head(name, action) + ")";
      case PASSED -> "Each(" + name + ")";
      case OPERATOR_ARGUMENTS -> name + "(Same, Nat)";
      default -> head(name, action);
    };
  }

  private String with(String name, Action action, String suffix) {
    var parameters = new ArrayList<String>();
    parameters.addAll(action.hasInput && !chooses() ? List.of("x" + suffix) : List.of());
    parameters.addAll(action.hasResult ? List.of("r" + suffix) : List.of());
    return parameters.isEmpty() ? name : name + "(" + String.join(", ", parameters) + ")";
  }

  /// Returns the text of the step that takes an edge, with its choice after its parameters.
  String step(Machine machine, Machine.Edge edge) {
    var action = edge.action();
    var values = new ArrayList<String>();
    values.addAll(this == OPERATOR_ARGUMENTS ? List.of("\"Same\"", "\"Nat\"") : List.of());
    values.addAll(action.hasResult ? List.of("" + machine.outcome(edge).result()) : List.of());
    if (action.hasInput) {
      values.add(chooses() ? values.size() : 0, "" + edge.input());
    }
    return values.isEmpty() ? action.name() : action + "(" + String.join(", ", values) + ")";
  }
}
