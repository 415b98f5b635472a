package tern.tla.child.explain;

import static tlc2.tool.ToolGlobals.OPCODE_eq;
import static tlc2.tool.ToolGlobals.OPCODE_fa;
import static tlc2.tool.ToolGlobals.OPCODE_in;
import static tlc2.tool.ToolGlobals.OPCODE_noteq;
import static tlc2.tool.ToolGlobals.OPCODE_notin;
import static tlc2.tool.ToolGlobals.OPCODE_rs;
import static tlc2.tool.ToolGlobals.OPCODE_subseteq;
import static tlc2.tool.ToolGlobals.OPCODE_tup;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tern.tla.child.tree.Formulas;
import tern.tla.child.tree.SpecTree;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.NumeralNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StringNode;
import tla2sany.semantic.SymbolNode;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.MethodValue;
import tlc2.value.impl.Value;

/// Finds the free names of an expression that TLC has evaluated, and the values that it reads. It
/// evaluates no definition or argument that the expression does not, and applies no lazy function.
public final class PartValues {
  /// The built-in relations, which evaluate both operands.
  private static final Set<Integer> RELATIONS =
      Set.of(OPCODE_eq, OPCODE_noteq, OPCODE_in, OPCODE_notin, OPCODE_subseteq);

  /// The standard operators that may compute an index even behind a guard, since they are cheap.
  private static final Set<String> ARITHMETIC = Set.of("+", "-", "*", "%", "\\div", "Len");

  private final SemanticNode root;
  private final PartScope scope;
  private final Map<SymbolNode, Optional<Value>> valuesOfNames = new HashMap<>();

  /// The first use of each free name, including those in the free `LET` definitions.
  private final Map<SymbolNode, OpApplNode> free = new LinkedHashMap<>();

  PartValues(SemanticNode root, PartScope scope) {
    this.root = root;
    this.scope = scope;
    findFree(root, root, List.of());
  }

  private void findFree(SemanticNode node, SemanticNode whole, List<SymbolNode> parameters) {
    if (node instanceof OpApplNode call && SpecTree.opcode(call) == SpecTree.NOT_BUILT_IN) {
      var name = call.getOperator();
      boolean isBound =
          whole.getLocation().includes(name.getLocation()) || parameters.contains(name);
      if (!isBound
          && free.putIfAbsent(name, call) == null
          && name instanceof OpDefNode local
          && scope.origins().containsKey(local)) {
        findFree(local.getBody(), local.getBody(), List.of(local.getParams()));
      }
    }
    children(node).forEach(it -> findFree(it, whole, parameters));
  }

  private static Stream<SemanticNode> children(SemanticNode node) {
    return switch (node) {
      case LetInNode let ->
          Stream.concat(
              PartScope.definitions(let).map(OpDefNode::getBody), Stream.of(let.getBody()));
      case OpArgNode argument ->
          argument.getOp() instanceof OpDefNode it && argument.getName().toString().equals("LAMBDA")
              ? Stream.of(it.getBody())
              : Stream.of();
      default -> Stream.ofNullable(node.getChildren()).flatMap(Stream::of).filter(Objects::nonNull);
    };
  }

  /// Adds the free bound names and parameters to a line, in the order of their declarations.
  void addNames(PartLine line) {
    var names = new ArrayList<>(free.keySet());
    names.sort((a, b) -> a.getLocation().compareTo(b.getLocation()));
    for (var name : names) {
      var use = Objects.requireNonNull(free.get(name));
      line.declare(name.getName().toString(), referent(use, scope));
      var set = scope.origins().get(name);
      if (name instanceof FormalParamNode && name.getArity() == 0) {
        valueOfName(use).ifPresent(it -> line.addName(use, it, set));
        if (set != null) {
          new PartValues(set, scope).addNames(line);
        }
      }
    }
  }

  /// Returns the value, variable or definition for which a name stands, however it was passed.
  private static Object referent(OpApplNode use, PartScope scope) {
    var meaning = scope.meaning(use);
    return meaning instanceof LazyValue argument && Formulas.isName(argument.expr)
        ? referent((OpApplNode) argument.expr, scope.with(argument.con))
        : meaning;
  }

  /// Adds the operands of a relation to a line, and then each value that the expression reads.
  void addValues(PartLine line) {
    if (root instanceof OpApplNode call
        && (RELATIONS.contains(SpecTree.opcode(call)) || isStandard(call))) {
      for (var operand : call.getArgs()) {
        if (operand instanceof ExprNode) {
          value(operand)
              .filter(it -> !(it instanceof BoolValue))
              .ifPresent(it -> line.addValue(Formulas.source(operand), it));
        }
      }
    }
    addReads(root, line);
  }

  /// Adds each longest expression such as `log[n].term` that has a value here. One that uses a name
  /// which is bound inside the expression has none, so `log` takes its place.
  private void addReads(SemanticNode node, PartLine line) {
    var value =
        Formulas.isName(node) || isSelection(node) ? safeValue(node) : Optional.<Value>empty();
    if (value.isPresent()) {
      line.addValue(Formulas.source(node), value.get());
      indices(node).forEach(it -> addReads(it, line));
    } else {
      children(node).forEach(it -> addReads(it, line));
    }
  }

  private static Stream<SemanticNode> indices(SemanticNode node) {
    return node instanceof OpApplNode call && isSelection(call)
        ? Stream.concat(indices(call.getArgs()[0]), Stream.of(call.getArgs()[1]))
        : Stream.of();
  }

  /// Returns the value of an expression that may stand behind a false guard, if it only selects
  /// from listed values.
  private Optional<Value> safeValue(SemanticNode node) {
    if (Formulas.isName(node)) {
      return valueOfName((OpApplNode) node);
    }
    boolean isCheap =
        node instanceof NumeralNode
            || node instanceof StringNode
            || isSelection(node)
            || (node instanceof OpApplNode call
                && (SpecTree.opcode(call) == OPCODE_tup
                    || (isStandard(call) && ARITHMETIC.contains(nameOf(call)))));
    return isCheap && children(node).allMatch(it -> safeValue(it).isPresent())
        ? value(node)
        : Optional.empty();
  }

  private Optional<Value> valueOfName(OpApplNode use) {
    return valuesOfNames.computeIfAbsent(
        use.getOperator(),
        name -> {
          var referent = free.containsKey(name) ? referent(use, scope) : null;
          boolean isComputed = referent instanceof LazyValue || referent instanceof OpDefNode;
          return referent == null || (isComputed && !scope.evaluates(root, name))
              ? Optional.empty()
              : unlessFailing(() -> scope.lazyValue(use)).filter(PartScope::isListed);
        });
  }

  private Optional<Value> value(SemanticNode expression) {
    return unlessFailing(() -> scope.value(expression));
  }

  private static Optional<Value> unlessFailing(Supplier<Value> evaluation) {
    try {
      return Optional.of(evaluation.get());
    } catch (RuntimeException ignored) {
      return Optional.empty(); // such as an index outside the domain, behind a guard
    }
  }

  /// Whether a call is of an operator that TLC defines in Java, and so evaluates all its operands.
  private boolean isStandard(OpApplNode call) {
    return SpecTree.opcode(call) == SpecTree.NOT_BUILT_IN
        && scope.meaning(call) instanceof MethodValue;
  }

  private static String nameOf(OpApplNode call) {
    return call.getOperator().getName().toString();
  }

  static boolean isSelection(SemanticNode node) {
    return node instanceof OpApplNode call
        && (SpecTree.opcode(call) == OPCODE_fa || SpecTree.opcode(call) == OPCODE_rs);
  }
}
