package tern.tla.child.export;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.StepName;
import tern.tla.child.actions.ActionSplitter;
import tern.tla.child.actions.LoadedSpec;
import tern.tla.child.actions.NamedAction;
import tern.tla.child.actions.OperatorRoles.Roles;
import tern.tla.child.tree.Formulas;
import tern.tla.child.tree.SpecTree;
import tern.tla.formula.Formula;
import tern.tla.formula.Formula.Binder;
import tern.tla.formula.Primitive;
import tern.tla.formula.Symbol;
import tern.tla.formula.Symbol.Definition;
import tern.tla.wire.OperatorRole;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.ToolGlobals;
import tlc2.util.Context;

/// Marks the calls in a next-state relation that name its steps, so that a step has the same name
/// with the evaluator as with TLC.
///
/// The name depends on the [Way] to a call, so each operator above the actions is copied for each
/// of its calls. If the ways disagree, the mark leaves its steps to TLC.
final class StepMarks {
  private static final Formula FOR_TLC = new Formula.ForTlc("the name of a step");

  private final LoadedSpec spec;
  private final Expressions expressions;
  private final Roles roles;

  /// The names and the formulas of the parts into which [ActionSplitter] has split the relation.
  private final Set<String> outerNames;

  private final Set<SemanticNode> outerFormulas;

  private final Set<Definition> localDefinitions = new HashSet<>();

  /// The parameters whose arguments have marks, with the ways that leave those arguments.
  private Map<Symbol, Set<Way>> markedParameters = Map.of();

  /// The ways that lead to the current formula, apart from those that have called an action.
  private Set<Way> ways = Way.START;

  /// Whether the current formula is reached through a wrapper, as in `Counted(Add(k))`.
  private boolean isWrapped;

  private boolean isInConjunction;
  private int marks;

  /// What a call means for the name of a step.
  private enum Mark {
    NONE,
    /// The name of a step without any action or group, such as `UNCHANGED vars`.
    LAST_CALL,
    GROUP,
    ACTION,
    /// The step has a name of an earlier release, unless an action or a group follows.
    FORMER
  }

  /// A call of an operator.
  ///
  /// @param arguments with the text of each operator among them
  /// @param plainArguments the arguments as a [Mark#LAST_CALL] shows them, which may be none
  /// @param wraps whether an argument calls an action
  private record Site(
      String name,
      String writtenName,
      List<Formula> arguments,
      List<Formula> plainArguments,
      boolean wraps) {
    Site(String name, String writtenName, List<Formula> arguments) {
      this(name, writtenName, arguments, arguments, /* wraps= */ false);
    }
  }

  StepMarks(LoadedSpec spec, Expressions expressions) {
    this.spec = spec;
    this.expressions = expressions;
    this.roles = spec.roles();
    this.outerNames = spec.actions().stream().map(NamedAction::name).collect(toSet());
    this.outerFormulas = spec.actions().stream().map(it -> it.action().pred).collect(toSet());
  }

  /// Marks the body of the operator with this name.
  Formula splitInside(String name, String writtenName, Formula body) {
    return name.equals(ActionSplitter.NEXT)
        ? split(body, /* isInNext= */ true)
        : mark(new Site(name, writtenName, List.of()), () -> split(body, /* isInNext= */ false));
  }

  /// Follows a formula as far as [ActionSplitter] does. So far, `Next` names only those of its
  /// disjuncts that are no calls.
  private Formula split(Formula formula, boolean isInNext) {
    SemanticNode source = expressions.sourceOf(formula);
    OpDefNode operator = source instanceof OpApplNode it ? definitionOf(it.getOperator()) : null;
    if (operator != null
        && formula instanceof Formula.Call call
        && source instanceof OpApplNode node) {
      Definition called = expressions.symbols.definition(operator);
      return ActionSplitter.splitsInside(operator)
          ? copy(called, splitInside(called.name(), call.writtenName(), called.body()), List.of())
          : enter(call, node, operator, isWrapped);
    }
    boolean splits =
        switch (formula) {
          case Formula.Call it -> it.symbol() == Primitive.OR;
          case Formula.Binding _ -> !outerFormulas.contains(source);
          default -> formula instanceof Formula.Let;
        };
    if (splits && !isSubexpression(source)) {
      return inParts(formula, it -> split(it, isInNext));
    }
    var next = new Site(ActionSplitter.NEXT, ActionSplitter.NEXT, List.of());
    return isInNext ? mark(next, () -> follow(formula)) : follow(formula);
  }

