package tern.checker.tlc.child;

import static tern.checker.tlc.child.SpecTree.opcode;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tern.checker.tlc.wire.KnownBug;
import tern.checker.tlc.wire.KnownBugSite;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.Action;
import tlc2.tool.EvalControl;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.util.Context;

/// Finds the places at which a spec uses a construct that a [KnownBug] affects.
final class KnownBugScanner {
  /// The standard operators that take a sequence.
  private static final Set<String> ON_SEQUENCES =
      Set.of("Head", "Tail", "Append", "\\o", "SubSeq", "SelectSeq", "SortSeq");

  /// The standard operators that take an operator.
  private static final Set<String> WITH_OPERATOR = Set.of("SelectSeq", "SortSeq", "BagOfAll");

  private static final Set<String> PRINTING = Set.of("Print", "PrintT");

  /// Each strong fairness condition doubles a count that TLC keeps in an `int`.
  private static final int MAX_STRONG_FAIRNESS = 30;

  private final ITool tool;
  private final SpecTree tree;

  // The expressions whose value may be a lazily updated function, a tuple, [S -> T] or Seq(S).
  private final Set<SemanticNode> lazy;
  private final Set<SemanticNode> tuples;
  private final Set<SemanticNode> functionSets;
  private final Set<SemanticNode> sequenceSets;

  /// The expressions whose value may be a result of `@@`.
  private final Set<SemanticNode> merged;

  private final Set<KnownBugSite> found = new HashSet<>();

  KnownBugScanner(ITool tool, SpecTree tree, ValueFlow flow) {
    this.tool = tool;
    this.tree = tree;
    this.lazy = flow.lazyUpdates();
    this.tuples = flow.from(tree.callsOf(ToolGlobals.OPCODE_tup));
    this.functionSets = flow.from(tree.callsOf(ToolGlobals.OPCODE_sof));
    this.sequenceSets = flow.from(tree.callsOfNative("Seq"));
    this.merged = flow.storedFrom(tree.callsOfNative("@@"));
  }

  /// Returns the sites, sorted by position.
  List<KnownBugSite> scan() {
    tree.calls().forEach(this::inspect);
    for (Action conjunct : tool.getTemporals()) {
      if (conjunct.pred instanceof OpApplNode call
          && opcode(call) == ToolGlobals.OPCODE_box
          && call.getArgs()[0].getLevel() == LevelConstants.VariableLevel) {
        add(KnownBug.ALWAYS_IN_SPEC, call);
      }
    }
    return found.stream()
        .sorted(
            Comparator.comparing(KnownBugSite::module)
                .thenComparingInt(KnownBugSite::line)
                .thenComparing(KnownBugSite::bug))
        .toList();
  }

  private void inspect(OpApplNode call) {
    var arguments = call.getArgs();
    switch (opcode(call)) {
      case SpecTree.NOT_BUILT_IN ->
          tree.nativeName(call).ifPresent(name -> inspectStandard(name, call));
      case ToolGlobals.OPCODE_eq, ToolGlobals.OPCODE_noteq -> inspectEquation(call);
      case ToolGlobals.OPCODE_in, ToolGlobals.OPCODE_notin -> {
        if (lazy.contains(arguments[0]) && sequenceSets.contains(arguments[1])) {
          add(KnownBug.LAZY_SEQUENCE, call);
        }
      }
      case ToolGlobals.OPCODE_exc -> { // [f EXCEPT ...]
        // Two functions share an update only if the first has a name.
        if (!(arguments[0] instanceof OpApplNode base && opcode(base) == ToolGlobals.OPCODE_exc)
            && lazy.contains(arguments[0])) {
          add(KnownBug.LAZY_UPDATES, call);
        }
      }
      case ToolGlobals.OPCODE_diamond, ToolGlobals.OPCODE_leadto -> {
        if (Stream.of(arguments).anyMatch(this::isConstant)) {
          add(KnownBug.CONSTANT_TEMPORAL, call);
        }
      }
      case ToolGlobals.OPCODE_bf -> { // \A x \in S : ...
        if (countStrongFairness(call, Context.Empty) > MAX_STRONG_FAIRNESS) {
          add(KnownBug.STRONG_FAIRNESS, call);
        }
      }
      default -> {}
    }
  }

