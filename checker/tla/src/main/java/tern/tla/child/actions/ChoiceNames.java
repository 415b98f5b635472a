package tern.tla.child.actions;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.tla.child.tree.Formulas;
import tern.tla.child.tree.SpecTree;
import tern.tla.wire.ActionSignature;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelNode;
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

/// Finds the names that an action binds with `\E`, also in the actions that it calls. A quantifier
/// whose body has no primed variable is a condition, and so does not count.
final class ChoiceNames {
  /// The built-in operators of whose arguments a step satisfies only one.
  private static final Set<Integer> ALTERNATIVES =
      Set.of(
          ToolGlobals.OPCODE_dl,
          ToolGlobals.OPCODE_lor,
          ToolGlobals.OPCODE_ite,
          ToolGlobals.OPCODE_case);

  private final ITool tool;
  private final Map<Key, List<String>> known = new HashMap<>();

  private record Key(SemanticNode formula, Set<SymbolNode> primed) {}

  ChoiceNames(ITool tool) {
    this.tool = tool;
  }

  /// Returns the signature of each action that the next-state relation may call, under all its
  /// names.
  Map<String, ActionSignature> signatures() {
    Map<String, ActionSignature> signatures = new HashMap<>();
    Action next = tool.getNextStateSpec();
    if (next == null) {
      return signatures;
    }
    SpecTree tree = SpecTree.ofSteps(tool);
    for (OpApplNode call : tree.callsOf(SpecTree.NOT_BUILT_IN).toList()) {
      if (tree.lookup(call.getOperator()) instanceof OpDefNode operator
          && (Formulas.isAction(operator) || Formulas.isAction(call))) {
        var parameters = Stream.of(operator.getParams()).map(it -> it.getName().toString());
        var signature = new ActionSignature(parameters.toList(), inCall(call, Set.of()));
        Call.of(operator, call, Context.Empty)
            .names()
            .forEach(name -> signatures.merge(name, signature, ActionSignature::merge));
      }
    }
    signatures.putIfAbsent(
        ActionSplitter.name(next.getOpDef()), new ActionSignature(List.of(), in(next.pred)));
    return signatures;
  }

  /// Returns the names in the order in which TLC meets them. A name is repeated if one step may
  /// bind it several times.
  List<String> in(@Nullable SemanticNode formula) {
    return in(formula, Set.of());
  }

  /// Returns the names in a formula whose parameters `primed` stand for primed expressions.
  private List<String> in(@Nullable SemanticNode formula, Set<SymbolNode> primed) {
    if (formula instanceof SubstInNode instance) { // one that TLC has added has no level
      return in(instance.getBody(), primed);
    }
    if (formula == null || !isAction(formula, primed)) {
      return List.of();
    }
    var key = new Key(formula, primed);
    List<String> names = known.get(key);
    if (names == null) {
      known.put(key, List.of()); // ends the search in a recursive operator
      names = find(formula, primed);
      known.put(key, names);
    }
    return names;
  }

  private static boolean isAction(SemanticNode formula, Set<SymbolNode> primed) {
    return Formulas.isAction(formula)
        || (formula instanceof LevelNode it && !Collections.disjoint(primed, it.getLevelParams()));
  }

  private List<String> find(SemanticNode formula, Set<SymbolNode> primed) {
    return switch (formula) {
      case LetInNode let -> in(let.getBody(), primed);
      case LabelNode label -> in(label.getBody(), primed);
      case OpArgNode argument when argument.getOp() instanceof OpDefNode operator ->
          in(operator.getBody(), primed);
      case OpApplNode call -> inCall(call, primed);
      default -> List.of();
    };
  }

  private List<String> inCall(OpApplNode call, Set<SymbolNode> primed) {
    int opcode = SpecTree.opcode(call);
    List<String> names = new ArrayList<>();
    if (opcode == ToolGlobals.OPCODE_be) {
      Formulas.boundNames(call).forEach(it -> names.add(it.getName().toString()));
    } else if (opcode == SpecTree.NOT_BUILT_IN) {
      names.addAll(inOperator(call, primed));
    } else if (!Formulas.CONNECTIVES.contains(opcode) && !Formulas.ENCLOSING.contains(opcode)) {
      return names;
    }
    for (SemanticNode argument : call.getArgs()) {
      List<String> more = new ArrayList<>(in(argument, primed));
      if (ALTERNATIVES.contains(opcode)) {
        names.forEach(more::remove);
      }
      names.addAll(more);
    }
    return names;
  }

  private List<String> inOperator(OpApplNode call, Set<SymbolNode> primed) {
    if (!(Formulas.lookup(tool, call.getOperator(), Context.Empty) instanceof OpDefNode operator)) {
      return List.of();
    }
    Set<SymbolNode> inside = new HashSet<>(primed); // an operator of a LET sees them too
    for (int i = 0; i < call.getArgs().length; i++) {
      if (isAction(call.getArgs()[i], primed)) {
        inside.add(operator.getParams()[i]);
      }
    }
    return in(operator.getBody(), inside);
  }
}
