package tern.tla.syntax;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tla2sany.st.SyntaxTreeConstants;
import tla2sany.st.TreeNode;

/// Finds the strings that some definitions compare, but do not produce themselves.
public final class ComparedStrings {
  private static final Set<String> COMPARISONS =
      Set.of("=", "#", "/=", "\\in", "\\notin", "\\subseteq");
  private static final Set<String> PRINTERS = Set.of("Assert", "Print", "PrintT");

  private final List<Occurrence> first = new ArrayList<>();
  private final Map<String, Set<Use>> uses = new HashMap<>();

  /// A string, with its quotes, in a definition.
  public record Occurrence(String text, Declaration definition, int line, int column) {}

  private enum Use {
    /// An operand of a comparison, or an element of one.
    COMPARED,
    /// The value of a parameter or a name, which is probably compared elsewhere.
    PASSED,
    /// Any other use, such as a branch's result or a message.
    PRODUCED
  }

  private ComparedStrings() {}

  /// Returns the first occurrence of each such string. One that is both passed and compared may be
  /// compared with itself, and is left out.
  public static List<Occurrence> in(ParsedSpec spec, List<Declaration> definitions) {
    var strings = new ComparedStrings();
    definitions.forEach(
        it -> spec.statement(it).ifPresent(tree -> strings.visit(tree, Use.PASSED, it)));
    strings.uses.values().removeIf(it -> it.size() > 1 || it.contains(Use.PRODUCED));
    return strings.first.stream().filter(it -> strings.uses.containsKey(it.text())).toList();
  }

  private void visit(TreeNode node, Use use, Declaration definition) {
    if (node.isKind(SyntaxTreeConstants.N_String)) {
      var text = Trees.text(node);
      var at = node.getLocation();
      if (!uses.containsKey(text)) {
        first.add(new Occurrence(text, definition, at.beginLine(), at.beginColumn()));
      }
      uses.computeIfAbsent(text, _ -> EnumSet.noneOf(Use.class)).add(use);
    }
    for (var part : node.heirs()) {
      visit(part, useOfParts(node, use), definition);
    }
  }

  private static Use useOfParts(TreeNode node, Use own) {
    return switch (node.getImage()) {
      case "N_InfixExpr" ->
          COMPARISONS.contains(Trees.text(node.heirs()[1])) ? Use.COMPARED : Use.PRODUCED;
      case "N_OpApplication" ->
          PRINTERS.contains(Trees.text(node.heirs()[0])) ? Use.PRODUCED : Use.PASSED;
      case "N_OperatorDefinition", "N_QuantBound" -> Use.PASSED;
      case "N_OpArgs", "N_ParenExpr", "N_SetEnumerate" -> own;
      default -> Use.PRODUCED;
    };
  }
}
