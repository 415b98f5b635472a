package tern.tla.child.actions;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.tla.child.tree.Formulas;
import tern.tla.child.tree.SpecTree;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.Action;
import tlc2.tool.EvalControl;
import tlc2.tool.EvalException;
import tlc2.tool.IContextEnumerator;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.util.Context;
import tlc2.value.IValue;
import util.Assert.TLCRuntimeException;

/// Splits the next-state relation into named actions. It splits at `\/`, at `\E` over constant
/// sets, and inside parameterless operators whose body is such a disjunction. Each remaining
/// operator call, with its arguments, is an action. A disjunct that quantifies over a
/// state-dependent set is not split: it takes the name of the enclosing operator, and has no
/// parameters. [InnerActions] finds the actions that such a disjunct calls, step by step.
///
/// TLC's own splitting continues into the bodies of these actions, so TLC names a step after the
/// innermost operator that is called. Both ways of splitting give the same successor states.
public final class ActionSplitter {
  public static final String NEXT = "Next";

  private final ITool tool;
  private final List<NamedAction> actions = new ArrayList<>();

  private ActionSplitter(ITool tool) {
    this.tool = tool;
  }

  static List<NamedAction> split(ITool tool) {
    ActionSplitter splitter = new ActionSplitter(tool);
    Action next = tool.getNextStateSpec();
    if (next != null) {
      Branch start = Branch.START.calling(Call.ofRelation(name(next.getOpDef())));
      Scope top = new Scope(next.con, next.con, next.getOpDef(), List.of(), start);
      boolean isNamed = next.getOpDef() != null && Formulas.isAction(next.getOpDef());
      splitter.split(next.pred, isNamed ? top.in(next.getOpDef()) : top);
    }
    return splitter.actions;
  }

  /// The variable bindings in effect at a position in the next-state relation.
  ///
  /// @param bound all bindings
  /// @param outside the bindings made outside the innermost `LET`, which are all that an operator's
  ///   body can see. They are kept separately because TLC searches bindings linearly, so a shorter
  ///   list is faster
  /// @param inside the enclosing operator, or null if there is none
  /// @param enclosing the names of the operators that have been split, apart from `Next`
  /// @param path the calls and choices so far
  private record Scope(
      Context bound,
      Context outside,
      @Nullable OpDefNode inside,
      List<String> enclosing,
      Branch path) {
    Scope let() {
      return new Scope(bound, bound, inside, enclosing, path);
    }

    Scope exists(OpApplNode exists, Context binding) {
      var chosen = path.choosing(exists, binding, path.calls());
      return new Scope(binding, outside, inside, enclosing, chosen);
    }

    Scope calling(OpDefNode operator, OpApplNode call) {
      var called = path.calling(Call.of(operator, call, bound));
      return new Scope(bound, outside, inside, enclosing, called);
    }

    Scope in(OpDefNode operator) {
      var names = Stream.concat(enclosing.stream(), Stream.of(name(operator)));
      var named = names.filter(it -> !it.equals(NEXT)).toList();
      return new Scope(bound, outside, operator, named, path);
    }
  }

  private void split(SemanticNode node, Scope scope) {
    switch (node) {
      case LetInNode let -> split(let.getBody(), scope.let());
      case LabelNode label -> split(label.getBody(), scope);
      case OpApplNode call -> splitCall(call, scope);
      default -> addUnsplit(node, scope);
    }
  }

  private void splitCall(OpApplNode call, Scope scope) {
    switch (SpecTree.opcode(call)) {
      case SpecTree.NOT_BUILT_IN -> splitOperator(call, scope);
      case ToolGlobals.OPCODE_be -> splitExists(call, scope);
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor -> {
        for (ExprOrOpArgNode disjunct : call.getArgs()) {
          split(disjunct, scope);
        }
      }
      default -> addUnsplit(call, scope);
    }
  }

  private void splitOperator(OpApplNode call, Scope scope) {
    if (!(Formulas.lookup(tool, call.getOperator(), scope.bound()) instanceof OpDefNode operator)) {
      addUnsplit(call, scope);
    } else if (splitsInside(operator)) {
      split(operator.getBody(), scope.calling(operator, call).in(operator));
    } else {
      addCall(call, scope.calling(operator, call), operator);
    }
  }

