package tern.tla.child.actions;

import static tern.tla.child.tree.SpecTree.opcode;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.tla.child.tree.Formulas;
import tern.tla.child.tree.SpecTree;
import tern.tla.wire.OperatorRole;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.Action;
import tlc2.tool.ITool;
import tlc2.tool.ToolGlobals;
import tlc2.util.Context;

/// Finds the actions that the user has written in the next-state relation.
///
/// Each operator that `Next` calls is an action, unless it is a *group*, whose calls count as those
/// of `Next`. A group is a further relation such as `MCNext`, or a disjunction of operators that
/// are not shared helpers. So a PlusCal process is a group of labels, but `Poll(r) == TakeHead(r)
/// \/ Refuse(r)` is an action if `Remove(r)` may also be a `TakeHead(r)`.
///
/// The roles are found twice. Version 1.2 saw only the calls that a relation or a group *lists*
/// directly, and drivers and files may still use those names. The calls *as written* also include a
/// group's members that have guards, and actions that are passed to a wrapper.
public final class OperatorRoles {
  private static final String NEXT = "Next";
  private static final String PLUSCAL_END = "Terminating";
  private static final String LAMBDA = "LAMBDA";
  private static final int EXISTS = ToolGlobals.OPCODE_be;
  private static final Set<Integer> AND = Set.of(ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land);
  private static final Set<Integer> OR =
      Set.of(ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor, EXISTS);

  /// The built-in operators that choose among formulas. A `pair` is an arm of a `CASE`.
  private static final Set<Integer> CHOICES =
      Set.of(
          ToolGlobals.OPCODE_dl,
          ToolGlobals.OPCODE_lor,
          EXISTS,
          ToolGlobals.OPCODE_ite,
          ToolGlobals.OPCODE_case,
          ToolGlobals.OPCODE_pair);

  private final ITool tool;
  private final boolean asWritten;
  private final Map<String, OperatorRole> roles = new TreeMap<>();
  private final Map<String, SemanticNode> bodies = new HashMap<>();

  /// For each operator, the names under which it is a member of groups.
  private final Map<String, Set<String>> writtenNames = new HashMap<>();

  /// The operator that the configuration names as the next-state relation, if it names one.
  private final @Nullable OpDefNode root;

  /// For each operator, the operators that have it as an alternative.
  private final Map<OpDefNode, Set<OpDefNode>> choosers = new HashMap<>();

  /// For each operator, the operators that call it, as an alternative or as a conjunct.
  private final Map<OpDefNode, Set<OpDefNode>> callers = new HashMap<>();

  private OperatorRoles(ITool tool, Action next, boolean asWritten) {
    this.tool = tool;
    this.asWritten = asWritten;
    OpDefNode named = next.getOpDef();
    SemanticNode relation = next.pred;
    while (relation instanceof SubstInNode instance) { // the specification is in an INSTANCE
      relation = instance.getBody();
    }
    this.root = named != null && Formulas.isAction(named) ? named : callee(relation).orElse(null);
    Stream<SemanticNode> calls = SpecTree.ofSteps(tool).nodes();
    Stream.concat(Stream.ofNullable(root), calls.flatMap(it -> callee(it).stream()))
        .distinct()
        .forEach(this::noteCalls);
    if (root != null) {
      noteWrittenName(relation);
      add(root);
    } else { // the specification has the relation itself, as in [][A \/ B]_vars
      addRelation(ActionSplitter.name(next.getOpDef()), next.pred);
    }
  }

  /// The roles in a next-state relation. A helper has none.
  ///
  /// @param listed the role of each operator in version 1.2
  /// @param written the role of each operator as written
  /// @param bodies the definition of each operator that has a role as written
  /// @param stepNames the names that steps can have as written
  public record Roles(
      Map<String, OperatorRole> listed,
      Map<String, OperatorRole> written,
      Map<String, SemanticNode> bodies,
      Set<String> stepNames) {
    /// Returns the names of the operators whose role is `ACTION` as written.
    Set<String> actions() {
      return written.keySet().stream()
          .filter(it -> written.get(it) == OperatorRole.ACTION)
          .collect(Collectors.toSet());
    }

    /// Whether an operator had another role in version 1.2.
    boolean differ(String operator) {
      return listed.get(operator) != written.get(operator);
    }

    List<SemanticNode> actionBodies() {
      return actions().stream().map(bodies::get).toList();
    }
  }

