package tern.tla.child.tree;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.ITool;
import tlc2.util.Context;
import tlc2.value.impl.OpValue;

/// The expressions that some definitions of a spec use, directly or through other definitions.
public final class SpecTree {
  /// The [#opcode] of an operator that the spec or a standard module defines.
  public static final int NOT_BUILT_IN = 0;

  /// The last result of [#ofSteps]. A large spec takes long to traverse, and many parts ask for it.
  private static @Nullable SpecTree steps;

  private final ITool tool;
  private final Set<String> assigned;
  private final Set<SemanticNode> nodes;
  private final List<OpApplNode> calls = new ArrayList<>();
  private final List<OpArgNode> operatorArguments = new ArrayList<>();
  private final Map<Integer, List<OpApplNode>> byOpcode = new HashMap<>();

  /// The expressions that are passed for each parameter, or substituted for each declaration.
  private final IdentityHashMap<SymbolNode, List<SemanticNode>> passed = new IdentityHashMap<>();

  public SpecTree(ITool tool, Collection<? extends SemanticNode> roots) {
    this(tool, roots, Set.of());
  }

  /// Creates a tree without the definitions to which the configuration has `assigned` a value.
  public SpecTree(ITool tool, Collection<? extends SemanticNode> roots, Set<String> assigned) {
    this.tool = tool;
    this.assigned = assigned;
    this.nodes = below(roots);
    for (SemanticNode node : nodes) {
      if (node instanceof OpApplNode call) {
        note(call);
      } else if (node instanceof OpArgNode argument) {
        operatorArguments.add(argument);
      } else if (node instanceof SubstInNode instance) {
        for (Subst subst : instance.getSubsts()) {
          pass(subst.getOp(), subst.getExpr());
        }
      }
    }
  }

  /// Returns the tree of the next-state relation, which is empty if there is none.
  public static synchronized SpecTree ofSteps(ITool tool) {
    if (steps == null || !steps.tool.equals(tool)) {
      var next = tool.getNextStateSpec();
      steps = new SpecTree(tool, next == null ? List.of() : List.of(next.pred));
    }
    return steps;
  }

  private void note(OpApplNode call) {
    calls.add(call);
    byOpcode.computeIfAbsent(opcode(call), _ -> new ArrayList<>()).add(call);
    var arguments = call.getArgs();
    if (definition(call.getOperator()) instanceof OpDefNode operator
        && operator.getBody() != null) {
      for (int i = 0; i < arguments.length; i++) {
        pass(operator.getParams()[i], arguments[i]);
      }
    }
  }

  private void pass(SymbolNode name, SemanticNode value) {
    passed.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
  }

  /// Returns the code of a built-in operator, or [#NOT_BUILT_IN].
  public static int opcode(OpApplNode call) {
    return BuiltInOPs.getOpCode(call.getOperator().getName());
  }

  public Stream<SemanticNode> nodes() {
    return nodes.stream();
  }

  public List<OpApplNode> calls() {
    return calls;
  }

  /// Returns the applications of these built-in operators.
  public Stream<OpApplNode> callsOf(int... opcodes) {
    return IntStream.of(opcodes)
        .boxed()
        .flatMap(it -> byOpcode.getOrDefault(it, List.of()).stream());
  }

  /// Returns the applications of an operator that TLC implements in Java, and the places that pass
  /// it as an argument.
  public Stream<SemanticNode> usesOfNative(String name) {
    var called = callsOf(NOT_BUILT_IN).filter(it -> namesNative(it.getOperator(), name));
    return Stream.concat(
        called, operatorArguments.stream().filter(it -> namesNative(it.getOp(), name)));
  }

  private boolean namesNative(SymbolNode operator, String name) {
    return operator instanceof OpDefNode it
        && it.getSource().getName().toString().equals(name)
        && isNative(it);
  }

  /// Returns the name of the operator if TLC implements it in Java.
  Optional<String> nativeName(OpApplNode call) {
    return call.getOperator() instanceof OpDefNode operator && isNative(operator)
        ? Optional.of(operator.getSource().getName().toString())
        : Optional.empty();
  }

  /// Returns every expression that may be evaluated as part of one of `roots`.
  Set<SemanticNode> below(Collection<? extends SemanticNode> roots) {
    return closure(roots, this::parts);
  }

  private List<SemanticNode> parts(SemanticNode node) {
    if (node instanceof LetInNode let) {
      return List.of(let.getBody());
    }
    List<SemanticNode> parts = new ArrayList<>();
    if (node instanceof OpArgNode argument) {
      parts.addAll(meanings(argument.getOp()));
    } else if (node instanceof OpApplNode call) {
      parts.addAll(meanings(call.getOperator()));
    }
    SemanticNode[] children = node.getChildren();
    if (children != null) {
      Collections.addAll(parts, children);
      parts.removeIf(Objects::isNull);
    }
    return Collections.unmodifiableList(parts);
  }

  /// Returns the expressions that a name stands for; none if TLC implements it in Java.
  public List<SemanticNode> meanings(SymbolNode name) {
    if (definition(name) instanceof OpDefNode operator) {
      return operator.getBody() == null
              || isNative(operator)
              || assigned.contains(operator.getName().toString())
          ? List.of()
          : List.of(operator.getBody());
    }
    return passed.getOrDefault(name, List.of());
  }

  /// Returns the operator by which the configuration has replaced a name, or else the name.
  public SymbolNode definition(SymbolNode name) {
    return lookup(name) instanceof OpDefNode operator ? operator : name;
  }

  public boolean isNative(SymbolNode name) {
    return lookup(name) instanceof OpValue;
  }

  /// Returns TLC's value for a name if it has one, or else the name's definition.
  public Object lookup(SymbolNode name) {
    return Formulas.lookup(tool, name, Context.Empty);
  }

  /// Returns `roots` and every node that repeated applications of `next` reach.
  static Set<SemanticNode> closure(
      Collection<? extends SemanticNode> roots, Function<SemanticNode, List<SemanticNode>> next) {
    Set<SemanticNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<SemanticNode> open = new ArrayDeque<>(roots);
    while (!open.isEmpty()) {
      SemanticNode node = open.pop();
      if (seen.add(node)) {
        open.addAll(next.apply(node));
      }
    }
    return seen;
  }
}
