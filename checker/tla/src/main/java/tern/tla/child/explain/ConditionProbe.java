package tern.tla.child.explain;

import static tlc2.tool.ToolGlobals.OPCODE_be;
import static tlc2.tool.ToolGlobals.OPCODE_bf;
import static tlc2.tool.ToolGlobals.OPCODE_case;
import static tlc2.tool.ToolGlobals.OPCODE_cl;
import static tlc2.tool.ToolGlobals.OPCODE_dl;
import static tlc2.tool.ToolGlobals.OPCODE_implies;
import static tlc2.tool.ToolGlobals.OPCODE_ite;
import static tlc2.tool.ToolGlobals.OPCODE_land;
import static tlc2.tool.ToolGlobals.OPCODE_lnot;
import static tlc2.tool.ToolGlobals.OPCODE_lor;
import static tlc2.tool.ToolGlobals.OPCODE_noteq;
import static tlc2.tool.ToolGlobals.OPCODE_notin;
import static tlc2.tool.ToolGlobals.OPCODE_subseteq;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tern.tla.child.tree.Formulas;
import tern.tla.child.tree.SpecTree;
import tern.tla.child.tree.TlcErrors;
import tern.tla.wire.Condition;
import tern.tla.wire.Condition.Kind;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.EvalControl;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.LazyValue;

/// Finds out which [Condition]s of an invariant arise in one state.
///
/// It follows the connectives in TLC's order, and has TLC evaluate all else. Apart from
/// [#noteOnItsOwn], it therefore reads no part of the state that the invariant itself does not.
public final class ConditionProbe {
  private final ITool tool;
  private final Set<String> modules;
  private final TLCState state;
  private final Map<Site, Boolean> met = new LinkedHashMap<>();

  private record Site(Kind kind, SemanticNode node, List<OpApplNode> calls, boolean wanted) {}

  /// The surroundings of a formula.
  ///
  /// @param wanted the value of the formula that helps the invariant to hold
  private record Scope(Context bound, List<OpApplNode> calls, boolean wanted) {
    Scope with(Context other) {
      return new Scope(other, calls, wanted);
    }

    Scope negated() {
      return new Scope(bound, calls, !wanted);
    }

    Scope inside(OpApplNode call) {
      return new Scope(bound, Stream.concat(calls.stream(), Stream.of(call)).toList(), wanted);
    }
  }

  private ConditionProbe(ITool tool, Set<String> modules, TLCState state) {
    this.tool = tool;
    this.modules = modules;
    this.state = state;
  }

  /// Returns the conditions that the evaluation of an invariant meets, and whether each arises.
  /// Returns none if the probe fails, since that must not change TLC's verdict.
  ///
  /// @param modules the modules whose formulas are followed
  public static Map<Condition, Boolean> run(
      ITool tool, OpDefNode invariant, Set<String> modules, TLCState state) {
    var probe = new ConditionProbe(tool, modules, state);
    try {
      probe.follow(invariant.getBody(), new Scope(Context.Empty, List.of(), /* wanted= */ true));
    } catch (RuntimeException | StackOverflowError ignored) {
      return Map.of();
    }
    var conditions = new LinkedHashMap<Condition, Boolean>();
    probe.met.forEach((site, arose) -> conditions.merge(describe(site), arose, Boolean::logicalOr));
    return Collections.unmodifiableMap(conditions);
  }

  private static Condition describe(Site site) {
    return new Condition(
        site.kind(),
        TlcErrors.spot(site.node().getLocation()),
        Formulas.source(site.node()),
        site.calls().stream().map(Formulas::source).toList());
  }

  /// Notes whether a condition arises, and returns that.
  private boolean note(Kind kind, SemanticNode node, Scope scope, boolean arises) {
    met.merge(new Site(kind, node, scope.calls(), scope.wanted()), arises, Boolean::logicalOr);
    return arises;
  }

  private boolean isTrue(SemanticNode formula, Scope scope) {
    return ((BoolValue) tool.eval(formula, scope.bound(), state)).getVal();
  }

