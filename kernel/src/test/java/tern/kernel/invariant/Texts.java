package tern.kernel.invariant;

import io.vavr.collection.Vector;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Extracts each property's name, and the comment above it, from a source text.
///
/// @param definition matches a property's definition, with the name as group 1
/// @param comment matches a comment of one or more lines
/// @param mark matches the comment markers in a line
record Texts(Pattern definition, Pattern comment, Pattern mark) {
  /// A property's name and the two parts of its comment. A missing part is empty.
  record Said(String name, String sentence, String withoutIt) {}

  /// The patterns for the spec: `(* ... *)` above `NameInv ==`.
  static final Texts OF_SPEC =
      new Texts(
          Pattern.compile("^(\\w+(?:Inv|Prop)|Reach\\w+) ==", Pattern.MULTILINE),
          Pattern.compile("(?:^\\(\\*.*\\*\\)\\n)+", Pattern.MULTILINE),
          Pattern.compile("^\\(\\*|\\*\\)$", Pattern.MULTILINE));

  /// The patterns for the kernel: `/// ...` above `static boolean nameInv(`.
  static final Texts OF_KERNEL =
      new Texts(
          Pattern.compile("^  static boolean (\\w+(?:Inv|Prop)|reach\\w+)\\(", Pattern.MULTILINE),
          Pattern.compile("(?:^  ///.*\\n)+", Pattern.MULTILINE),
          Pattern.compile("^  ///", Pattern.MULTILINE));

  /// Returns the properties of the module `Properties` and of the modules that it extends.
  static Vector<Said> ofProperties() {
    var extended = body("Properties").substring("EXTENDS".length()).split("\n\n", 2)[0];
    return Vector.of(extended.strip().split(",\\s*")).append("Properties").flatMap(Texts::ofModule);
  }

  /// Returns the properties that a module defines, in order.
  static Vector<Said> ofModule(String module) {
    return OF_SPEC.in(body(module));
  }

  /// Returns the text of a module from its `EXTENDS` on.
  private static String body(String module) {
    var text = read(Path.of("spec", module + ".tla"));
    return text.substring(text.indexOf("EXTENDS"));
  }

  /// Returns the properties that a class of the kernel defines, in order.
  static Vector<Said> ofClass(Class<?> type) {
    var file = type.getName().replace('.', '/') + ".java";
    return OF_KERNEL.in(read(Path.of("kernel/src/main/java", file)));
  }

  /// Returns the properties in a text, in order. A comment belongs to the first property after it.
  Vector<Said> in(String text) {
    var definitions = Vector.ofAll(definition.matcher(text).results().toList());
    var starts = definitions.map(MatchResult::end).prepend(0);
    return definitions.zipWith(
        starts, (found, start) -> said(found.group(1), text.substring(start, found.start())));
  }

  private Said said(String name, String above) {
    var last = Vector.ofAll(comment.matcher(above).results().toList()).lastOption();
    var words = last.map(found -> plain(found.group())).getOrElse("");
    var parts = words.split("Without it:", 2);
    return new Said(name, parts[0].strip(), parts.length == 2 ? parts[1].strip() : "");
  }

  private String plain(String comment) {
    return mark.matcher(comment).replaceAll("").replaceAll("\\s+", " ").strip();
  }

  private static String read(Path path) {
    try {
      return Files.readString(Path.of(System.getProperty("tern.home")).resolve(path));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
