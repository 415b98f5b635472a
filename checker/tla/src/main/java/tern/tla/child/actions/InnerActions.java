package tern.tla.child.actions;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.value.ByteWriter;
import tern.tla.child.tree.Formulas;
import tern.tla.child.tree.SpecTree;
import tern.tla.child.values.TlcEncoder;
import tern.tla.wire.OperatorRole;
import tern.tla.wire.StepDetail;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.value.IValue;

/// Finds the actions that a step calls below its [NamedAction], such as a PlusCal label, or
/// `Receive(m)` in `\E m \in inbox : Receive(m)`, and on request the values that it chooses.
///
/// The methods that run for every step use loops, since streams would slow a replay noticeably.
public final class InnerActions {
  private final LoadedSpec spec;
  private final Set<String> outerNames;
  private final StepDetail detail;
  private final ChoiceNames choiceNames;

  /// The names of the actions inside which no call is looked for.
  private final Set<String> ends;

  private final IdentityHashMap<SemanticNode, Boolean> hasCalls = new IdentityHashMap<>();

  /// The successors that a piece of an action gives in the state `from`.
  public record Steps(TLCState from, Piece piece, List<TLCState> successors) {}

  public InnerActions(LoadedSpec spec, StepDetail detail) {
    this.spec = spec;
    this.ends = detail.helpers() ? Set.of() : spec.roles().actions();
    this.detail = detail;
    this.choiceNames = new ChoiceNames(spec.tool());
    this.outerNames = spec.actions().stream().map(NamedAction::name).collect(Collectors.toSet());
  }

  /// Returns an instance whose chains have all calls, but no choices.
  public static InnerActions withHelpers(LoadedSpec spec) {
    return new InnerActions(spec, StepDetail.HELPERS);
  }

  boolean keepsChoices() {
    return detail.choices();
  }

  /// Writes the chains of calls of each of these steps.
  public void write(List<Steps> all, ByteWriter out, TlcEncoder encoder) {
    for (Steps steps : all) {
      for (List<Chain> chains : chains(steps)) {
        out.writeCount(chains.size());
        chains.forEach(chain -> chain.write(out, encoder));
      }
    }
  }

  /// Returns the action that describes a step of `action` best.
  public NamedAction mainAction(NamedAction action, TLCState from, TLCState to) {
    List<Chain> chains = chains(new Steps(from, Piece.whole(action), List.of(to))).getFirst();
    return chains.isEmpty() ? action : chains.getFirst().mainCall();
  }

  /// Returns the chains of each successor.
  private List<List<Chain>> chains(Steps steps) {
    Piece piece = steps.piece();
    List<List<Chain>> chains = new ArrayList<>();
    steps.successors().forEach(_ -> chains.add(new ArrayList<>()));
    boolean search = needsSearch(piece);
    if (search || addsToOuter(piece)) {
      Branches branches =
          new Branches(spec.tool(), piece, steps.from(), steps.successors(), detail);
      for (Branch branch : search ? branches.all() : branches.unfollowed()) {
        chains.get(branch.successor()).add(chain(piece.outer(), branches, branch));
      }
    }
    return chains;
  }

  /// Whether the way to a piece says more than the name and the parameters of its outer action.
  private boolean addsToOuter(Piece piece) {
    NamedAction outer = piece.outer();
    List<Call> origin = outer.origin().calls();
    return !piece.path().calls().isEmpty()
        || outer.name().contains("!")
        || origin.getLast().arguments().size() > outer.parameters().size()
        || origin.stream().anyMatch(it -> it.isReplaced() || spec.roles().differ(it.name()))
        || !choices(outer, piece.path(), outer.name()).isEmpty();
  }

  /// Whether the chains of a piece may go on with calls or choices inside its formula.
  boolean needsSearch(Piece piece) {
    return needsSearch(piece, piece.formula());
  }

  /// Whether the chains of a piece may go on inside this part of its formula.
  boolean needsSearch(Piece piece, SemanticNode part) {
    return (!hasEnded(piece) && hasCalls(part))
        || (keepsChoices() && !choiceNames.in(part).isEmpty());
  }

