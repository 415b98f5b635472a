package tern.cli.teach.lesson;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.commonmark.node.BlockQuote;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;
import org.commonmark.node.ThematicBreak;
import org.jspecify.annotations.Nullable;
import tern.support.Excerpt;
import tern.support.Suggestions;
import tern.support.TextFiles;
import tern.support.UserError;

/// A lesson as its Markdown file states it. `docs/reference/lessons.md` describes the format.
///
/// @param id the lesson's name in addresses: the file name without its leading number and its
///   extension
/// @param parts the tasks, under the keys `try`, `predict` and `break`
record LessonFile(
    String id,
    String title,
    List<Object> idea,
    Map<String, UncheckedTask> parts,
    Lesson.@Nullable Concept concept) {
  private static final List<String> HEADINGS = List.of("Try it", "Predict", "Break it", "Concept");
  private static final List<String> PARTS = List.of("try", "predict", "break");

  /// Reads a lesson; throws a [UserError] with `FILE:LINE:` if it is malformed.
  static LessonFile read(Path path) {
    var text = TextFiles.read(path).replace('\u00a0', ' ');
    if (text.indexOf('\0') >= 0) {
      throw new UserError(path + ":1: this is not a text file; write the lesson in Markdown");
    }
    var lines = text.split("\r\n?|\n", -1);
    var settings = new HashMap<Integer, List<UncheckedTask.Entry>>();
    for (var block : MarkdownTree.blocks(text)) {
      if (block instanceof Heading && PARTS.contains(key(block))) {
        int below = block.getSourceSpans().getLast().getLineIndex() + 1;
        var list = UncheckedTask.settings(path.toString(), lines, below);
        settings.put(line(block), list.entries());
        Arrays.fill(lines, below, list.end(), ""); // the values must not be parsed as Markdown
      }
    }
    var sections = split(path, MarkdownTree.blocks(String.join("\n", lines)), settings);
    var found = new HashMap<String, UncheckedTask>();
    Lesson.Concept concept = null;
    for (var blocks : sections.subList(1, sections.size())) {
      var heading = blocks.removeFirst();
      var place = path + ":" + line(heading);
      var key = key(heading);
      var name = MarkdownTree.plain(heading);
      if (found.containsKey(key) || (key.equals("concept") && concept != null)) {
        throw new UserError(place + ": a second section " + name + "; move it to another file");
      } else if (PARTS.contains(key)) {
        found.put(key, section(place, settings.getOrDefault(line(heading), List.of()), blocks));
      } else if (!key.equals("concept")) {
        var valid = "; use " + String.join(", ", HEADINGS) + ", or ### for a heading in the text";
        var hint = Suggestions.suggestionOr(name, HEADINGS, valid);
        throw new UserError("%s: no section %s%s".formatted(place, Excerpt.of(name), hint));
      } else if (name.matches("[^:]*:\\s*\\S.*")) {
        concept = new Lesson.Concept(name.split(":", 2)[1].strip(), MarkdownTree.ofNodes(blocks));
      } else {
        throw new UserError(place + ": name the concept, as in ## Concept: commit point");
      }
    }
    if (found.isEmpty()) {
      throw new UserError(path + ":1: no task; add a section ## Try it, ## Predict or ## Break it");
    }
    var parts = new LinkedHashMap<String, UncheckedTask>();
    PARTS.stream().filter(found::containsKey).forEach(key -> parts.put(key, found.get(key)));
    var top = sections.getFirst();
    return new LessonFile(
        id(path), MarkdownTree.plain(top.removeFirst()), MarkdownTree.ofNodes(top), parts, concept);
  }

  /// Returns the heading of the part with this key.
  static String heading(String part) {
    return HEADINGS.get(PARTS.indexOf(part));
  }

  /// Splits the blocks before the title and before each section's heading. A smaller heading begins
  /// a task only if it has settings.
  ///
  /// @param settings the settings under each heading, by its line
  private static List<List<Node>> split(
      Path path, List<Node> blocks, Map<Integer, List<UncheckedTask.Entry>> settings) {
    if (blocks.isEmpty()
        || !(blocks.getFirst() instanceof Heading title)
        || MarkdownTree.plain(title).isBlank()
        || PARTS.contains(key(title))) {
      throw new UserError(
          "%s:%s: a lesson begins with its title, as in # Two-phase commit"
              .formatted(path, blocks.isEmpty() ? 1 : line(blocks.getFirst())));
    }
    var sections = new ArrayList<List<Node>>();
    for (var block : blocks) {
      if (block instanceof Heading it
          && (sections.isEmpty()
              || it.getLevel() <= 2
              || !settings.getOrDefault(line(it), List.of()).isEmpty()
              || key(it).equals("concept"))) {
        sections.add(new ArrayList<>());
      }
      if (!(block instanceof ThematicBreak)) {
        sections.getLast().add(block);
      }
    }
    return sections;
  }

  private static UncheckedTask section(
      String place, List<UncheckedTask.Entry> entries, List<Node> blocks) {
    int end = blocks.size();
    while (end > 0 && blocks.get(end - 1) instanceof BlockQuote) {
      end--;
    }
    var done =
        blocks.stream().skip(end).flatMap(quote -> MarkdownTree.children(quote).stream()).toList();
    var section =
        new UncheckedTask(
            place,
            entries,
            MarkdownTree.ofNodes(blocks.subList(0, end)),
            MarkdownTree.ofNodes(done));
    if (section.get("goal").value().isEmpty()) {
      throw new UserError(place + ": no goal; add - goal: PREDICATE directly under this heading");
    }
    if (section.text().isEmpty()) {
      throw new UserError(place + ": no task; write it as a paragraph after the settings");
    }
    return section;
  }

  /// Returns a heading in lower case, without a final `it`, punctuation, or the text after a colon.
  private static String key(Node heading) {
    return MarkdownTree.plain(heading)
        .toLowerCase(Locale.ROOT)
        .replaceFirst("(\\s+it)?\\s*([:.!?].*)?$", "");
  }

  private static int line(Node block) {
    return block.getSourceSpans().getFirst().getLineIndex() + 1;
  }

  private static String id(Path path) {
    var id =
        String.valueOf(path.getFileName())
            .replaceAll("^\\d+[-_ ]|\\.\\w+$", "")
            .replaceAll("[^\\p{L}\\p{N}_]+", "-");
    if (id.matches("\\d*|free")) {
      throw new UserError(
          path
              + ":1: the file's name is the lesson's address, and cannot be a number or free; rename the file");
    }
    return id;
  }
}
