package tern.checker.tlc.child;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.wire.ActionSignature;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.Action;
import tlc2.tool.ITool;
import tlc2.tool.ToolGlobals;
import tlc2.util.Context;

/// Finds the names that an action binds with `\E`, also in the actions that it calls. A quantifier
/// whose body has no primed variable is a condition, and so does not count.
final class ChoiceNames {
  private final ITool tool;
  private final IdentityHashMap<SemanticNode, List<String>> known = new IdentityHashMap<>();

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
    SpecTree tree = new SpecTree(tool, List.of(next.pred));
    for (OpApplNode call : tree.callsOf(SpecTree.NOT_BUILT_IN).toList()) {
      if (tree.lookup(call.getOperator()) instanceof OpDefNode operator
          && Formulas.isAction(operator)) {
        var parameters = Stream.of(operator.getParams()).map(it -> it.getName().toString());
        var signature = new ActionSignature(parameters.toList(), in(operator.getBody()));
        Call.of(operator, call, Context.Empty)
            .names()
            .forEach(name -> signatures.merge(name, signature, ActionSignature::merge));
      }
    }
    signatures.putIfAbsent(
        ActionSplitter.name(next.getOpDef()), new ActionSignature(List.of(), in(next.pred)));
    return signatures;
  }

  /// Returns the distinct names, in the order in which TLC meets them.
  List<String> in(@Nullable SemanticNode formula) {
    if (formula == null || !Formulas.isAction(formula)) {
      return List.of();
    }
    List<String> names = known.get(formula);
    if (names == null) {
      known.put(formula, List.of()); // ends the search in a recursive operator
      var inner = parts(formula).flatMap(it -> in(it).stream());
      names = Stream.concat(boundBy(formula), inner).distinct().toList();
      known.put(formula, names);
    }
    return names;
  }

  private static Stream<String> boundBy(SemanticNode formula) {
    return formula instanceof OpApplNode call && SpecTree.opcode(call) == ToolGlobals.OPCODE_be
        ? Formulas.boundNames(call).map(it -> it.getName().toString())
        : Stream.empty();
  }

  private Stream<SemanticNode> parts(SemanticNode formula) {
    return switch (formula) {
      case LetInNode let -> Stream.of(let.getBody());
      case LabelNode label -> Stream.of(label.getBody());
      case SubstInNode instance -> Stream.of(instance.getBody());
      case OpApplNode call when Formulas.CONNECTIVES.contains(SpecTree.opcode(call)) ->
          Stream.of(call.getArgs());
      case OpApplNode call
          when SpecTree.opcode(call) == SpecTree.NOT_BUILT_IN
              && Formulas.lookup(tool, call.getOperator(), Context.Empty)
                  instanceof OpDefNode operator ->
          Stream.concat(Stream.ofNullable(operator.getBody()), Stream.of(call.getArgs()));
      default -> Stream.empty();
    };
  }
}
