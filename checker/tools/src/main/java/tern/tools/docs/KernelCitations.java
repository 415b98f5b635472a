package tern.tools.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import tern.support.UserError;

/// Reads the `Ceph:` and `TLA+:` citations in the kernel's Javadoc, which link a Java method to
/// functions of Ceph's `Migrator` and to definitions of the spec.
final class KernelCitations {
  private static final Path ROOT = Path.of("kernel/src/main/java/tern/kernel");
  private static final Pattern JAVADOC =
      Pattern.compile(
          "(?m)(?<text>(?:^ *///.*\n)+)(?:^ *@.*\n)*^ *(?<declaration>[^/@\\s][^;{]*)[;{]");
  private static final Pattern CEPH = Pattern.compile("Ceph: (?<cited>[^.;]*)");
  private static final Pattern TLA = Pattern.compile("TLA\\+: (?<cited>[^.;]*)");
  private static final Pattern QUOTED = Pattern.compile("`(?:(?<type>\\w+)::)?(?<name>\\w+)`");
  private static final Pattern METHOD = Pattern.compile("(?<name>\\w+)\\(");
  private static final String MIGRATOR = "Migrator";

  private KernelCitations() {}

  /// A kernel method or type whose Javadoc names the Ceph function that it models.
  ///
  /// @param type the top-level type of the source file
  /// @param method the method's name; empty if the Javadoc belongs to a type
  /// @param file the source file's path relative to the repository's root
  /// @param definitions the names of the TLA+ definitions that the Javadoc cites
  record Citation(String type, String method, String file, List<String> definitions) {
    Citation {
      definitions = List.copyOf(definitions);
    }

    @Override
    public String toString() {
      return method.isEmpty() ? type : type + "." + method;
    }
  }

  /// Returns a map from each function of Ceph's `Migrator` to the kernel methods and types whose
  /// Javadoc cites it. Each list is ordered by file name.
  static SequencedMap<String, List<Citation>> read(Path home) {
    var cited = new LinkedHashMap<String, List<Citation>>();
    try (var files = Files.walk(home.resolve(ROOT))) {
      for (var file : files.filter(f -> f.toString().endsWith(".java")).sorted().toList()) {
        read(home, file, cited);
      }
    } catch (IOException e) {
      throw new UserError("cannot read " + home.resolve(ROOT) + ": " + e.getMessage(), e);
    }
    return Collections.unmodifiableSequencedMap(cited);
  }

  private static void read(Path home, Path file, SequencedMap<String, List<Citation>> cited)
      throws IOException {
    var type = String.valueOf(file.getFileName()).replace(".java", "");
    var path = home.relativize(file).toString();
    for (var javadoc : JAVADOC.matcher(Files.readString(file)).results().toList()) {
      var text = javadoc.group("text").replaceAll("\\s*///\\s*", " ");
      var citation =
          new Citation(type, method(javadoc.group("declaration")), path, definitions(text));
      functions(text)
          .forEach(name -> cited.computeIfAbsent(name, _ -> new ArrayList<>()).add(citation));
    }
  }

  private static String method(String declaration) {
    var method = METHOD.matcher(declaration);
    boolean isType =
        Pattern.compile("\\b(class|record|enum|interface) ").matcher(declaration).find();
    return !isType && method.find() ? method.group("name") : "";
  }

  private static List<String> definitions(String text) {
    return TLA.matcher(text)
        .results()
        .flatMap(part -> QUOTED.matcher(part.group("cited")).results())
        .map(quoted -> quoted.group("name"))
        .toList();
  }

  /// Returns the functions of Ceph's `Migrator` class that a Javadoc text cites. In a list of cited
  /// functions, a name without a class inherits the class of the preceding name.
  private static List<String> functions(String text) {
    var functions = new ArrayList<String>();
    for (var part : CEPH.matcher(text).results().toList()) {
      var type = "";
      for (var quoted : QUOTED.matcher(part.group("cited")).results().toList()) {
        type = quoted.group("type") == null ? type : quoted.group("type");
        if (type.equals(MIGRATOR)) {
          functions.add(quoted.group("name"));
        }
      }
    }
    return functions;
  }
}
