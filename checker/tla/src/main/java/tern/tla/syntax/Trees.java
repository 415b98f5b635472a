package tern.tla.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tern.checker.value.Value;
import tla2sany.st.SyntaxTreeConstants;
import tla2sany.st.TreeNode;

/// Queries on SANY's syntax trees.
final class Trees {
  private static final Set<String> OPTIONAL_PARTS = Set.of("N_IdPrefix", "N_Extends", "N_Body");

  private Trees() {}

  /// Returns the children of one kind, such as `N_Body`.
  static List<TreeNode> children(TreeNode node, String kind) {
    return Stream.of(node.heirs()).filter(it -> it.getImage().equals(kind)).toList();
  }

  static TreeNode last(TreeNode node) {
    return List.of(node.heirs()).getLast();
  }

  /// Returns the tokens, without the empty nodes for optional parts.
  static Stream<TreeNode> tokens(TreeNode node) {
    var tokens = new ArrayList<TreeNode>();
    addTokens(node, tokens);
    return tokens.stream();
  }

  private static void addTokens(TreeNode node, List<TreeNode> tokens) {
    var parts = node.heirs();
    if (parts.length == 0 && !OPTIONAL_PARTS.contains(node.getImage())) {
      tokens.add(node);
    }
    for (var part : parts) {
      addTokens(part, tokens);
    }
  }

  /// Returns the source text, with one space in place of any comments and whitespace.
  static String text(TreeNode node) {
    var text = new StringBuilder();
    var end = node.getLocation();
    for (var token : tokens(node).toList()) {
      var at = token.getLocation();
      boolean adjacent = at.beginLine() == end.endLine() && at.beginColumn() == end.endColumn() + 1;
      var image = token.getImage();
      text.append(adjacent || text.isEmpty() ? "" : " ")
          .append( // the parser has decoded a string's escapes
              token.isKind(SyntaxTreeConstants.N_String)
                  ? Value.of(image.substring(1, image.length() - 1))
                  : image);
      end = at;
    }
    return text.toString();
  }

  /// Returns the tokens with brackets around each node. Unlike [#text], this shows how indentation
  /// has nested the lists of conjuncts and disjuncts.
  static String structure(TreeNode node) {
    return node.heirs().length == 0
        ? node.getImage()
        : Stream.of(node.heirs()).map(Trees::structure).collect(Collectors.joining(" ", "(", ")"));
  }

  /// Returns the conjuncts of an expression, apart from `WF_` and `SF_` formulas.
  static Stream<TreeNode> conjuncts(TreeNode node) {
    var parts = node.heirs();
    return switch (node.getImage()) {
      case "N_ConjList" -> Stream.of(parts).map(Trees::last).flatMap(Trees::conjuncts);
      case "N_FairnessExpr" -> Stream.empty();
      case String kind when kind.equals("N_InfixExpr") && text(parts[1]).equals("/\\") ->
          Stream.of(parts[0], parts[2]).flatMap(Trees::conjuncts);
      default -> Stream.of(node);
    };
  }
}
