package tern.tla.child.explain;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.checker.tlc.StepName;
import tern.checker.value.ByteWriter;
import tern.tla.child.actions.ActionSplitter;
import tern.tla.child.actions.LoadedSpec;
import tern.tla.child.tree.Formulas;
import tern.tla.child.tree.SpecTree;
import tern.tla.child.values.TlcEncoder;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.Action;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;

/// Finds the conjuncts at which the actions of a spec fail in one state. It follows the next-state
/// relation as TLC does, but passes over whatever reads a primed variable.
public final class FalseGuards {
  /// The number of formulas after which the search ends.
  private static final int MAX_FORMULAS = 200_000;

  /// The number of failures that are reported, of which those that have got furthest come first.
  private static final int MAX_FAILURES = 300;

  private final List<Failure> failures = new ArrayList<>();

  /// The choices of each branch that has passed all its guards, and each beginning of them.
  private final Set<List<?>> enabled = new HashSet<>();

  private final IdentityHashMap<OpDefNode, List<String>> changed = new IdentityHashMap<>();
  private final ITool tool;
  private int formulas;

  private record Call(OpDefNode operator, String name, List<Value> arguments) {}

  /// The way to a formula.
  ///
  /// @param choices the values that `\E` has bound
  /// @param guards the number of guards that it has passed
  private record Branch(List<Call> calls, List<Value> choices, int guards) {
    Branch calling(Call call) {
      return new Branch(Stream.concat(calls.stream(), Stream.of(call)).toList(), choices, guards);
    }

    Branch choosing(Stream<Value> values) {
      return new Branch(calls, Stream.concat(choices.stream(), values).toList(), guards);
    }

    Branch pastGuard() {
      return new Branch(calls, choices, guards + 1);
    }

    /// Returns a key for the first `count` choices of this branch's action.
    List<?> key(int count, Set<String> actions) {
      var action = calls.stream().filter(it -> actions.contains(it.name)).limit(1);
      return List.of(
          action.map(it -> it.name + it.arguments).toList(), choices.subList(0, count).toString());
    }
  }

  private record Failure(Branch branch, Supplier<Optional<String>> line) {}

  private FalseGuards(ITool tool) {
    this.tool = tool;
  }

  /// Writes the failures in the form that the parent reads as a list of `FalseGuard`s.
  public static void write(LoadedSpec spec, TLCState state, ByteWriter out, TlcEncoder encoder) {
    var search = new FalseGuards(spec.tool());
    var actions = spec.roles().stepNames().stream().map(StepName::withoutInstance).collect(toSet());
    Action next = ((Tool) spec.tool()).getNextStateSpec();
    var root = new Call(next.getOpDef(), ActionSplitter.name(next.getOpDef()), List.of());
    var start = new Branch(List.of(), List.of(), /* guards= */ 0);
    search.follow(
        next.pred,
        PartScope.outermost(spec.tool(), state).with(next.con),
        root.name.equals(ActionSplitter.NEXT) ? start : start.calling(root),
        end ->
            IntStream.rangeClosed(0, end.choices.size())
                .forEach(count -> search.enabled.add(end.key(count, actions))));
    var reported =
        search.failures.stream()
            .filter(
                it -> !search.enabled.contains(it.branch.key(it.branch.choices.size(), actions)))
            .sorted(Comparator.comparingInt(it -> -it.branch.guards))
            .limit(MAX_FAILURES)
            .toList();
    out.writeCount(reported.size());
    reported.forEach(it -> search.write(it, out, encoder));
  }

  private void write(Failure failure, ByteWriter out, TlcEncoder encoder) {
    Consumer<List<Value>> values =
        all -> {
          out.writeCount(all.size());
          all.forEach(encoder::writeChoice);
        };
    out.writeCount(failure.branch.calls.size());
    for (Call call : failure.branch.calls) {
      out.writeString(call.name);
      values.accept(call.arguments);
      var variables = changed.computeIfAbsent(call.operator, this::primedIn);
      out.writeCount(variables.size());
      variables.forEach(out::writeString);
    }
    values.accept(failure.branch.choices);
    out.writeCount(failure.branch.guards);
    out.writeString(orEmpty(failure.line).flatMap(it -> it).orElse(""));
  }

  /// Returns the names of the variables that an action primes, other than by `UNCHANGED`.
  private List<String> primedIn(OpDefNode action) {
    var primed =
        new SpecTree(tool, List.of(action.getBody()))
            .callsOf(ToolGlobals.OPCODE_prime)
            .map(it -> it.getArgs()[0]);
    return new SpecTree(tool, primed.toList())
        .calls().stream()
            .map(OpApplNode::getOperator)
            .filter(it -> it.getKind() == ASTConstants.VariableDeclKind)
            .map(it -> it.getName().toString())
            .distinct()
            .toList();
  }

  /// Passes each branch that satisfies a formula to `then`.
  private void follow(SemanticNode formula, PartScope scope, Branch branch, Consumer<Branch> then) {
    if (++formulas > MAX_FORMULAS) {
      return;
    }
    if (Formulas.isAction(formula, scope.bound())) {
      followParts(formula, scope, branch, then);
    } else {
      test(formula, scope, branch, then);
    }
  }