  static Roles of(ITool tool) {
    Action next = tool.getNextStateSpec();
    if (next == null) {
      return new Roles(Map.of(), Map.of(), Map.of(), Set.of());
    }
    var listed = new OperatorRoles(tool, next, /* asWritten= */ false);
    var written = new OperatorRoles(tool, next, /* asWritten= */ true);
    return new Roles(listed.roles, written.roles, written.bodies, written.stepNames());
  }

  private Set<String> stepNames() {
    return roles.keySet().stream()
        .filter(it -> roles.get(it) != OperatorRole.GROUP)
        .flatMap(it -> writtenNames.getOrDefault(it, Set.of(it)).stream())
        .collect(Collectors.toSet());
  }

  private void noteWrittenName(SemanticNode formula) {
    if (formula instanceof OpApplNode call) {
      callee(call)
          .ifPresent(operator ->
              writtenNames
                  .computeIfAbsent(operator.getName().toString(), _ -> new HashSet<>())
                  .add(Call.writtenName(operator, call)));
    }
  }

  /// Adds an operator to the [#choosers] and [#callers] of the actions that it calls.
  private void noteCalls(OpDefNode caller) {
    SemanticNode body = caller.getBody();
    note(
        choosers,
        caller,
        isNext(caller) || caller.equals(root) ? alternatives(body) : parts(body, CHOICES));
    note(callers, caller, parts(body, Formulas.CONNECTIVES));
  }

  private void note(
      Map<OpDefNode, Set<OpDefNode>> users, OpDefNode user, List<SemanticNode> calls) {
    for (OpDefNode it : callees(calls)) {
      users.computeIfAbsent(it.getSource(), _ -> new HashSet<>()).add(user.getSource());
    }
  }

  /// Whether several operators use `operator`, not counting its `siblings`.
  private static boolean isShared(
      Map<OpDefNode, Set<OpDefNode>> users, OpDefNode operator, List<OpDefNode> siblings) {
    var others = new HashSet<>(users.getOrDefault(operator.getSource(), Set.of()));
    siblings.forEach(it -> others.remove(it.getSource()));
    return others.size() > 1;
  }

  /// Gives an operator its role, and if it is a group, also its members.
  private void add(OpDefNode operator) {
    String name = operator.getName().toString();
    if (roles.putIfAbsent(name, OperatorRole.ACTION) != null) {
      return;
    }
    bodies.put(name, operator.getBody());
    if (isRelation(operator)) {
      addRelation(name, operator.getBody());
    } else if (name.equals(PLUSCAL_END) && changesNothing(operator.getBody())) {
      addGroup(name, List.of());
    } else if (isGroup(operator) || isGuardedGroup(operator)) {
      addGroup(name, disjuncts(operator));
    }
  }

  /// Adds a relation, in which a disjunct such as `UNCHANGED vars` is not a step of its own.
  private void addRelation(String name, SemanticNode body) {
    addGroup(name, alternatives(body).stream().filter(it -> !changesNothing(it)).toList());
  }

  private void addGroup(String name, List<SemanticNode> disjuncts) {
    List<OpDefNode> members = callees(disjuncts);
    boolean hasSteps = members.size() < disjuncts.size();
    roles.put(name, hasSteps ? OperatorRole.GROUP_WITH_STEPS : OperatorRole.GROUP);
    disjuncts.forEach(this::noteWrittenName);
    members.forEach(this::add);
  }

  /// Whether an operator is a next-state relation. An action may be called `ReadNext`, so such a
  /// name counts only if the operator lists several actions that are not shared helpers.
  private boolean isRelation(OpDefNode operator) {
    boolean isRoot = operator.equals(root);
    boolean hasSuffix = operator.getName().toString().endsWith(NEXT);
    if (isNext(operator) || (isRoot && hasSuffix)) {
      return true;
    }
    if (isRoot) {
      return listsSeveralActions(operator);
    }
    return hasSuffix
        && listsSeveralActions(operator)
        && !areHelpers(callees(alternatives(operator.getBody())));
  }

  private boolean listsSeveralActions(OpDefNode operator) {
    return parts(operator.getBody(), AND).stream().anyMatch(it -> breadth(it) > 1);
  }

