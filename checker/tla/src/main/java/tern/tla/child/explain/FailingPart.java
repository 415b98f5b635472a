package tern.tla.child.explain;

import static tlc2.tool.ToolGlobals.OPCODE_be;
import static tlc2.tool.ToolGlobals.OPCODE_bf;
import static tlc2.tool.ToolGlobals.OPCODE_case;
import static tlc2.tool.ToolGlobals.OPCODE_cl;
import static tlc2.tool.ToolGlobals.OPCODE_dl;
import static tlc2.tool.ToolGlobals.OPCODE_implies;
import static tlc2.tool.ToolGlobals.OPCODE_in;
import static tlc2.tool.ToolGlobals.OPCODE_ite;
import static tlc2.tool.ToolGlobals.OPCODE_land;
import static tlc2.tool.ToolGlobals.OPCODE_lnot;
import static tlc2.tool.ToolGlobals.OPCODE_lor;
import static tlc2.tool.ToolGlobals.OPCODE_subseteq;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tern.tla.child.tree.Formulas;
import tern.tla.child.tree.SpecTree;
import tern.tla.child.tree.TlcErrors;
import tern.tla.wire.Fault;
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
import tlc2.value.impl.LazyValue;

/// Finds the smallest part of an invariant that makes it false in a state. It follows the
/// connectives in TLC's order, and has TLC evaluate all else.
///
/// Under a negation, it looks for a part that is true, and reports the negation of that.
public final class FailingPart {
  private FailingPart() {}

  /// Returns a line that describes the part, or the `Assert` that fails. Empty if the invariant is
  /// true, if TLC cannot evaluate it, or if it reads the clock, which may have given another value.
  public static Optional<String> of(ITool tool, SemanticNode invariant, TLCState state) {
    if (new SpecTree(tool, List.of(invariant))
        .calls().stream()
            .anyMatch(it -> it.getOperator().getName().toString().endsWith("JavaTime"))) {
      return Optional.empty();
    }
    try {
      return find(invariant, /* wanted= */ true, PartScope.outermost(tool, state));
    } catch (RuntimeException | StackOverflowError failure) {
      var stack = TlcErrors.stackOf(tool, it -> it.eval(invariant, Context.Empty, state));
      return Optional.of(TlcErrors.evaluating(failure, stack))
          .filter(it -> it.kind() == Fault.Kind.ASSERTION && !it.spots().isEmpty())
          .map(FailingPart::ofAssert);
    }
  }

  /// Describes the failing part of an action's guard.
  static Optional<String> ofGuard(SemanticNode guard, PartScope scope) {
    return find(guard, /* wanted= */ true, scope);
  }

  /// Describes the first set of a quantifier that is empty.
  static Optional<String> ofEmptySet(OpApplNode quantifier, PartScope scope) {
    return Stream.of(quantifier.getBdedQuantBounds())
        .filter(it -> scope.value(it).size() == 0)
        .findFirst()
        .map(it -> describe(it, Formulas.source(it) + " # {}", scope));
  }

  private static String ofAssert(Fault fault) {
    var place = fault.spots().getLast();
    var message = fault.message().replaceFirst("(?s)^.*?the second argument was:", "").strip();
    return "%s.tla:%s  an Assert fails: %s"
        .formatted(place.module(), place.line(), message.replaceAll("\\s*\n\\s*", " "));
  }

  /// Describes the part because of which a formula lacks the `wanted` value. Empty if it has it.
  private static Optional<String> find(SemanticNode formula, boolean wanted, PartScope scope) {
    return switch (formula) {
      case LabelNode label -> find(label.getBody(), wanted, scope);
      case LetInNode let -> {
        scope.noteOrigins(let);
        yield find(let.getBody(), wanted, scope);
      }
      case SubstInNode instance -> find(instance.getBody(), wanted, scope.inside(instance));
      case OpApplNode call -> inApplication(call, wanted, scope);
      default -> whole(formula, wanted, scope);
    };
  }