  private void followParts(
      SemanticNode formula, PartScope scope, Branch branch, Consumer<Branch> then) {
    switch (formula) {
      case LabelNode label -> follow(label.getBody(), scope, branch, then);
      case LetInNode let -> {
        scope.noteOrigins(let);
        follow(let.getBody(), scope, branch, then);
      }
      case SubstInNode instance -> follow(instance.getBody(), scope.inside(instance), branch, then);
      case OpApplNode call -> followCall(call, scope, branch, then);
      default -> then.accept(branch);
    }
  }

  private void test(SemanticNode guard, PartScope scope, Branch branch, Consumer<Branch> then) {
    orEmpty(() -> scope.isTrue(guard))
        .ifPresent(holds -> {
          if (holds) {
            then.accept(branch.pastGuard());
          } else if (hasConjuncts(guard, scope)) {
            followParts(guard, scope, branch, _ -> {});
          } else {
            failures.add(new Failure(branch, () -> FailingPart.ofGuard(guard, scope)));
          }
        });
  }

  /// Whether a guard may have a first false conjunct, perhaps inside an `\E`.
  private static boolean hasConjuncts(SemanticNode guard, PartScope scope) {
    if (!(guard instanceof OpApplNode call)) {
      return guard instanceof LetInNode
          || guard instanceof LabelNode
          || guard instanceof SubstInNode;
    }
    return switch (SpecTree.opcode(call)) {
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land, ToolGlobals.OPCODE_be -> true;
      case SpecTree.NOT_BUILT_IN -> scope.meaning(call) instanceof OpDefNode it && hasBody(it);
      default -> false;
    };
  }

  private static boolean hasBody(OpDefNode operator) {
    return operator.getBody() != null && !operator.getInRecursive();
  }

  private void followCall(OpApplNode call, PartScope scope, Branch branch, Consumer<Branch> then) {
    List<SemanticNode> operands = List.of(call.getArgs());
    switch (SpecTree.opcode(call)) {
      case SpecTree.NOT_BUILT_IN -> followName(call, scope, branch, then);
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land ->
          followAll(operands, scope, branch, then);
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor ->
          operands.forEach(it -> follow(it, scope, branch, then));
      case ToolGlobals.OPCODE_be -> followExists(call, scope, branch, then);
      case ToolGlobals.OPCODE_ite ->
          orEmpty(() -> operands.get(scope.isTrue(operands.getFirst()) ? 1 : 2))
              .ifPresent(it -> follow(it, scope, branch, then));
      case ToolGlobals.OPCODE_case ->
          orEmpty(() -> FailingPart.selectedArm(call, scope))
              .flatMap(it -> it)
              .ifPresent(it -> follow(it, scope, branch, then));
      default -> then.accept(branch);
    }
  }

  private void followAll(
      List<SemanticNode> conjuncts, PartScope scope, Branch branch, Consumer<Branch> then) {
    if (conjuncts.isEmpty()) {
      then.accept(branch);
    } else {
      var rest = conjuncts.subList(1, conjuncts.size());
      follow(conjuncts.getFirst(), scope, branch, it -> followAll(rest, scope, it, then));
    }
  }

  private void followName(OpApplNode call, PartScope scope, Branch branch, Consumer<Branch> then) {
    switch (scope.meaning(call)) {
      case LazyValue argument -> follow(argument.expr, scope.with(argument.con), branch, then);
      case OpDefNode operator when hasBody(operator) -> {
        var name = StepName.withoutInstance(call.getOperator().getName().toString());
        var arguments = Stream.of(call.getArgs()).map(it -> shown(it, () -> scope.value(it)));
        var inside =
            Formulas.isAction(call)
                ? branch.calling(new Call(operator, name, arguments.toList()))
                : branch;
        follow(operator.getBody(), scope.inside(operator, call), inside, then);
      }
      default -> then.accept(branch);
    }
  }

  private void followExists(
      OpApplNode exists, PartScope scope, Branch branch, Consumer<Branch> then) {
    scope.noteOrigins(exists);
    var bindings = orEmpty(() -> scope.bindings(exists));
    if (bindings.isPresent() && bindings.get().isEmpty()) {
      failures.add(new Failure(branch, () -> FailingPart.ofEmptySet(exists, scope)));
    }
    for (Context bound : bindings.orElse(List.of())) {
      var values = Formulas.boundNames(exists).map(it -> shown(it, () -> (Value) bound.lookup(it)));
      follow(
          exists.getArgs()[0],
          scope.with(bound),
          Formulas.isAction(exists) ? branch.choosing(values) : branch,
          then);
    }
  }

  /// Returns a value, or else the text of its expression.
  private static Value shown(SemanticNode expression, Supplier<Value> value) {
    return orEmpty(value)
        .filter(PartScope::isListed)
        .orElseGet(() -> new StringValue(Formulas.text(expression)));
  }

  /// Returns a result of TLC, which may have none without the primed variables.
  private static <T> Optional<T> orEmpty(Supplier<T> evaluation) {
    try {
      return Optional.of(evaluation.get());
    } catch (RuntimeException | StackOverflowError _) {
      return Optional.empty();
    }
  }
}