  /// Returns the value of a formula, and notes the conditions in it.
  private boolean follow(SemanticNode formula, Scope scope) {
    if (!modules.contains(formula.getLocation().source())) {
      return isTrue(formula, scope);
    }
    return switch (formula) {
      case LabelNode label -> follow(label.getBody(), scope);
      case LetInNode let -> follow(let.getBody(), scope);
      case SubstInNode instance ->
          follow(
              instance.getBody(), scope.with(Formulas.substituted(tool, instance, scope.bound())));
      case OpApplNode call -> followApplication(call, scope);
      default -> isTrue(formula, scope);
    };
  }

  private boolean followApplication(OpApplNode call, Scope scope) {
    var args = call.getArgs();
    return switch (SpecTree.opcode(call)) {
      case SpecTree.NOT_BUILT_IN -> followName(call, scope);
      case OPCODE_lnot -> !follow(args[0], scope.negated());
      case OPCODE_cl, OPCODE_land -> followJunction(call, /* decisive= */ false, scope);
      case OPCODE_dl, OPCODE_lor -> followJunction(call, /* decisive= */ true, scope);
      case OPCODE_bf -> followQuantifier(call, /* decisive= */ false, scope);
      case OPCODE_be -> followQuantifier(call, /* decisive= */ true, scope);
      case OPCODE_implies -> !passes(args[0], args[1], scope) || follow(args[1], scope);
      case OPCODE_ite -> followIf(args[0], args[1], args[2], scope);
      case OPCODE_case -> followCase(call, scope);
      case OPCODE_subseteq ->
          (scope.wanted() && !hasElement(Kind.ELEMENT, args[0], scope)) || isTrue(call, scope);
      default -> isTrue(call, scope);
    };
  }

  /// Follows an operator's definition, or the argument for a parameter. In a recursive operator, a
  /// condition may arise only at some depth.
  private boolean followName(OpApplNode call, Scope scope) {
    return switch (Formulas.lookup(tool, call.getOperator(), scope.bound())) {
      case LazyValue argument -> follow(argument.expr, scope.with(argument.con));
      case OpDefNode operator when operator.getBody() != null && !operator.getInRecursive() -> {
        var inside = scope.with(Formulas.inCall(tool, operator, call, scope.bound()));
        boolean hasArguments = operator.getArity() > 0 || operator.getBody() instanceof SubstInNode;
        yield follow(operator.getBody(), hasArguments ? inside.inside(call) : inside);
      }
      default -> isTrue(call, scope);
    };
  }

  /// Follows operands until one has the `decisive` value. An operand is a premise in `~P \/ Q` and
  /// in `~(P /\ Q)`, which both mean an implication.
  private boolean followJunction(OpApplNode junction, boolean decisive, Scope scope) {
    var operands = operands(junction, SpecTree.opcode(junction)).toList();
    int last = operands.size() - 1;
    for (int i = 0; i < last; i++) {
      var operand = operands.get(i);
      boolean isPremise = decisive == scope.wanted() && (!decisive || isNegation(operand));
      boolean value = isPremise ? isTrue(operand, scope) : follow(operand, scope);
      if (isPremise) {
        note(decisive ? Kind.FALSE : Kind.TRUE, operand, scope, value != decisive);
      }
      if (!note(Kind.UNREMARKABLE, operand, scope, value != decisive)) {
        if (isPremise && !decisive) {
          for (var part : operands.subList(i + 1, last)) {
            noteOnItsOwn(probe -> probe.note(Kind.TRUE, part, scope, isTrue(part, scope)));
          }
          noteOnItsOwn(probe -> probe.follow(operands.getLast(), scope));
        } else if (isPremise) {
          operands.subList(i + 1, last + 1).forEach(part -> noteForbiddenParts(part, scope));
        }
        return decisive;
      }
    }
    return follow(operands.getLast(), scope);
  }