  private void splitExists(OpApplNode exists, Scope scope) {
    List<Context> bindings = new ArrayList<>();
    try {
      IContextEnumerator all =
          tool.contexts(exists, scope.bound(), TLCState.Empty, TLCState.Empty, EvalControl.Clear);
      for (Context next = all.nextElement(); next != null; next = all.nextElement()) {
        bindings.add(next);
      }
    } catch (TLCRuntimeException | EvalException ignored) {
      // The quantified set depends on the state, so this disjunct cannot be split.
      addUnsplit(exists, scope);
      return;
    }
    bindings.forEach(binding -> split(exists.getArgs()[0], scope.exists(exists, binding)));
  }

  /// Adds an operator call as an action. If all its arguments are constant values that a state
  /// could hold, they are evaluated here and become the action's parameters.
  private void addCall(OpApplNode call, Scope scope, OpDefNode operator) {
    String name = operator.getName().toString();
    FormalParamNode[] formals = operator.getParams();
    ExprOrOpArgNode[] arguments = call.getArgs();
    List<IValue> parameters = new ArrayList<>();
    Context bound = scope.outside();
    for (int i = 0; i < arguments.length; i++) {
      IValue value = constantValue(arguments[i], scope);
      if (value == null) {
        add(name, List.of(), new Action(call, scope.bound(), operator), scope);
        return;
      }
      parameters.add(value);
      bound = bound.cons(formals[i], value);
    }
    add(name, parameters, new Action(operator.getBody(), bound, operator), scope);
  }

  /// Returns the value of an argument; null for an operator, an infinite set or a state function.
  private @Nullable IValue constantValue(ExprOrOpArgNode argument, Scope scope) {
    if (argument.getLevel() != LevelConstants.ConstantLevel || argument instanceof OpArgNode) {
      return null;
    }
    try {
      // The level of a * b is constant even if b is a variable, and then this evaluation fails.
      IValue value = tool.eval(argument, scope.bound(), TLCState.Empty);
      value.deepNormalize();
      value.fingerPrint(0); // fails unless a state could hold the value
      return value;
    } catch (RuntimeException ignored) {
      return null;
    }
  }

  private void addUnsplit(SemanticNode node, Scope scope) {
    var action = new Action(node, scope.bound(), scope.inside());
    add(name(scope.inside()), /* parameters= */ List.of(), action, scope);
  }

  private void add(String name, List<IValue> parameters, Action action, Scope scope) {
    List<String> enclosing = scope.enclosing().stream().filter(it -> !it.equals(name)).toList();
    actions.add(new NamedAction(name, parameters, action, enclosing, scope.path()));
  }

  /// Returns the name of a disjunct that stands directly in this operator, or in none.
  public static String name(@Nullable OpDefNode operator) {
    return operator == null ? NEXT : operator.getName().toString();
  }

  /// Whether the body of an operator is split further, instead of being an action.
  public static boolean splitsInside(OpDefNode operator) {
    return operator.getArity() == 0
        && (isDisjunction(operator.getBody()) || isOnlyAction(operator));
  }

  /// Whether the operator is a next-state relation with a single disjunct, such as `Next == Tick`.
  private static boolean isOnlyAction(OpDefNode operator) {
    return operator.getName().toString().equals(NEXT)
        && operator.getBody() instanceof OpApplNode call
        && call.getOperator() instanceof OpDefNode
        && SpecTree.opcode(call) == SpecTree.NOT_BUILT_IN;
  }

  private static boolean isDisjunction(SemanticNode node) {
    return switch (node) {
      case LetInNode let -> isDisjunction(let.getBody());
      case LabelNode label -> isDisjunction(label.getBody());
      case OpApplNode call ->
          switch (SpecTree.opcode(call)) {
            case ToolGlobals.OPCODE_be, ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor -> true;
            default -> false;
          };
      default -> false;
    };
  }
}
