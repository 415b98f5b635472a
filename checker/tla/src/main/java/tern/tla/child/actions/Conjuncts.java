package tern.tla.child.actions;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.tla.child.tree.FaultException;
import tern.tla.child.tree.Formulas;
import tern.tla.child.tree.SpecTree;
import tern.tla.child.tree.TlcErrors;
import tern.tla.wire.Fault;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.Action;
import tlc2.tool.EvalControl;
import tlc2.tool.ITool;
import tlc2.tool.Specs;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.LazyValue;

/// Splits a temporal formula into its conjuncts, through definitions, instances and quantifiers. It
/// pushes negations inwards, takes `[]` and disjunctions into conjunctions, and decides conditions
/// on constants.
public record Conjuncts(ITool tool) {
  /// The forms of a conjunct, where `P` is a state predicate.
  public enum Form {
    /// `P`, which concerns only the initial states.
    INITIALLY,
    /// An action, which has a meaning only under `[]` or `<>`.
    ACTION,
    /// `[]P`.
    ALWAYS,
    /// `[][A]_v`.
    EVERY_STEP,
    /// Any other formula without `<>`, `~>`, `WF` and `SF`, such as `[](P => []P)`.
    OTHER_SAFETY,
    /// `P ~> Q`.
    LEADS_TO,
    /// Any other formula with one of those operators.
    OTHER_LIVENESS;

    public boolean isLiveness() {
      return this == LEADS_TO || this == OTHER_LIVENESS;
    }

    /// Returns the form of `[]F`, if `F` has this form.
    private Form always() {
      return switch (this) {
        case INITIALLY -> ALWAYS;
        case ACTION -> EVERY_STEP;
        default -> this;
      };
    }
  }

  /// A conjunct.
  ///
  /// @param test `P` or `[A]_v`, or the whole conjunct if its form has neither
  /// @param isNegated whether the conjunct has the negation of `test` in its place
  public record Conjunct(Form form, SemanticNode test, Context bound, boolean isNegated) {
    private Conjunct as(Form other) {
      return new Conjunct(other, test, bound, isNegated);
    }
  }

  public static List<Conjunct> of(ITool tool, SemanticNode formula, Context bound) {
    return new Conjuncts(tool).split(formula, bound, /* negated= */ false);
  }

  /// Throws a [FaultException] if the specification has a conjunct `[]P`, which TLC's search
  /// ignores.
  public static void refuseInvariantOfSpec(ITool tool) {
    for (Action formula : tool.getTemporals()) {
      for (var it : of(tool, formula.pred, formula.con)) {
        if (it.form == Form.ALWAYS) {
          var message =
              "TLC ignores a conjunct []P of the SPECIFICATION: add P to Init and P' to Next, or make P a CONSTRAINT";
          throw new FaultException(
              new Fault(
                  Fault.Kind.CONFIG, message, List.of(TlcErrors.spot(it.test.getLocation()))));
        }
      }
    }
  }

  private List<Conjunct> split(SemanticNode formula, Context bound, boolean negated) {
    var whole = new Conjunct(Form.OTHER_SAFETY, formula, bound, negated);
    // TLC wraps a formula of an instance in substitutions that have no level.
    return switch (formula) {
      case LabelNode label -> split(label.getBody(), bound, negated);
      case LetInNode let -> split(let.getBody(), bound, negated);
      case SubstInNode it -> split(it.getBody(), Formulas.substituted(tool, it, bound), negated);
      case SemanticNode it when isOfState(it, bound) -> List.of(whole.as(Form.INITIALLY));
      case SemanticNode it when level(it, bound) == LevelConstants.ActionLevel ->
          List.of(whole.as(Form.ACTION));
      case OpApplNode call -> splitCall(call, whole);
      default -> unknown(whole);
    };
  }

  private List<Conjunct> splitCall(OpApplNode call, Conjunct whole) {
    var arguments = call.getArgs();
    var bound = whole.bound;
    boolean negated = whole.isNegated;
    IntFunction<List<Conjunct>> same = i -> split(arguments[i], bound, negated);
    IntFunction<List<Conjunct>> opposite = i -> split(arguments[i], bound, !negated);
    var operands = IntStream.range(0, arguments.length).mapToObj(same);
    var liveness = List.of(whole.as(Form.OTHER_LIVENESS));
    int opcode = SpecTree.opcode(call);
    return switch (opcode) {
      case SpecTree.NOT_BUILT_IN -> splitOperator(call, whole);
      case ToolGlobals.OPCODE_lnot -> opposite.apply(0);
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land -> join(!negated, operands, whole);
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor -> join(negated, operands, whole);
      case ToolGlobals.OPCODE_implies ->
          join(negated, Stream.of(opposite.apply(0), same.apply(1)), whole);
      case ToolGlobals.OPCODE_equiv ->
          choice(arguments[0], same.apply(1), opposite.apply(1), whole);
      case ToolGlobals.OPCODE_ite -> choice(arguments[0], same.apply(1), same.apply(2), whole);
      case ToolGlobals.OPCODE_case -> splitArms(List.of(arguments), whole);
      case ToolGlobals.OPCODE_bf, ToolGlobals.OPCODE_be ->
          hasFiniteConstantSets(call, bound)
              ? join(negated != (opcode == ToolGlobals.OPCODE_bf), members(call, whole), whole)
              : kindsOf(same.apply(0), whole);
      case ToolGlobals.OPCODE_uf, ToolGlobals.OPCODE_ue -> kindsOf(same.apply(0), whole);
      case ToolGlobals.OPCODE_box -> negated ? liveness : always(same.apply(0));
      case ToolGlobals.OPCODE_diamond -> negated ? always(same.apply(0)) : liveness;
      case ToolGlobals.OPCODE_leadto ->
          !negated && isOfState(arguments[0], bound)
              ? List.of(new Conjunct(Form.LEADS_TO, arguments[0], bound, /* isNegated= */ false))
              : liveness;
      case ToolGlobals.OPCODE_wf, ToolGlobals.OPCODE_sf -> liveness;
      default -> unknown(whole);
    };
  }

