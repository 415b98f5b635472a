package tern.cli.teach.lesson;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.node.BlockQuote;
import org.commonmark.node.BulletList;
import org.commonmark.node.Code;
import org.commonmark.node.Emphasis;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Link;
import org.commonmark.node.ListBlock;
import org.commonmark.node.ListItem;
import org.commonmark.node.Node;
import org.commonmark.node.OrderedList;
import org.commonmark.node.Paragraph;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.StrongEmphasis;
import org.commonmark.node.Text;
import org.commonmark.node.ThematicBreak;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;

/// Converts Markdown to the trees that the page renders. A tree is a string, or a list of a tag and
/// its content. HTML stays text, and an image becomes its description.
public final class MarkdownTree {
  /// The parser. It has no indented code blocks, so that an indented paragraph stays a paragraph.
  private static final Parser PARSER =
      Parser.builder()
          .enabledBlockTypes(
              new LinkedHashSet<>( // in order of precedence: `---` under a text makes it a heading
                  List.of(
                      BlockQuote.class,
                      Heading.class,
                      FencedCodeBlock.class,
                      ThematicBreak.class,
                      ListBlock.class)))
          .includeSourceSpans(IncludeSourceSpans.BLOCKS)
          .maxOpenBlockParsers(20)
          .maxInlineNesting(20)
          .build();

  private MarkdownTree() {}

  /// Returns the trees of a Markdown text.
  public static List<Object> of(String markdown) {
    return ofNodes(blocks(markdown));
  }

  static List<Node> blocks(String markdown) {
    return children(PARSER.parse(markdown));
  }

  static List<Node> children(Node parent) {
    return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNext).toList();
  }

  /// Returns the trees of some nodes, with adjacent strings joined.
  static List<Object> ofNodes(List<Node> nodes) {
    var trees = new ArrayList<Object>();
    for (var tree : nodes.stream().flatMap(node -> trees(node).stream()).toList()) {
      boolean joins =
          tree instanceof String && !trees.isEmpty() && trees.getLast() instanceof String;
      trees.add(joins ? trees.removeLast() + (String) tree : tree);
    }
    return trees;
  }

  /// Returns the text of a node without its markup.
  static String plain(Node node) {
    return switch (node) {
      case Code code -> code.getLiteral();
      case Text _, HtmlInline _, SoftLineBreak _ -> (String) trees(node).getFirst();
      default -> children(node).stream().map(MarkdownTree::plain).collect(Collectors.joining());
    };
  }

  /// Returns the tree of a node, or the trees of its children if the page has no tag for it.
  private static List<Object> trees(Node node) {
    return switch (node) {
      case Text text -> List.of(text.getLiteral());
      case HtmlInline html -> List.of(html.getLiteral());
      case SoftLineBreak _ -> List.of(" ");
      case HardLineBreak _ -> element(node, "br");
      case Code code -> element(node, "code", code.getLiteral());
      case FencedCodeBlock it ->
          element(node, "pre", it.getLiteral().stripTrailing(), it.getInfo());
      case Link link when link.getDestination().matches("(?i)(https?://|#).*") ->
          element(node, "a", link.getDestination());
      case Emphasis _ -> element(node, "em");
      case StrongEmphasis _ -> element(node, "strong");
      case Paragraph _ -> element(node, "p");
      case Heading _ -> element(node, "h");
      case BlockQuote _ -> element(node, "quote");
      case OrderedList list when !Objects.equals(list.getMarkerStartNumber(), 1) ->
          element(node, "olFrom", String.valueOf(list.getMarkerStartNumber()));
      case ListBlock _ -> element(node, node instanceof BulletList ? "ul" : "ol");
      case ListItem _ -> element(node, "li");
      default -> ofNodes(children(node));
    };
  }

  /// Returns a single tree: the tag and attributes in `head`, and then the trees of the children.
  private static List<Object> element(Node node, String... head) {
    return List.of(Stream.concat(Stream.of(head), ofNodes(children(node)).stream()).toList());
  }
}