  /// Notes the conditions that arise in a part of a forbidden conjunction, although an earlier part
  /// is false. The invariant may well mean that the two never arise together.
  private void noteOnItsOwn(Consumer<ConditionProbe> part) {
    var probe = new ConditionProbe(tool, modules, state);
    try {
      part.accept(probe);
    } catch (RuntimeException | StackOverflowError ignored) {
      // The earlier part guards this one, which has no value here.
    }
    probe.met.entrySet().removeIf(it -> !it.getValue() || it.getKey().kind() == Kind.UNREMARKABLE);
    met.putAll(probe.met);
  }

  /// Does the same for the negated parts of a formula whose guard is false, as in `P => ~Q`.
  private void noteForbiddenParts(SemanticNode guarded, Scope scope) {
    noteOnItsOwn(probe -> {
      try {
        probe.follow(guarded, scope);
      } finally {
        probe.met.keySet().removeIf(Site::wanted);
      }
    });
  }

  private static Stream<SemanticNode> operands(SemanticNode node, int opcode) {
    return node instanceof OpApplNode call && SpecTree.opcode(call) == opcode
        ? Stream.of(call.getArgs()).flatMap(it -> operands(it, opcode))
        : Stream.of(node);
  }

  private static boolean isNegation(SemanticNode node) {
    return node instanceof OpApplNode call
        && Set.of(OPCODE_lnot, OPCODE_noteq, OPCODE_notin).contains(SpecTree.opcode(call));
  }

  /// Follows the body until it has the `decisive` value. An empty set satisfies `\A` and `~\E`.
  private boolean followQuantifier(OpApplNode quantifier, boolean decisive, Scope scope) {
    var body = quantifier.getArgs()[0];
    var kind = decisive == scope.wanted() ? Kind.UNREMARKABLE : guarding(body, Kind.ELEMENT);
    if (!Stream.of(quantifier.getBdedQuantBounds()).allMatch(it -> hasElement(kind, it, scope))) {
      return !decisive;
    }
    var all = tool.contexts(quantifier, scope.bound(), state, TLCState.Empty, EvalControl.Clear);
    for (var bound = all.nextElement(); bound != null; bound = all.nextElement()) {
      if (follow(body, scope.with(bound)) == decisive) {
        return decisive;
      }
    }
    return !decisive;
  }

  private boolean hasElement(Kind kind, SemanticNode set, Scope scope) {
    boolean isEmpty =
        tool.eval(set, scope.bound(), state) instanceof Enumerable value
            && value.elements().nextElement() == null;
    return note(kind, set, scope, !isEmpty);
  }

  private boolean followIf(SemanticNode test, SemanticNode then, SemanticNode other, Scope scope) {
    boolean value = passes(test, then, scope);
    note(guarding(other, Kind.FALSE), test, scope, !value);
    if (value) {
      noteForbiddenParts(other, scope);
    }
    return follow(value ? then : other, scope);
  }

  private boolean followCase(OpApplNode choice, Scope scope) {
    for (var arm : choice.getArgs()) {
      var test = ((OpApplNode) arm).getArgs()[0]; // null for OTHER
      var branch = ((OpApplNode) arm).getArgs()[1];
      if (test == null || passes(test, branch, scope)) {
        return follow(branch, scope);
      }
    }
    return isTrue(choice, scope);
  }

  /// Notes whether the test before a formula is true, and returns that.
  private boolean passes(SemanticNode test, SemanticNode guarded, Scope scope) {
    boolean passes = note(guarding(guarded, Kind.TRUE), test, scope, isTrue(test, scope));
    if (!passes) {
      noteForbiddenParts(guarded, scope);
    }
    return passes;
  }

  /// Returns the kind of the condition before a formula. If that is just `TRUE` or `FALSE`, it has
  /// nothing to check, and the invariant may well say that the condition never arises.
  private static Kind guarding(SemanticNode formula, Kind kind) {
    return Formulas.isTruthValue(formula) ? Kind.UNREMARKABLE : kind;
  }
}