  /// Follows a formula as far as the search for the calls of a step does.
  private Formula follow(Formula formula) {
    SemanticNode source = expressions.sourceOf(formula);
    if (ways.isEmpty() || isSubexpression(source)) {
      return formula;
    } else if (source instanceof OpApplNode node) {
      if (Formulas.ENCLOSING.contains(SpecTree.opcode(node)) && hasMarkedParameter(node)) {
        return FOR_TLC;
      } else if (formula instanceof Formula.Call call && !(call.symbol() instanceof Primitive)) {
        return followCall(call, node);
      }
    }
    return inParts(formula, this::follow);
  }

  /// Marks the parts of a connective, and leaves any other formula as it is.
  private Formula inParts(Formula formula, UnaryOperator<Formula> marking) {
    return switch (formula) {
      case Formula.Call it when it.symbol() == Primitive.OR ->
          Primitive.OR.of(alternatives(it.arguments(), marking));
      case Formula.Call it when it.symbol() == Primitive.AND -> conjunction(it.arguments());
      case Formula.Binding it when it.binder() == Binder.EXISTS ->
          new Formula.Binding(Binder.EXISTS, it.bounds(), marking.apply(it.body()));
      case Formula.If(var condition, var then, var otherwise) -> {
        var arms =
            alternatives(Stream.of(then, otherwise).filter(Objects::nonNull).toList(), marking);
        yield new Formula.If(condition, arms.getFirst(), otherwise == null ? null : arms.getLast());
      }
      case Formula.Let it -> {
        localDefinitions.addAll(it.definitions());
        yield new Formula.Let(it.definitions(), marking.apply(it.body()));
      }
      case Formula.Instance it -> new Formula.Instance(it.substitutions(), follow(it.body()));
      default -> formula;
    };
  }

  private List<Formula> alternatives(List<Formula> formulas, UnaryOperator<Formula> marking) {
    Set<Way> before = ways;
    Set<Way> after = new HashSet<>();
    var marked = new ArrayList<Formula>();
    for (Formula formula : formulas) {
      ways = before;
      marked.add(marking.apply(formula));
      after.addAll(ways);
    }
    ways = after;
    return marked;
  }

  private Formula conjunction(List<Formula> conjuncts) {
    boolean wasInConjunction = isInConjunction;
    isInConjunction = true;
    settle();
    var marked = conjuncts.stream().map(this::follow).toList();
    isInConjunction = wasInConjunction;
    return Primitive.AND.of(marked);
  }

  private Formula followCall(Formula.Call call, OpApplNode node) {
    Set<Way> inArgument = markedParameters.get(call.symbol());
    if (inArgument != null) {
      ways =
          ways.stream()
              .flatMap(way -> inArgument.stream().map(it -> way.grouped(it.isGrouped())))
              .collect(toSet());
      marks++;
      return call;
    }
    OpDefNode operator = definitionOf(node.getOperator());
    if (operator == null) {
      return call;
    }
    if (Formulas.isAction(operator)) {
      // TLC's side sees a constant that is replaced by an action in only some conjunctions.
      return Formulas.isAction(node) || !isInConjunction
          ? enter(call, node, operator, isWrapped)
          : FOR_TLC;
    }
    return Formulas.countPassedActions(node) > 0 || hasMarkedParameter(node)
        ? enter(call, node, operator, /* wrapped= */ true)
        : call;
  }

  private Formula enter(Formula.Call call, OpApplNode node, OpDefNode operator, boolean wrapped) {
    var arguments = new ArrayList<>(call.arguments());
    boolean isPlain = Formulas.isAction(operator);
    for (int i = 0; i < arguments.size(); i++) {
      if (node.getArgs()[i] instanceof OpArgNode passed) {
        arguments.set(i, new Formula.Text(Formulas.text(passed)));
        isPlain = false;
      }
    }
    var site =
        new Site(
            operator.getName().toString(),
            call.writtenName(),
            arguments,
            isPlain ? arguments : List.of(),
            Formulas.wrapsAction(node));
    boolean wasWrapped = isWrapped;
    isWrapped = wrapped;
    Formula marked = mark(site, () -> ways.isEmpty() ? call : inside(operator, call.arguments()));
    settle();
    isWrapped = wasWrapped;
    return marked;
  }

  /// Returns a call in which the arguments and the operator's body are marked.
  private Formula inside(OpDefNode operator, List<Formula> arguments) {
    Definition called = expressions.symbols.definition(operator);
    if (called.isRecursive()) {
      return FOR_TLC;
    }
    Set<Way> before = ways;
    boolean wasWrapped = isWrapped;
    var outer = markedParameters;
    var inner = new HashMap<>(outer);
    var marked = new ArrayList<Formula>();
    isWrapped = true;
    for (int i = 0; i < arguments.size(); i++) {
      int earlier = marks;
      ways = Way.START;
      marked.add(followArgument(arguments.get(i)));
      if (marks > earlier) {
        inner.put(called.parameters().get(i), ways);
      }
    }
    isWrapped = wasWrapped || !Formulas.isAction(operator);
    ways = before;
    markedParameters = inner;
    Formula body = follow(called.body());
    markedParameters = outer;
    isWrapped = wasWrapped;
    return copy(called, body, marked);
  }