  private boolean hasEnded(Piece piece) {
    NamedAction outer = piece.outer();
    if ((ends.contains(outer.name()) && !outer.origin().calls().getLast().wraps())
        || !Collections.disjoint(ends, outer.enclosing())) {
      return true;
    }
    Branch path = piece.path();
    for (int i = 0; i < path.calls().size(); i++) {
      if (ends.contains(path.calls().get(i).name()) && isShown(path, i)) {
        return true;
      }
    }
    return false;
  }

  /// Whether a call belongs to its chain. If Timeout calls Restart, and Next calls both, a class
  /// must tell the two apart.
  private boolean isShown(Branch branch, int index) {
    return !branch.isHelper(index) || !outerNames.contains(branch.calls().get(index).name());
  }

  private boolean hasCalls(SemanticNode formula) {
    return hasCalls.computeIfAbsent(
        formula, it -> called(spec.tool(), List.of(it)).findAny().isPresent());
  }

  /// Returns every name that a step of the spec may have.
  static Set<String> names(LoadedSpec spec) {
    List<SemanticNode> formulas = spec.actions().stream().map(it -> it.action().pred).toList();
    Stream<String> replaced =
        spec.actions().stream()
            .flatMap(it -> it.origin().calls().stream())
            .filter(Call::isReplaced)
            .map(Call::writtenName);
    return Stream.of(
            spec.actions().stream().map(NamedAction::name), replaced, called(spec.tool(), formulas))
        .flatMap(names -> names.flatMap(it -> Call.spellings(it).stream()))
        .collect(Collectors.toSet());
  }

  /// Returns the names that a chain without helpers may leave out.
  static Set<String> helpers(LoadedSpec spec) {
    return called(spec.tool(), spec.roles().actionBodies())
        .flatMap(it -> Call.spellings(it).stream())
        .collect(Collectors.toSet());
  }

  /// Returns the plain names under which the next-state relation calls several actions, such as
  /// `Put` for `Put \/ Left!Put`. The relation's own name is left out, since it always runs.
  static List<String> sharedNames(ITool tool) {
    var tree = SpecTree.ofSteps(tool);
    Set<SemanticNode> operators = Collections.newSetFromMap(new IdentityHashMap<>());
    List<String> names = new ArrayList<>();
    for (OpApplNode call : tree.calls()) {
      if (Formulas.isAction(call.getOperator()) && operators.add(call.getOperator())) {
        names.add(call.getOperator().getName().toString());
      }
    }
    List<String> plain = names.stream().map(it -> Call.spellings(it).getLast()).toList();
    return names.stream()
        .filter(it -> Collections.frequency(plain, it) > 1 && !it.equals(ActionSplitter.NEXT))
        .distinct()
        .sorted()
        .toList();
  }

  /// Returns the names of the actions that these formulas may call.
  private static Stream<String> called(ITool tool, List<SemanticNode> formulas) {
    SpecTree tree = new SpecTree(tool, formulas);
    return tree.nodes()
        .flatMap(node ->
            switch (node) {
              case OpApplNode call
                  when SpecTree.opcode(call) == SpecTree.NOT_BUILT_IN
                      && tree.lookup(call.getOperator()) instanceof OpDefNode operator
                      && Formulas.isAction(operator) ->
                  Stream.of(operator.getName().toString(), Call.writtenName(operator, call));
              case OpArgNode argument when Formulas.isAction(argument) ->
                  Stream.of(argument.getName().toString());
              default -> Stream.empty();
            });
  }