  private static boolean isNext(OpDefNode operator) {
    return operator.getSource().getName().toString().equals(NEXT);
  }

  private boolean isGroup(OpDefNode operator) {
    List<SemanticNode> disjuncts = parts(operator.getBody(), OR);
    List<OpDefNode> members = callees(disjuncts);
    if (members.size() == disjuncts.size() && members.stream().allMatch(OperatorRoles::isNext)) {
      return !members.isEmpty();
    }
    List<SemanticNode> unsplit = parts(operator.getBody(), /* operators= */ Set.of());
    boolean isDisjunction = !disjuncts.equals(unsplit);
    // With parameters, an operator is a group only if it does nothing but list several actions.
    boolean listsActions =
        operator.getSource().getArity() == 0
            ? isDisjunction && !members.isEmpty()
            : Set.copyOf(members).size() > 1 && members.size() == disjuncts.size();
    return listsActions && !areHelpers(members);
  }

  /// Whether an operator has no parameters, and lists several actions once its guards are left out.
  private boolean isGuardedGroup(OpDefNode operator) {
    List<SemanticNode> disjuncts = disjuncts(operator);
    List<OpDefNode> members = callees(disjuncts);
    List<OpDefNode> siblings = new ArrayList<>(members);
    // Without guards or wrappers, the operator keeps its role of version 1.2.
    if (!disjuncts.equals(parts(operator.getBody(), OR, /* unwraps= */ false))) {
      siblings.addAll(reachedOnlyThrough(operator));
    }
    return asWritten
        && operator.getSource().getArity() == 0
        && Set.copyOf(members).size() > 1
        && !areHelpers(members, siblings);
  }

  /// Returns the disjuncts of a possible group. As written, `guard /\ Drop(m)` stands for its call,
  /// unless operators outside the group call `Drop` too.
  private List<SemanticNode> disjuncts(OpDefNode operator) {
    List<SemanticNode> disjuncts = parts(operator.getBody(), OR);
    if (!asWritten) {
      return disjuncts;
    }
    List<OpDefNode> inside = reachedOnlyThrough(operator);
    return disjuncts.stream().flatMap(it -> withoutGuards(it, inside).stream()).toList();
  }

  private List<SemanticNode> withoutGuards(SemanticNode disjunct, List<OpDefNode> inside) {
    List<SemanticNode> conjuncts = parts(disjunct, AND);
    if (conjuncts.size() != 1 || conjuncts.equals(List.of(disjunct))) {
      return List.of(disjunct);
    }
    List<SemanticNode> inner =
        parts(conjuncts.getFirst(), OR).stream()
            .flatMap(it -> withoutGuards(it, inside).stream())
            .toList();
    boolean hasHelper = callees(inner).stream().anyMatch(it -> isShared(callers, it, inside));
    return hasHelper ? List.of(disjunct) : inner;
  }

  /// Whether another operator has one of these as an alternative, or others call them all.
  private boolean areHelpers(List<OpDefNode> operators) {
    return areHelpers(operators, operators);
  }

  /// Like [#areHelpers(List)], but the `siblings` do not count as other operators.
  private boolean areHelpers(List<OpDefNode> operators, List<OpDefNode> siblings) {
    return operators.stream().anyMatch(it -> isShared(choosers, it, siblings))
        || operators.stream().allMatch(it -> isShared(callers, it, siblings));
  }

  /// Returns the operators that no step reaches except through `group`.
  private List<OpDefNode> reachedOnlyThrough(OpDefNode group) {
    Set<OpDefNode> found = new HashSet<>();
    List<OpDefNode> more = List.of(group.getSource());
    while (found.addAll(more)) {
      more =
          callers.entrySet().stream()
              .filter(it -> found.containsAll(it.getValue()))
              .map(Map.Entry::getKey)
              .toList();
    }
    found.remove(group.getSource());
    return List.copyOf(found);
  }

  /// Returns the alternatives of a relation. A conjunction stands for its first conjunct that calls
  /// an action, or for the broadest if the other conjuncts are common to all steps.
  private List<SemanticNode> alternatives(SemanticNode relation) {
    List<SemanticNode> choices = parts(relation, CHOICES);
    boolean isOnlyChoice = choices.size() == 1;
    return choices.stream().flatMap(it -> alternativesOfChoice(it, isOnlyChoice).stream()).toList();
  }