  private static Optional<String> inApplication(OpApplNode call, boolean wanted, PartScope scope) {
    var args = call.getArgs();
    int opcode = SpecTree.opcode(call);
    return switch (opcode) {
      case SpecTree.NOT_BUILT_IN -> inDefinition(call, wanted, scope);
      case OPCODE_lnot -> find(args[0], !wanted, scope);
      case OPCODE_cl, OPCODE_land, OPCODE_dl, OPCODE_lor ->
          wanted == (opcode == OPCODE_cl || opcode == OPCODE_land) || args.length == 1
              ? Stream.of(args).flatMap(it -> find(it, wanted, scope).stream()).findFirst()
              : whole(call, wanted, scope);
      case OPCODE_bf, OPCODE_be ->
          wanted == (opcode == OPCODE_bf)
              ? inBody(call, wanted, scope)
              : whole(call, wanted, scope);
      case OPCODE_implies ->
          wanted && scope.isTrue(args[0])
              ? inBranch(call, args[1], wanted, scope)
              : whole(call, wanted, scope);
      case OPCODE_ite -> inBranch(call, args[scope.isTrue(args[0]) ? 1 : 2], wanted, scope);
      case OPCODE_case -> inArm(call, wanted, scope);
      case OPCODE_in, OPCODE_subseteq ->
          whole(call, wanted, scope).map(it -> wanted ? Membership.of(call, scope).orElse(it) : it);
      default -> whole(call, wanted, scope);
    };
  }

  /// Follows an operator's definition, or the argument for a parameter.
  private static Optional<String> inDefinition(OpApplNode call, boolean wanted, PartScope scope) {
    return switch (scope.meaning(call)) {
      case LazyValue argument -> find(argument.expr, wanted, scope.with(argument.con));
      case OpDefNode operator when operator.getBody() != null ->
          find(operator.getBody(), wanted, scope.inside(operator, call));
      default -> whole(call, wanted, scope);
    };
  }

  private static Optional<String> inBody(OpApplNode quantifier, boolean wanted, PartScope scope) {
    scope.noteOrigins(quantifier);
    var all =
        scope
            .tool()
            .contexts(quantifier, scope.bound(), scope.state(), TLCState.Empty, EvalControl.Clear);
    for (var bound = all.nextElement(); bound != null; bound = all.nextElement()) {
      var part = find(quantifier.getArgs()[0], wanted, scope.with(bound));
      if (part.isPresent()) {
        return part;
      }
    }
    return Optional.empty();
  }

  private static Optional<String> inArm(OpApplNode choice, boolean wanted, PartScope scope) {
    var arm = selectedArm(choice, scope);
    return arm.isPresent()
        ? inBranch(choice, arm.get(), wanted, scope)
        : whole(choice, wanted, scope);
  }

  /// Returns the result of the first arm of a `CASE` that applies.
  static Optional<SemanticNode> selectedArm(OpApplNode choice, PartScope scope) {
    for (var arm : choice.getArgs()) {
      var test = ((OpApplNode) arm).getArgs()[0]; // null for OTHER
      if (test == null || scope.isTrue(test)) {
        return Optional.of(((OpApplNode) arm).getArgs()[1]);
      }
    }
    return Optional.empty();
  }

  /// Follows the branch that a condition has selected, unless that is just `TRUE` or `FALSE`.
  private static Optional<String> inBranch(
      OpApplNode choice, SemanticNode branch, boolean wanted, PartScope scope) {
    return Formulas.isTruthValue(branch)
        ? whole(choice, wanted, scope)
        : find(branch, wanted, scope);
  }

  private static Optional<String> whole(SemanticNode formula, boolean wanted, PartScope scope) {
    if (scope.isTrue(formula) == wanted) {
      return Optional.empty();
    }
    var source = Formulas.source(formula);
    return Optional.of(describe(formula, wanted ? source : "~(" + source + ")", scope));
  }

  /// Returns the line for a false formula, with the values that an expression in it reads.
  private static String describe(SemanticNode expression, String formula, PartScope scope) {
    var line = new PartLine();
    var values = new PartValues(expression, scope);
    values.addNames(line);
    values.addValues(line);
    return line.describe(expression, formula);
  }
}