  /// Returns the chain of a branch. Its main action is the last one before the helpers.
  private Chain chain(NamedAction outer, Branches branches, Branch branch) {
    List<NamedAction> calls = new ArrayList<>(spelt(outer.name(), outer.parameters(), outer));
    List<NamedAction> helpers = new ArrayList<>();
    List<NamedAction> wrapped = new ArrayList<>();
    for (int i = 0; i < branch.calls().size(); i++) {
      Call call = branch.calls().get(i);
      if (isShown(branch, i)) {
        List<NamedAction> spelt = spelt(call.name(), branches.parameters(call, branch), outer);
        List<NamedAction> unwrapped = branch.isHelper(i) ? helpers : calls;
        (call.isWrapped() ? wrapped : unwrapped).addAll(spelt);
      }
    }
    int main = calls.size() - 1;
    calls.addAll(helpers);
    int direct = calls.size();
    calls.addAll(wrapped);
    List<Call> candidates = namingCandidates(outer, branch);
    Call listed = naming(candidates, Call::isWrapped, spec.roles().listed());
    Call own = naming(candidates, Call::wraps, spec.roles().written());
    NamedAction written =
        own == null || (own.equals(listed) && isListedAsWritten(own, calls))
            ? null
            : outer.inner(own.writtenName(), branches.writtenParameters(own, branch));
    List<Call> replaced = new ArrayList<>();
    for (Call call : candidates) {
      if (call.isReplaced()) {
        replaced.add(call);
      }
      if (!hasAsWritten(calls, call)) {
        calls.addAll(spelt(call.writtenName(), branches.writtenParameters(call, branch), outer));
      }
    }
    var choices = choices(outer, branch, calls.get(main).name());
    return new Chain(calls, main, direct, written, replaced, choices);
  }

  /// Whether a chain has a call under its written name and with all its arguments. The parent adds
  /// the enclosing operators, which have none.
  private static boolean hasAsWritten(List<NamedAction> chain, Call call) {
    int arity = call.arguments().size();
    for (NamedAction action : chain) {
      if (action.name().equals(call.writtenName()) && action.parameters().size() == arity) {
        return true;
      }
    }
    return arity == 0 && !call.isReplaced();
  }

  /// Whether the parent finds a call in the `chain` with its written name and all its arguments.
  private static boolean isListedAsWritten(Call call, List<NamedAction> chain) {
    if (call.isReplaced()) {
      return false;
    }
    for (NamedAction action : chain) {
      if (action.name().equals(call.name())) {
        return action.parameters().size() == call.arguments().size();
      }
    }
    return true;
  }

  /// Returns the calls of a branch that may name its step, outermost first.
  private List<Call> namingCandidates(NamedAction outer, Branch branch) {
    List<Call> calls = new ArrayList<>(outer.origin().calls());
    calls.removeIf(it -> !it.name().equals(outer.name()) && !outer.enclosing().contains(it.name()));
    for (int i = 0; i < branch.calls().size(); i++) {
      if (isShown(branch, i) || branch.calls().get(i).isWrapped()) {
        calls.add(branch.calls().get(i));
      }
    }
    return calls;
  }

  private static @Nullable Call naming(
      List<Call> calls, Predicate<Call> skipped, Map<String, OperatorRole> roles) {
    int index =
        OperatorRole.namingIndex(calls, it -> skipped.test(it) ? null : roles.get(it.name()));
    return index < 0 ? null : calls.get(index);
  }

  /// Returns the choices of a branch. A choice of `Next` itself is the argument of an action, and
  /// is left out unless the step has no other `name` than `Next`.
  private List<Branch.Bound> choices(NamedAction outer, Branch branch, String name) {
    if (!keepsChoices()) {
      return List.of();
    }
    String relation = ActionSplitter.NEXT;
    List<Branch.Bound> choices = new ArrayList<>(outer.origin().choices());
    choices.addAll(branch.choices());
    if (!name.equals(relation)) {
      choices.removeIf(it -> it.owners().getLast().name().equals(relation));
    }
    return Collections.unmodifiableList(choices);
  }

  /// Returns a call inside `outer` under each of the spellings of its name.
  private static List<NamedAction> spelt(String name, List<IValue> parameters, NamedAction outer) {
    List<NamedAction> calls = new ArrayList<>();
    Call.spellings(name).forEach(it -> calls.add(outer.inner(it, parameters)));
    return calls;
  }
}