  private List<SemanticNode> alternativesOfChoice(SemanticNode choice, boolean isOnlyChoice) {
    List<SemanticNode> conjuncts = parts(choice, AND);
    List<SemanticNode> calling =
        conjuncts.stream().filter(it -> !callees(parts(it, CHOICES)).isEmpty()).toList();
    if (calling.isEmpty() || conjuncts.equals(List.of(choice))) {
      return List.of(choice);
    }
    return alternatives(
        isOnlyChoice
            ? Collections.max(calling, Comparator.comparingInt(this::breadth))
            : calling.getFirst());
  }

  /// Counts the actions that a disjunction calls. A further disjunction counts as two.
  private int breadth(SemanticNode formula) {
    return callees(parts(formula, OR)).stream()
        .mapToInt(it -> isNext(it) || callees(parts(it.getBody(), OR)).size() > 1 ? 2 : 1)
        .sum();
  }

  private boolean changesNothing(SemanticNode formula) {
    return parts(formula, AND).stream()
        .allMatch(
            it -> it instanceof OpApplNode call && opcode(call) == ToolGlobals.OPCODE_unchanged);
  }

  /// Splits a formula at the given built-in operators, and returns the parts that are actions.
  private List<SemanticNode> parts(@Nullable SemanticNode formula, Set<Integer> operators) {
    return parts(formula, operators, asWritten);
  }

  /// Splits a formula, and if `unwraps`, looks through wrappers and replacements.
  private List<SemanticNode> parts(
      @Nullable SemanticNode formula, Set<Integer> operators, boolean unwraps) {
    return switch (formula) {
      case null -> List.of(); // the condition of OTHER
      case LetInNode let -> parts(let.getBody(), operators, unwraps);
      case LabelNode label -> parts(label.getBody(), operators, unwraps);
      case SubstInNode instance -> parts(instance.getBody(), operators, unwraps);
      case OpApplNode call when operators.contains(opcode(call)) ->
          Stream.of(call.getArgs()).flatMap(it -> parts(it, operators, unwraps).stream()).toList();
      case OpApplNode call when unwraps && Formulas.wrapsAction(call) ->
          Stream.of(call.getArgs()).flatMap(it -> parts(it, operators, unwraps).stream()).toList();
      case OpApplNode call when unwraps && isReplaced(call) ->
          callee(call).isPresent() || Formulas.bindsPrimed(call) ? List.of(call) : List.of();
      case OpArgNode argument
          when argument.getOp() instanceof OpDefNode operator
              && operator.getName().toString().equals(LAMBDA) ->
          parts(operator.getBody(), operators, unwraps);
      default -> Formulas.isAction(formula) ? List.of(formula) : List.of();
    };
  }

  /// Whether the configuration has replaced the operator of a call, as in `Drop <- Never`. The
  /// replacement then decides whether the call is an action.
  private boolean isReplaced(OpApplNode call) {
    return opcode(call) == SpecTree.NOT_BUILT_IN
        && !call.getOperator().equals(Formulas.lookup(tool, call.getOperator(), Context.Empty));
  }

  private List<OpDefNode> callees(List<SemanticNode> formulas) {
    return formulas.stream().flatMap(it -> callee(it).stream()).toList();
  }

  /// Returns the action that a formula calls, if the formula is such a call.
  private Optional<OpDefNode> callee(SemanticNode formula) {
    SymbolNode name =
        switch (formula) {
          case OpApplNode call when opcode(call) == SpecTree.NOT_BUILT_IN -> call.getOperator();
          case OpArgNode argument when asWritten -> argument.getOp();
          default -> null;
        };
    return name != null
            && Formulas.lookup(tool, name, Context.Empty) instanceof OpDefNode operator
            && (Formulas.isAction(operator) || combinesActions(formula))
            && operator.getBody() != null
        ? Optional.of(operator)
        : Optional.empty();
  }

  /// Whether a call such as `Both(Add(k), Count)` counts as an action of its own.
  private boolean combinesActions(SemanticNode formula) {
    return asWritten && formula instanceof OpApplNode call && Formulas.countPassedActions(call) > 1;
  }
}
