package tern.tla.child;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tern.tla.child.tree.FaultException;
import tern.tla.child.tree.ModuleFinder;
import tern.tla.child.tree.TlcErrors;
import tern.tla.syntax.Declaration;
import tern.tla.syntax.ParsedSpec;
import tern.tla.wire.Fault;
import tern.tla.wire.SpecLocation;
import util.ToolIO;

/// Tests whether the translation of a PlusCal algorithm is outdated. Its checksum cannot tell,
/// since later translators compute other ones.
final class PlusCal {
  /// Matches a tuple of variables whose order has no meaning, and differs between translators.
  private static final Pattern VARIABLES = Pattern.compile("(^|UNCHANGED ?)<<([\\w, ]*)>>");

  private PlusCal() {}

  /// Translates a copy of a module, and throws a [FaultException] if a definition changes.
  static void requireCurrent(String module, SpecLocation location) {
    var file = new ModuleFinder(location).resolve(module, /* isModule= */ true).toPath();
    try {
      var directory = Files.createTempDirectory(TlcErrors.directory(), "translated");
      var copy = Files.copy(file, directory.resolve(file.getFileName()));
      var written = definitions(copy);
      if (!translate(copy)) {
        throw outdated(module, "does not match its checksum, and cannot be translated");
      }
      for (var it : definitions(copy).entrySet()) {
        if (!it.getValue().equals(written.get(it.getKey()))) {
          throw outdated(module, "differs from its translation, in " + it.getKey());
        }
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static FaultException outdated(String module, String problem) {
    return new FaultException(
        Fault.Kind.CONFIG,
        "the PlusCal algorithm of %s.tla %s: translate it again, or remove the checksums from BEGIN TRANSLATION to check the TLA+ as it is"
            .formatted(module, problem));
  }

  /// Replaces the translation in a file, and returns whether that has succeeded.
  private static boolean translate(Path file) {
    int mode = ToolIO.getMode();
    ToolIO.setMode(ToolIO.TOOL); // or the translator would exit
    try {
      var main =
          Class.forName("pcal.trans").getMethod("runMe", String[].class); // the class is not public
      main.setAccessible(true);
      return main.invoke(null, (Object) new String[] {"-nocfg", file.toString()}).equals(0);
    } catch (ReflectiveOperationException failure) {
      return false;
    } finally {
      ToolIO.setMode(mode);
    }
  }

  private static Map<String, String> definitions(Path file) {
    var bodies = new LinkedHashMap<String, String>();
    for (var it : new ParsedSpec(file, List.of()).visible(Declaration.Kind.OPERATOR)) {
      bodies.put(
          it.name(), VARIABLES.matcher(it.body()).replaceAll(PlusCal::sorted).replace(" ", ""));
    }
    return bodies;
  }

  private static String sorted(MatchResult tuple) {
    return Stream.of(tuple.group(2).split(",", -1))
        .map(String::strip)
        .sorted()
        .collect(joining(",", tuple.group(1) + "<<", ">>"));
  }
}