  private List<Conjunct> splitOperator(OpApplNode call, Conjunct whole) {
    return switch (Formulas.lookup(tool, call.getOperator(), whole.bound)) {
      case OpDefNode operator when !operator.getInRecursive() -> {
        var inside =
            tool.getOpContext(operator, call.getArgs(), whole.bound, /* cachable= */ false);
        yield split(operator.getBody(), inside, whole.isNegated);
      }
      case LazyValue argument -> split(argument.expr, argument.con, whole.isNegated);
      default -> unknown(whole);
    };
  }

  /// Splits a `CASE`, of whose arms TLC takes the first that applies.
  private List<Conjunct> splitArms(List<? extends SemanticNode> arms, Conjunct whole) {
    var pair = ((OpApplNode) arms.getFirst()).getArgs();
    var first = split(pair[1], whole.bound, whole.isNegated);
    return arms.size() == 1
        ? first
        : choice(pair[0], first, splitArms(arms.subList(1, arms.size()), whole), whole);
  }

  /// Returns the conjuncts of a quantifier's body for each element of its sets.
  private Stream<List<Conjunct>> members(OpApplNode quantifier, Conjunct whole) {
    var all =
        tool.contexts(quantifier, whole.bound, TLCState.Empty, TLCState.Empty, EvalControl.Clear);
    return Stream.iterate(all.nextElement(), Objects::nonNull, _ -> all.nextElement())
        .map(it -> split(quantifier.getArgs()[0], it, whole.isNegated));
  }

  private List<Conjunct> choice(
      SemanticNode condition, List<Conjunct> then, List<Conjunct> otherwise, Conjunct whole) {
    var isFalse = split(condition, whole.bound, /* negated= */ true);
    var isTrue = split(condition, whole.bound, /* negated= */ false);
    return Stream.of(List.of(isFalse, then), List.of(isTrue, otherwise))
        .flatMap(it -> either(it, whole).stream())
        .toList();
  }

  private List<Conjunct> join(boolean isConjunction, Stream<List<Conjunct>> parts, Conjunct whole) {
    return isConjunction ? all(parts) : either(parts.toList(), whole);
  }

  /// Returns the conjuncts of a conjunction, apart from the conditions on constants that are true.
  private List<Conjunct> all(Stream<List<Conjunct>> parts) {
    return parts
        .flatMap(List::stream)
        .filter(it -> it.form != Form.INITIALLY || !isConstantly(true, it))
        .toList();
  }

  /// Returns the conjuncts of a disjunction, each of which takes one conjunct from every part.
  private List<Conjunct> either(List<List<Conjunct>> parts, Conjunct whole) {
    var open =
        parts.stream()
            .filter(part -> part.stream().noneMatch(it -> isConstantly(false, it)))
            .map(part -> part.stream().filter(it -> !isConstantly(true, it)).toList())
            .toList();
    if (open.contains(List.of())) {
      return List.of();
    } else if (open.size() == 1) {
      return open.getFirst();
    }
    var conjuncts = new ArrayList<Conjunct>();
    if (open.stream().allMatch(part -> part.stream().anyMatch(it -> !it.form.isLiveness()))) {
      conjuncts.add(whole.as(Form.OTHER_SAFETY));
    }
    if (open.stream().flatMap(List::stream).anyMatch(it -> it.form.isLiveness())) {
      conjuncts.add(whole.as(Form.OTHER_LIVENESS));
    }
    return List.copyOf(conjuncts);
  }

  private boolean isConstantly(boolean truth, Conjunct conjunct) {
    try {
      return level(conjunct.test, conjunct.bound) == LevelConstants.ConstantLevel
          && tool.eval(conjunct.test, conjunct.bound, TLCState.Empty) instanceof BoolValue value
          && (value.getVal() != conjunct.isNegated) == truth;
    } catch (RuntimeException ignored) {
      return false; // it may use the variable of a quantifier whose elements are not known
    }
  }

  private static List<Conjunct> always(List<Conjunct> conjuncts) {
    return conjuncts.stream().map(it -> it.as(it.form.always())).toList();
  }

  /// Keeps only the kinds of some conjuncts, which cannot be evaluated by themselves.
  private static List<Conjunct> kindsOf(List<Conjunct> conjuncts, Conjunct whole) {
    return conjuncts.stream()
        .map(it -> whole.as(it.form.isLiveness() ? Form.OTHER_LIVENESS : Form.OTHER_SAFETY))
        .toList();
  }

  /// Returns both kinds for a formula that cannot be analysed, such as a recursive one.
  private static List<Conjunct> unknown(Conjunct whole) {
    return List.of(whole.as(Form.OTHER_SAFETY), whole.as(Form.OTHER_LIVENESS));
  }

  private boolean hasFiniteConstantSets(OpApplNode quantifier, Context bound) {
    try {
      return Stream.of(quantifier.getBdedQuantBounds())
          .allMatch(it ->
              level(it, bound) == LevelConstants.ConstantLevel
                  && tool.eval(it, bound, TLCState.Empty).isFinite());
    } catch (RuntimeException ignored) {
      return false; // TLC reports the error if it checks the formula
    }
  }

  private static boolean isOfState(SemanticNode formula, Context bound) {
    return level(formula, bound) <= LevelConstants.VariableLevel;
  }

  private static int level(SemanticNode formula, Context bound) {
    return Specs.getLevel((LevelNode) formula, bound);
  }
}
