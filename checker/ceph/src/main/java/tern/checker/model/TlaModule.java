package tern.checker.model;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import tern.tla.TextFiles;

/// The `EXTENDS` list and the definitions of a TLA+ module, scanned from its text to resolve names.
/// Validating the module is left to TLC.
///
/// @param extended the names of the modules that it extends
/// @param definitions the top-level operators by name
record TlaModule(List<String> extended, SequencedMap<String, Definition> definitions) {
  private static final Pattern EXTENDS = Pattern.compile("\\bEXTENDS\\s+(\\w+(?:\\s*,\\s*\\w+)*)");
  private static final Pattern WORDS =
      Pattern.compile(
          "\\b(?:LET|IN)\\b|(\\bLOCAL\\s+)?\\b(\\w+)\\s*(\\([^()=]*+\\))?\\s*==(?!=)"
              + "|-{4,}|={4,}|\\b(?:ASSUME|AXIOM|THEOREM|LEMMA|VARIABLES?|CONSTANTS?|RECURSIVE)\\b");

  /// The definition of an operator.
  ///
  /// @param local whether the operator is `LOCAL`
  /// @param parameters whether the operator has parameters
  /// @param body the defining expression, without comments and with whitespace collapsed
  record Definition(String name, boolean local, boolean parameters, String body) {}

  static TlaModule read(Path file) {
    return parse(TextFiles.read(file));
  }

  static TlaModule parse(String text) {
    var code = withoutComments(text);
    var names = EXTENDS.matcher(code);
    var extended = names.find() ? List.of(names.group(1).split("\\s*,\\s*")) : List.<String>of();
    var definitions = new LinkedHashMap<String, Definition>();
    var words = WORDS.matcher(code);
    int depth = 0;
    int begin = -1;
    var head = new Definition("", false, false, "");
    while (words.find()) {
      var word = words.group();
      if (word.equals("LET") || word.equals("IN")) {
        depth += word.equals("LET") ? 1 : -1;
      } else if (depth <= 0) {
        put(definitions, head, begin, words.start(), code);
        boolean definition = words.group(2) != null;
        begin = definition ? words.end() : -1;
        head =
            definition
                ? new Definition(words.group(2), words.group(1) != null, words.group(3) != null, "")
                : head;
      }
    }
    put(definitions, head, begin, code.length(), code);
    return new TlaModule(extended, definitions);
  }

  private static void put(
      SequencedMap<String, Definition> definitions,
      Definition head,
      int begin,
      int end,
      String code) {
    if (begin >= 0) {
      var body = code.substring(begin, end).strip().replaceAll("\\s+", " ");
      definitions.putIfAbsent(
          head.name(), new Definition(head.name(), head.local(), head.parameters(), body));
    }
  }

  private static String withoutComments(String text) {
    var code = new StringBuilder();
    int depth = 0;
    boolean quoted = false;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (!quoted && text.startsWith("(*", i)) {
        depth++;
        i++;
      } else if (depth > 0) {
        if (text.startsWith("*)", i)) {
          depth--;
          i++;
          code.append(depth == 0 ? " " : "");
        }
      } else if (!quoted && text.startsWith("\\*", i)) {
        int end = text.indexOf('\n', i);
        i = end < 0 ? text.length() : end - 1;
      } else {
        quoted ^= c == '"' && (i == 0 || text.charAt(i - 1) != '\\');
        code.append(c);
      }
    }
    return code.toString();
  }
}