  private void inspectStandard(String name, OpApplNode call) {
    var arguments = call.getArgs();
    // Only concatenation has a second sequence. The second argument of Append is an element.
    int sequenceArguments = name.equals("\\o") ? 2 : 1;
    if (ON_SEQUENCES.contains(name)
        && Stream.of(arguments).limit(sequenceArguments).anyMatch(lazy::contains)) {
      add(KnownBug.LAZY_SEQUENCE, call);
    }
    if (WITH_OPERATOR.contains(name)
        && Stream.of(arguments)
            .anyMatch(it -> it instanceof OpArgNode && it.getLevel() == LevelConstants.ActionLevel)
        && isInInstance(call)
        && isInEnabledOrFairness(call)) {
      add(KnownBug.PRIMED_LAMBDA, call);
    }
    if (PRINTING.contains(name)
        && tree.below(List.of(arguments)).stream().anyMatch(this::isNewlyMerged)) {
      add(KnownBug.PRINTED_MERGE, call);
    }
  }

  /// Whether an expression may be a result of `@@` that is not yet part of a state.
  private boolean isNewlyMerged(SemanticNode node) {
    return merged.contains(node)
        && !(node instanceof OpApplNode call && ValueFlow.isDeclared(call));
  }

  private boolean isInInstance(OpApplNode call) {
    return tree.below(tree.nodes().filter(SubstInNode.class::isInstance).toList()).contains(call);
  }

  private boolean isInEnabledOrFairness(OpApplNode call) {
    var formulas =
        tree.callsOf(ToolGlobals.OPCODE_enabled, ToolGlobals.OPCODE_wf, ToolGlobals.OPCODE_sf);
    return tree.below(formulas.toList()).contains(call);
  }

  private void inspectEquation(OpApplNode call) {
    var sides = call.getArgs();
    if (lazy.contains(sides[1]) && tuples.contains(sides[0])) {
      add(KnownBug.LAZY_SEQUENCE, call);
    }
    if (Stream.of(sides).allMatch(functionSets::contains)) {
      add(KnownBug.FUNCTION_SETS, call);
    }
  }

  /// Whether a formula is constant. A parameter has the level of a constant, but may stand for
  /// more.
  private boolean isConstant(LevelNode formula) {
    return formula.getLevel() == LevelConstants.ConstantLevel
        && tree.below(List.of(formula)).stream()
            .allMatch(part ->
                part instanceof LevelNode it && it.getLevel() == LevelConstants.ConstantLevel);
  }

  /// Counts the strong fairness conditions that a formula conjoins.
  private long countStrongFairness(SemanticNode node, Context bound) {
    if (!(node instanceof OpApplNode call) || call.getLevel() != LevelConstants.TemporalLevel) {
      return 0;
    }
    try {
      return switch (opcode(call)) {
        case SpecTree.NOT_BUILT_IN ->
            call.getOperator() instanceof OpDefNode operator
                ? countStrongFairness(operator.getBody(), bound)
                : 0;
        case ToolGlobals.OPCODE_sf -> 1;
        case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land ->
            Stream.of(call.getArgs()).mapToLong(part -> countStrongFairness(part, bound)).sum();
        case ToolGlobals.OPCODE_bf -> { // \A x \in S : ...
          var all = tool.contexts(call, bound, TLCState.Empty, TLCState.Empty, EvalControl.Clear);
          long count = 0;
          for (Context next = all.nextElement(); next != null; next = all.nextElement()) {
            count += countStrongFairness(call.getArgs()[0], next);
          }
          yield count;
        }
        default -> 0;
      };
    } catch (RuntimeException | StackOverflowError ignored) {
      // The quantified set depends on a parameter.
      return 0;
    }
  }

  private void add(KnownBug bug, SemanticNode at) {
    found.add(new KnownBugSite(bug, at.getLocation().source(), at.getLocation().beginLine()));
  }
}
