package tern.tla.child;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tern.checker.value.ByteWriter;
import tern.tla.child.actions.Conjuncts;
import tern.tla.child.actions.LoadedSpec;
import tern.tla.child.patch.LibraryOverrides;
import tern.tla.child.tree.Formulas;
import tern.tla.child.tree.SpecTree;
import tern.tla.config.ConfigFile;
import tern.tla.wire.Remark;
import tern.tla.wire.Remark.Kind;
import tern.tla.wire.ReplyKind;
import tern.tla.wire.SpecLocation;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.ITool;
import tlc2.tool.ToolGlobals;
import tlc2.util.Context;

/// Finds the [Remark]s that a spec raises before any state is evaluated. It looks at the
/// assumptions, and at the definitions that the run uses.
final class RemarkFinder {
  static final String NO_ACTION =
      "the constants leave no action, so the spec has only its initial states";

  private static final Comparator<SemanticNode> BY_POSITION =
      Comparator.comparing((SemanticNode it) -> it.getLocation().source())
          .thenComparingInt(it -> it.getLocation().beginLine());

  private final ITool tool;
  private final SpecLocation location;
  private final Optional<ConfigFile> config;
  private final List<OpDefNode> definitions;
  private final SpecTree tree;
  private final List<String> predicates;
  private final List<Remark> found = new ArrayList<>();

  private RemarkFinder(ITool tool, SpecLocation location, List<String> predicates) {
    this.tool = tool;
    this.location = location;
    this.predicates = predicates;
    var used = UsedDefinitions.of(tool, location);
    this.config = used.config();
    this.definitions = List.of(LoadedSpec.processor(tool).getRootModule().getOpDefs());
    this.tree = used.treeWith(List.of(tool.getAssumptions()), predicates);
  }

  /// Returns the remarks, with the warnings that TLC has printed so far.
  ///
  /// @param predicates the definitions that the run uses besides those of the configuration
  /// @throws FaultException if TLC would check another spec than the one that the user wrote
  static List<Remark> find(ITool tool, SpecLocation location, List<String> predicates) {
    Conjuncts.refuseInvariantOfSpec(tool);
    Console.takeOutdatedModules().forEach(it -> PlusCal.requireCurrent(it, location));
    return new RemarkFinder(tool, location, predicates).remarks();
  }

  /// Returns a [ReplyKind#REMARKS] frame with the result of [#find].
  static ByteWriter frame(ITool tool, SpecLocation location, List<String> predicates) {
    return frame(find(tool, location, predicates));
  }

  private static ByteWriter frame(List<Remark> remarks) {
    ByteWriter out = new ByteWriter();
    out.writeByte(ReplyKind.REMARKS);
    Remark.write(remarks, out);
    return out;
  }

  /// Returns a [ReplyKind#REMARKS] frame if TLC has printed warnings since the last frame.
  static Optional<ByteWriter> frameOfNewWarnings() {
    List<Remark> warnings = Console.takeWarnings();
    return warnings.isEmpty() ? Optional.empty() : Optional.of(frame(warnings));
  }

  private List<Remark> remarks() {
    findRandomOperators();
    findFixedChoices();
    findDroppedOverrides();
    config.ifPresent(this::findWeakProperties);
    if (tool.getNextStateSpec() != null && tool.getActions().length == 0) {
      var text = location.writtenModule() + ".tla: " + NO_ACTION;
      found.add(new Remark(Kind.NO_ACTION, /* subject= */ "", text));
    }
    found.addAll(Console.takeWarnings());
    return found;
  }

  private void findRandomOperators() {
    var text =
        "TLC tries only some results of %s, so the spec may have behaviours that were not checked: use \\E";
    for (String operator : RandomOperators.NAMES) {
      if (tree.usesOfNative(operator).findAny().isEmpty()) {
        continue;
      }
      var inSteps = SpecTree.ofSteps(tool).usesOfNative(operator).toList();
      var init =
          Stream.iterate(0, i -> i < tool.getInitStateSpec().size(), i -> i + 1)
              .map(i -> tool.getInitStateSpec().elementAt(i).pred);
      var atStart = new SpecTree(tool, init.toList()).usesOfNative(operator).toList();
      if (!inSteps.isEmpty()) {
        addAtFirst(inSteps.stream(), Kind.RANDOM_STEP, operator, text);
      } else if (!atStart.isEmpty()) {
        addAtFirst(atStart.stream(), Kind.RANDOM_START, operator, text);
      }
      var checked = checkedFormulas().nodes().collect(Collectors.toSet());
      addAtFirst(
          tree.usesOfNative(operator)
              .filter(
                  it -> checked.contains(it) || !(inSteps.contains(it) || atStart.contains(it))),
          Kind.RANDOM_VALUE,
          operator,
          "TLC tries only some results of %s, so this formula may have another value: use \\A or \\E");
    }
  }

  /// Returns the tree of the formulas that a run checks, which may share definitions with the
  /// steps.
  private SpecTree checkedFormulas() {
    var names = new ArrayList<>(predicates);
    config.ifPresent(it -> names.addAll(it.names(ConfigFile.CHECKS)));
    return new SpecTree(
        tool,
        definitions.stream()
            .filter(it -> names.contains(it.getName().toString()))
            .flatMap(it -> tree.meanings(it).stream())
            .toList());
  }

