package tern.tla.child.tree;

import static java.util.stream.Collectors.joining;

import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tla2sany.st.Location;
import tla2sany.st.TreeNode;
import tlc2.tool.ITool;
import tlc2.tool.ToolGlobals;
import tlc2.util.Context;
import tlc2.value.impl.LazyValue;

/// Queries on the formulas in TLC's semantic tree.
public final class Formulas {
  /// The built-in operators that combine actions. A `pair` is an arm of a `CASE`.
  public static final Set<Integer> CONNECTIVES =
      Set.of(
          ToolGlobals.OPCODE_cl,
          ToolGlobals.OPCODE_land,
          ToolGlobals.OPCODE_dl,
          ToolGlobals.OPCODE_lor,
          ToolGlobals.OPCODE_be,
          ToolGlobals.OPCODE_ite,
          ToolGlobals.OPCODE_case,
          ToolGlobals.OPCODE_pair);

  /// The other built-in operators inside which TLC evaluates an action.
  public static final Set<Integer> ENCLOSING =
      Set.of(
          ToolGlobals.OPCODE_implies,
          ToolGlobals.OPCODE_bf,
          ToolGlobals.OPCODE_aa,
          ToolGlobals.OPCODE_sa);

  private Formulas() {}

  /// Returns the bindings `bound`, extended by the substitutions of an `INSTANCE`.
  public static Context substituted(ITool tool, SubstInNode instance, Context bound) {
    Context inside = bound;
    for (Subst subst : instance.getSubsts()) {
      Object value = tool.getVal(subst.getExpr(), bound, /* cachable= */ false);
      inside = inside.cons(subst.getOp(), value);
    }
    return inside;
  }

  /// Returns the value or the operator's definition that a name denotes in the context `bound`.
  public static Object lookup(ITool tool, SymbolNode name, Context bound) {
    return tool.lookup(name, bound, /* cutoff= */ false);
  }

  /// Returns the bindings in the body of an operator: `bound`, and the arguments of `call`.
  public static Context inCall(ITool tool, OpDefNode operator, OpApplNode call, Context bound) {
    return tool.getOpContext(operator, call.getArgs(), bound, /* cachable= */ true);
  }

  /// Whether `call` binds a name to, or compares with, a value that differs between successors.
  public static boolean bindsPrimed(OpApplNode call) {
    return switch (SpecTree.opcode(call)) {
      case SpecTree.NOT_BUILT_IN -> Stream.of(call.getArgs()).anyMatch(Formulas::isAction);
      case ToolGlobals.OPCODE_be, ToolGlobals.OPCODE_bf ->
          Stream.of(call.getBdedQuantBounds()).anyMatch(Formulas::isAction);
      case ToolGlobals.OPCODE_eq -> isAction(call.getArgs()[1]);
      default -> false;
    };
  }

  /// Whether exactly one argument of `call` is an action operator, or a formula that calls one.
  public static boolean wrapsAction(OpApplNode call) {
    return countPassedActions(call) == 1;
  }

  /// Returns the number of arguments that are action operators, or formulas that call one.
  public static int countPassedActions(OpApplNode call) {
    int count = 0;
    if (SpecTree.opcode(call) == SpecTree.NOT_BUILT_IN) {
      for (SemanticNode argument : call.getArgs()) {
        count += callsAction(argument) ? 1 : 0;
      }
    }
    return count;
  }

  private static boolean callsAction(@Nullable SemanticNode node) {
    if (node == null || !isAction(node)) {
      return false;
    }
    return switch (node) {
      case OpArgNode _ -> true;
      case LetInNode let -> callsAction(let.getBody());
      case OpApplNode call when CONNECTIVES.contains(SpecTree.opcode(call)) ->
          Stream.of(call.getArgs()).anyMatch(Formulas::callsAction);
      case OpApplNode call ->
          SpecTree.opcode(call) == SpecTree.NOT_BUILT_IN
              && (isAction(call.getOperator()) || countPassedActions(call) > 0);
      default -> false;
    };
  }

  /// Whether a formula is just `TRUE` or `FALSE`.
  public static boolean isTruthValue(SemanticNode formula) {
    return formula instanceof OpApplNode call
        && Set.of("TRUE", "FALSE").contains(call.getOperator().getName().toString());
  }

  /// Returns the names that a quantifier binds, in the order of its text.
  public static Stream<FormalParamNode> boundNames(OpApplNode quantifier) {
    return Stream.of(quantifier.getBdedQuantSymbolLists()).flatMap(Stream::of);
  }

  /// Returns an expression as it is written, with a space between any two tokens.
  public static String text(SemanticNode expression) {
    return tokens(expression.getTreeNode()).map(TreeNode::getImage).collect(joining(" "));
  }

  /// Returns an expression as it is written, on one line and without comments. Brackets take the
  /// place of the layout of a bulleted list.
  public static String source(SemanticNode expression) {
    var tree = expression.getTreeNode();
    if (expression instanceof OpApplNode call
        && tokens(tree).anyMatch(it -> it.getImage().equals("INSTANCE"))
        && isName(call)) {
      return call.getOperator().getName().toString(); // an implicit substitution has no text
    }
    return source(tree);
  }

  private static String source(TreeNode tree) {
    if (isList(tree)) {
      var bullet = tree.heirs()[0].heirs()[0].getImage();
      return Stream.of(tree.heirs())
          .map(item -> "(" + source(item.heirs()[1]) + ")")
          .collect(joining(" " + bullet + " "));
    }
    var text = new StringBuilder();
    Location previous = null;
    for (TreeNode token : tokens(tree, Formulas::isList).toList()) {
      Location at = token.getLocation();
      boolean isApart =
          previous != null
              && (at.beginLine() > previous.endLine()
                  || at.beginColumn() > previous.endColumn() + 1);
      text.append(isApart ? " " : "")
          .append(isList(token) ? "(" + source(token) + ")" : token.getImage());
      previous = at;
    }
    return text.toString();
  }

  private static boolean isList(TreeNode node) {
    return node.getImage().equals("N_ConjList") || node.getImage().equals("N_DisjList");
  }

  private static Stream<TreeNode> tokens(TreeNode node) {
    return tokens(node, it -> false);
  }

  /// Returns the tokens of a syntax tree, among which each subtree that `isWhole` counts as one.
  private static Stream<TreeNode> tokens(TreeNode node, Predicate<TreeNode> isWhole) {
    if (isWhole.test(node)) {
      return Stream.of(node);
    }
    return node.heirs().length > 0
        ? Stream.of(node.heirs()).flatMap(it -> tokens(it, isWhole))
        : Stream.of(node).filter(it -> !it.getImage().startsWith("N_")); // an empty production
  }

  /// Whether a formula is an action, given the arguments for its parameters in `bound`.
  public static boolean isAction(SemanticNode node, Context bound) {
    if (isAction(node)) {
      return true;
    }
    return node instanceof LevelNode leveled
        && leveled.getLevelParams().stream()
            .map(bound::lookup)
            .anyMatch(it ->
                it instanceof LazyValue argument
                    ? isAction(argument.expr, argument.con)
                    : it instanceof OpDefNode operator && isAction(operator));
  }

  /// Whether a formula or an operator has primed variables, but is not temporal.
  public static boolean isAction(SemanticNode node) {
    return node instanceof LevelNode leveled && leveled.getLevel() == LevelConstants.ActionLevel;
  }

  /// Whether a node is a name without arguments.
  public static boolean isName(SemanticNode node) {
    return node instanceof OpApplNode call
        && SpecTree.opcode(call) == SpecTree.NOT_BUILT_IN
        && call.getArgs().length == 0;
  }
}