  private Formula followArgument(Formula argument) {
    if (!(expressions.sourceOf(argument) instanceof OpArgNode node)) {
      return follow(argument);
    } else if (argument instanceof Formula.Operator it
        && markedParameters.containsKey(it.symbol())) {
      ways = markedParameters.get(it.symbol());
      marks++;
    }
    OpDefNode operator = definitionOf(node.getOp());
    if (operator == null || !(Formulas.isAction(operator) || hasMarkedParameter(operator))) {
      return argument;
    }
    Definition passed = expressions.symbols.definition(operator);
    List<Formula> parameters = passed.parameters().stream().map(Symbol::of).toList();
    var site = new Site(passed.name(), passed.name(), parameters);
    Definition marked = passed.withBody(mark(site, () -> follow(passed.body())));
    return new Formula.Let(List.of(marked), new Formula.Operator(marked));
  }

  /// Passes a call, and marks the formula that stands for it.
  private Formula mark(Site site, Supplier<Formula> formula) {
    Set<Mark> all = ways.stream().map(it -> markOf(site, it)).collect(toSet());
    boolean isFinal = all.contains(Mark.ACTION);
    boolean isGroup = !Set.of(Mark.NONE, Mark.LAST_CALL).containsAll(all);
    ways =
        ways.stream()
            .filter(_ -> !isFinal)
            .map(it -> (isWrapped ? it : it.calling(site.name())).grouped(isGroup))
            .collect(toSet());
    Formula body = formula.get();
    if (!isFinal && (ways.isEmpty() || all.equals(Set.of(Mark.NONE)))) {
      return body;
    }
    marks++;
    boolean isLastCall = all.contains(Mark.LAST_CALL);
    boolean isSure = all.size() == 1 && !all.contains(Mark.FORMER);
    return new Formula.Named(
        StepName.withoutInstance(isLastCall ? site.name() : site.writtenName()),
        !isSure ? List.of(FOR_TLC) : isLastCall ? site.plainArguments() : site.arguments(),
        isFinal,
        body);
  }

  private Mark markOf(Site site, Way way) {
    if (!isWrapped && way.isSettled() && outerNames.contains(site.name())) {
      return Mark.NONE; // an action of Next that another uses as its helper
    }
    OperatorRole role = site.wraps() ? null : roles.written().get(site.name());
    if (role == OperatorRole.ACTION) {
      return Mark.ACTION;
    } else if (role == OperatorRole.GROUP_WITH_STEPS) {
      return Mark.GROUP;
    } else if (isWrapped || way.isGrouped()) {
      return Mark.NONE;
    }
    boolean hadSteps =
        Stream.of(site.name(), StepName.withoutInstance(site.name()))
            .anyMatch(
                it -> roles.listed().getOrDefault(it, OperatorRole.GROUP) != OperatorRole.GROUP);
    return hadSteps ? Mark.FORMER : way.isSettled() ? Mark.NONE : Mark.LAST_CALL;
  }

  private void settle() {
    if (!isWrapped) {
      ways = ways.stream().map(Way::settled).collect(toSet());
    }
  }

  /// Returns a call of a copy of a definition. A copy of a local one is defined at that call.
  private Formula copy(Definition original, Formula body, List<Formula> arguments) {
    Definition copy = original.withBody(body);
    Formula call = copy.of(arguments);
    return localDefinitions.contains(original) ? new Formula.Let(List.of(copy), call) : call;
  }

  private @Nullable OpDefNode definitionOf(SymbolNode name) {
    return Formulas.lookup(spec.tool(), name, Context.Empty) instanceof OpDefNode operator
            && operator.getBody() != null
        ? operator
        : null;
  }

  private boolean hasMarkedParameter(LevelNode node) {
    return !markedParameters.isEmpty()
        && node.getLevelParams().stream()
            .anyMatch(it -> markedParameters.containsKey(expressions.symbols.of(it)));
  }

  /// Whether a formula refers to a part of a definition, such as `Next!2`.
  private static boolean isSubexpression(@Nullable SemanticNode source) {
    return source instanceof OpApplNode it && SpecTree.opcode(it) == ToolGlobals.OPCODE_nop;
  }
}
