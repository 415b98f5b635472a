package tern.checker.tlc.child;

import static tern.checker.tlc.child.SpecTree.opcode;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.ToolGlobals;
import tlc2.value.impl.FcnRcdValue;

/// An estimate of which expressions of a spec may have the value of another. It follows
/// definitions, parameters, `IF` and `CASE`. It does not tell the calls of an operator apart, and
/// does not follow a value into a record, a tuple, a set or a bound variable.
final class ValueFlow {
  private final SpecTree tree;

  /// The expressions that may pass on the value of each expression.
  private final IdentityHashMap<SemanticNode, List<SemanticNode>> users = new IdentityHashMap<>();

  /// The variables to which each expression is assigned, and the occurrences of each variable.
  private final IdentityHashMap<SemanticNode, List<SemanticNode>> stored = new IdentityHashMap<>();

  /// The expressions `[f EXCEPT ...]` for each `f`.
  private final IdentityHashMap<SemanticNode, List<SemanticNode>> updates = new IdentityHashMap<>();

  ValueFlow(SpecTree tree) {
    this.tree = tree;
    tree.nodes().forEach(node -> sources(node).forEach(source -> add(users, source, node)));
    tree.calls().forEach(this::note);
  }

  private List<SemanticNode> sources(SemanticNode node) {
    return switch (node) {
      case LetInNode let -> List.of(let.getBody());
      case LabelNode label -> List.of(label.getBody());
      case SubstInNode instance -> List.of(instance.getBody());
      case OpApplNode call ->
          switch (opcode(call)) {
            // TLC evaluates a constant function once, in full.
            case SpecTree.NOT_BUILT_IN ->
                tree.lookup(call.getOperator()) instanceof FcnRcdValue
                    ? List.of()
                    : tree.meanings(call.getOperator());
            case ToolGlobals.OPCODE_ite -> List.of(call.getArgs()[1], call.getArgs()[2]);
            case ToolGlobals.OPCODE_case ->
                Stream.of(call.getArgs())
                    .<SemanticNode>map(arm -> ((OpApplNode) arm).getArgs()[1])
                    .toList();
            case ToolGlobals.OPCODE_prime -> List.of(call.getArgs()[0]);
            default -> List.of();
          };
      default -> List.of();
    };
  }

  private void note(OpApplNode call) {
    var arguments = call.getArgs();
    if (isVariable(call)) {
      add(stored, call.getOperator(), call);
    } else if (opcode(call) == ToolGlobals.OPCODE_exc) {
      add(updates, arguments[0], call);
    } else if (opcode(call) == ToolGlobals.OPCODE_eq && arguments[0] instanceof OpApplNode left) {
      var target = opcode(left) == ToolGlobals.OPCODE_prime ? left.getArgs()[0] : left;
      if (target instanceof OpApplNode name && isVariable(name)) {
        add(stored, arguments[1], name.getOperator());
      }
    }
  }

  /// Whether an expression is a variable, for which no `INSTANCE` substitutes a formula.
  private boolean isVariable(SemanticNode node) {
    return node instanceof OpApplNode call
        && isDeclared(call)
        && tree.meanings(call.getOperator()).stream()
            .allMatch(it -> it instanceof OpApplNode other && isDeclared(other));
  }

  /// Whether an expression is the name of a variable.
  static boolean isDeclared(OpApplNode call) {
    return call.getOperator().getKind() == ASTConstants.VariableDeclKind;
  }

  private static void add(
      IdentityHashMap<SemanticNode, List<SemanticNode>> edges, SemanticNode from, SemanticNode to) {
    edges.computeIfAbsent(from, unused -> new ArrayList<>()).add(to);
  }

  /// Returns the expressions that may have the value of one of `origins`.
  Set<SemanticNode> from(Stream<OpApplNode> origins) {
    return reach(origins, new IdentityHashMap<>());
  }

  /// Like [#from], but also follows a value through the variables to which it is assigned.
  Set<SemanticNode> storedFrom(Stream<OpApplNode> origins) {
    return reach(origins, stored);
  }

  /// Returns the expressions that may be a function that TLC evaluates lazily, and that has an
  /// `EXCEPT` update.
  ///
  /// A function is lazy if it is recursive, if TLC does not enumerate its domain in advance, or if
  /// it is constructed while TLC evaluates the `f` of some `f[x]`. A function in an earlier state
  /// has been evaluated in full, so an update of a variable does not count.
  Set<SemanticNode> lazyUpdates() {
    var applied =
        tree.below(
            tree.callsOf(ToolGlobals.OPCODE_fa, ToolGlobals.OPCODE_rfs)
                .map(call -> call.getArgs()[0])
                .toList());
    var symbolic =
        from(
            tree.callsOf(
                ToolGlobals.OPCODE_subset,
                ToolGlobals.OPCODE_cp,
                ToolGlobals.OPCODE_sof,
                ToolGlobals.OPCODE_sor));
    var constructed =
        tree.callsOf(ToolGlobals.OPCODE_fc, ToolGlobals.OPCODE_nrfs)
            .filter(call ->
                applied.contains(call)
                    || Stream.of(call.getBdedQuantBounds()).anyMatch(symbolic::contains));
    var lazy = reach(Stream.concat(constructed, tree.callsOf(ToolGlobals.OPCODE_rfs)), updates);
    return reach(tree.callsOf(ToolGlobals.OPCODE_exc).filter(lazy::contains), stored);
  }

  private Set<SemanticNode> reach(
      Stream<OpApplNode> origins, IdentityHashMap<SemanticNode, List<SemanticNode>> also) {
    return SpecTree.closure(
        origins.toList(),
        node ->
            Stream.of(users, also)
                .flatMap(edges -> edges.getOrDefault(node, List.of()).stream())
                .toList());
  }
}
