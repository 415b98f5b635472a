package tern.tla.child;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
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
import tlc2.value.impl.LazyValue;

/// Splits a temporal formula into its conjuncts, through definitions, instances and `\A`.
final class Conjuncts {
  private final ITool tool;
  private final List<Conjunct> found = new ArrayList<>();

  /// The forms of a conjunct, where `P` is a state predicate.
  enum Form {
    /// `P`, which concerns only the initial states.
    INITIALLY,
    /// `[]P`.
    ALWAYS,
    /// `[][A]_v`.
    EVERY_STEP,
    /// `P ~> Q`.
    LEADS_TO,
    OTHER
  }

  /// A conjunct.
  ///
  /// @param test `P` or `[A]_v`, or the whole conjunct if its form has neither
  record Conjunct(Form form, SemanticNode test, Context bound) {}

  private Conjuncts(ITool tool) {
    this.tool = tool;
  }

  static List<Conjunct> of(ITool tool, SemanticNode formula, Context bound) {
    var splitter = new Conjuncts(tool);
    splitter.add(formula, bound);
    return splitter.found;
  }

  /// Throws a [FaultException] if the specification has a conjunct `[]P`, which TLC's search
  /// ignores.
  static void refuseInvariantOfSpec(ITool tool) {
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

  private void add(SemanticNode formula, Context bound) {
    // TLC wraps a formula of an instance in substitutions that have no level.
    switch (formula) {
      case LabelNode label -> add(label.getBody(), bound);
      case LetInNode let -> add(let.getBody(), bound);
      case SubstInNode it -> add(it.getBody(), Formulas.substituted(tool, it, bound));
      case SemanticNode it when isOfState(it, bound) ->
          found.add(new Conjunct(Form.INITIALLY, it, bound));
      case OpApplNode call -> addCall(call, bound);
      default -> found.add(new Conjunct(Form.OTHER, formula, bound));
    }
  }

  private void addCall(OpApplNode call, Context bound) {
    var arguments = call.getArgs();
    int opcode = SpecTree.opcode(call);
    var meaning =
        opcode == SpecTree.NOT_BUILT_IN ? Formulas.lookup(tool, call.getOperator(), bound) : call;
    if (meaning instanceof OpDefNode operator && !operator.getInRecursive()) {
      add(operator.getBody(), tool.getOpContext(operator, arguments, bound, /* cachable= */ false));
    } else if (meaning instanceof LazyValue argument) {
      add(argument.expr, argument.con);
    } else if (opcode == ToolGlobals.OPCODE_cl || opcode == ToolGlobals.OPCODE_land) {
      Stream.of(arguments).forEach(it -> add(it, bound));
    } else if (opcode == ToolGlobals.OPCODE_bf && hasFiniteConstantSets(call, bound)) {
      var all = tool.contexts(call, bound, TLCState.Empty, TLCState.Empty, EvalControl.Clear);
      for (Context next = all.nextElement(); next != null; next = all.nextElement()) {
        add(arguments[0], next);
      }
    } else {
      var form = formOf(call, bound);
      found.add(new Conjunct(form, form == Form.OTHER ? call : arguments[0], bound));
    }
  }

  private static Form formOf(OpApplNode call, Context bound) {
    return switch (SpecTree.opcode(call)) {
      case ToolGlobals.OPCODE_box ->
          switch (level(call.getArgs()[0], bound)) {
            case LevelConstants.TemporalLevel -> Form.OTHER;
            case LevelConstants.ActionLevel -> Form.EVERY_STEP;
            default -> Form.ALWAYS;
          };
      case ToolGlobals.OPCODE_leadto ->
          isOfState(call.getArgs()[0], bound) ? Form.LEADS_TO : Form.OTHER;
      default -> Form.OTHER;
    };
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