  /// Looks for `CHOOSE x \in S : TRUE` in an action, where `S` names a variable. That leaves out a
  /// helper such as a sum, whose set is a parameter.
  private void findFixedChoices() {
    addAtFirst(
        SpecTree.ofSteps(tool)
            .callsOf(ToolGlobals.OPCODE_bc)
            .filter(it ->
                it.getLevel() > LevelConstants.ConstantLevel
                    && Formulas.source(it.getArgs()[0]).equals("TRUE")),
        Kind.FIXED_CHOICE,
        "CHOOSE",
        "%s always takes the same element of a set, so no step takes another: if any may be taken, use \\E");
  }

  private void findDroppedOverrides() {
    var overrides = LibraryOverrides.of(location);
    if (overrides.classes().isEmpty()) {
      return;
    }
    // An operator of a LET has no override, but a name such as I occurs in many class files.
    Set<OpDefNode> local =
        tree.nodes()
            .flatMap(it -> it instanceof LetInNode let ? Stream.of(let.getLets()) : Stream.empty())
            .collect(Collectors.toSet());
    var uses = new TreeMap<String, List<SemanticNode>>();
    for (SemanticNode node : tree.nodes().toList()) {
      operatorIn(node)
          .filter(it -> !local.contains(it.getSource()))
          .filter(it -> overrides.has(it) && usesDefinition(it, overrides))
          .map(it -> it.getSource().getName().toString())
          .ifPresent(name -> uses.computeIfAbsent(name, _ -> new ArrayList<>()).add(node));
    }
    uses.forEach((operator, nodes) ->
        addAtFirst(
            nodes.stream(),
            isPlaceholder(operatorIn(nodes.getFirst()).orElseThrow().getSource())
                ? Kind.PLACEHOLDER
                : Kind.DROPPED_OVERRIDE,
            operator,
            "TLC has not loaded the library's Java override of %s, and its TLA+ definition may give another result: use a current TLC, with the override's jar first in the library"));
  }

  /// Whether a definition uses none of its parameters, and so cannot mean what its override does.
  private boolean isPlaceholder(OpDefNode operator) {
    var parameters = List.of(operator.getParams());
    return new SpecTree(tool, List.of(operator.getBody()))
        .nodes()
        .noneMatch(it ->
            (it instanceof OpApplNode call && parameters.contains(call.getOperator()))
                || (it instanceof OpArgNode argument && parameters.contains(argument.getOp())));
  }

  /// Whether TLC evaluates an operator in TLA+, and the definition is more than a call of an
  /// operator whose override it has loaded.
  private boolean usesDefinition(OpDefNode operator, LibraryOverrides overrides) {
    if (tree.isNative(operator) || !operator.equals(tree.definition(operator))) {
      return false;
    }
    return operatorIn(operator.getSource().getBody())
        .filter(it -> overrides.has(it) && !it.getInRecursive())
        .map(it -> usesDefinition(it, overrides))
        .orElse(true);
  }

  private static Optional<OpDefNode> operatorIn(SemanticNode node) {
    return switch (node) {
      case OpApplNode call when call.getOperator() instanceof OpDefNode it -> Optional.of(it);
      case OpArgNode argument when argument.getOp() instanceof OpDefNode it -> Optional.of(it);
      default -> Optional.empty();
    };
  }

  private void findWeakProperties(ConfigFile entries) {
    boolean isConstrained = !entries.names(ConfigFile.CONSTRAINTS).isEmpty();
    for (OpDefNode property : definitions) {
      String name = property.getName().toString();
      if (!entries.names(ConfigFile.PROPERTIES).contains(name)) {
        continue;
      }
      if (property.getLevel() == LevelConstants.VariableLevel) {
        addAtFirst(
            Stream.of(property),
            Kind.STATE_PROPERTY,
            name,
            "%s is a state predicate, so as a PROPERTY it is tested only in the initial states: use INVARIANT");
      } else if (isConstrained && isLiveness(property)) {
        addAtFirst(
            Stream.of(property),
            Kind.CONSTRAINED_LIVENESS,
            name,
            "%s may hold merely because a constraint cuts off the behaviours that violate it: bound the actions instead");
      }
    }
  }

  private boolean isLiveness(OpDefNode property) {
    return tree.meanings(property).stream()
        .flatMap(it -> Conjuncts.of(tool, it, Context.Empty).stream())
        .anyMatch(it -> it.form().isLiveness());
  }

  /// Adds a remark at the first of some places, if there is one. `%s` in `text` is the subject.
  private void addAtFirst(
      Stream<? extends SemanticNode> places, Kind kind, String subject, String text) {
    places
        .min(BY_POSITION)
        .map(it -> it.getLocation().source() + ".tla:" + it.getLocation().beginLine() + ": ")
        .ifPresent(place -> found.add(new Remark(kind, subject, place + text.formatted(subject))));
  }
}
