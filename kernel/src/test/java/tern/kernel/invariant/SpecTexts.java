package tern.kernel.invariant;

import io.vavr.collection.Vector;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Extracts each property's name, and the comment above it, from the spec.
final class SpecTexts {
  private static final Pattern DEFINITION =
      Pattern.compile("^(\\w+(?:Inv|Prop)|Reach\\w+) ==", Pattern.MULTILINE);
  private static final Pattern COMMENT =
      Pattern.compile("(?:^\\(\\*.*\\*\\)\\n)+", Pattern.MULTILINE);
  private static final Pattern COMMENT_MARK = Pattern.compile("^\\(\\*|\\*\\)$", Pattern.MULTILINE);

  /// A property's name and the two parts of its comment. A missing part is empty.
  record PropertyText(String name, String sentence, String withoutIt) {}

  private SpecTexts() {}

  /// Returns the properties of the module `Properties` and of the modules that it extends.
  static Vector<PropertyText> ofProperties() {
    var extended = body("Properties").substring("EXTENDS".length()).split("\n\n", 2)[0];
    return Vector.of(extended.strip().split(",\\s*"))
        .append("Properties")
        .flatMap(SpecTexts::ofModule);
  }

  /// Returns the properties that a module defines, in order. A comment belongs to the first
  /// property after it.
  static Vector<PropertyText> ofModule(String module) {
    var text = body(module);
    var definitions = Vector.ofAll(DEFINITION.matcher(text).results().toList());
    var starts = definitions.map(MatchResult::end).prepend(0);
    return definitions.zipWith(
        starts, (found, start) -> parse(found.group(1), text.substring(start, found.start())));
  }

  private static PropertyText parse(String name, String above) {
    var last = Vector.ofAll(COMMENT.matcher(above).results().toList()).lastOption();
    var words = last.map(found -> withoutMarks(found.group())).getOrElse("");
    var parts = words.split("Without it:", 2);
    return new PropertyText(name, parts[0].strip(), parts.length == 2 ? parts[1].strip() : "");
  }

  private static String withoutMarks(String comment) {
    return COMMENT_MARK.matcher(comment).replaceAll("").replaceAll("\\s+", " ").strip();
  }

  /// Returns the text of a module from its `EXTENDS` on.
  private static String body(String module) {
    try {
      var text =
          Files.readString(Path.of(System.getProperty("tern.home"), "spec", module + ".tla"));
      return text.substring(text.indexOf("EXTENDS"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
