package tern.tla.child.tree;

import java.io.StringReader;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tla2sany.parser.TLAplusParser;
import tla2sany.st.Location;
import tla2sany.st.TreeNode;

/// Blanks out the proofs of a module. TLC ignores them, and nothing outside a proof can refer to
/// one, so the module keeps its meaning. Everything else keeps its line and column.
final class Proofs {
  private static final Pattern CITATION = Pattern.compile("\\b(?:BY|USE|HIDE)\\b");

  /// The names of the syntax nodes to remove. Their numbers differ between versions of TLC.
  private static final Set<String> NODES = Set.of("N_Proof", "N_TerminalProof", "N_UseOrHide");

  private static final int TAB = 8;

  private Proofs() {}

  /// Returns a module's text without proofs; empty if no proof cites anything, or if the module has
  /// a syntax error, which TLC then reports.
  static Optional<String> without(String text) {
    if (!CITATION.matcher(text).find() || !text.contains("MODULE")) {
      return Optional.empty();
    }
    TLAplusParser parser = new TLAplusParser(new StringReader(text));
    if (!parser.parse()) {
      return Optional.empty();
    }
    StringBuilder[] lines = text.lines().map(StringBuilder::new).toArray(StringBuilder[]::new);
    blankProofs(parser.rootNode(), lines);
    return Optional.of(String.join("\n", lines) + "\n");
  }

  private static void blankProofs(TreeNode node, StringBuilder[] lines) {
    TreeNode[] parts = node.heirs();
    if (parts.length > 0 && NODES.contains(node.getImage())) {
      blank(node.getLocation(), lines);
    } else {
      Stream.of(parts).forEach(part -> blankProofs(part, lines));
    }
  }

  private static void blank(Location proof, StringBuilder[] lines) {
    for (int number = proof.beginLine(); number <= proof.endLine(); number++) {
      StringBuilder line = lines[number - 1];
      int column = 0;
      for (int i = 0; i < line.length(); i++) {
        boolean tab = line.charAt(i) == '\t';
        column += tab ? TAB - column % TAB : 1;
        if (!tab
            && (number > proof.beginLine() || column >= proof.beginColumn())
            && (number < proof.endLine() || column <= proof.endColumn())) {
          line.setCharAt(i, ' ');
        }
      }
    }
  }
}
