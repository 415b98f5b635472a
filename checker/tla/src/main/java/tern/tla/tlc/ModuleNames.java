package tern.tla.tlc;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;
import tern.engine.Internal;
import tern.support.TextFiles;
import tern.support.UserError;
import tla2sany.parser.SimpleCharStream;
import tla2sany.parser.TLAplusParserConstants;
import tla2sany.parser.TLAplusParserTokenManager;
import tla2sany.parser.TokenMgrError;

/// Checks which names are available for a new TLA+ module.
public final class ModuleNames {
  private static final Pattern STANDARD = Pattern.compile("tla2sany/StandardModules/(\\w+)\\.tla");
  private static final String SUFFIX = ".tla";

  /// Built-in constants, which the lexer reports as ordinary identifiers.
  private static final Set<String> BUILT_IN = Set.of("BOOLEAN", "FALSE", "STRING", "TRUE");

  private ModuleNames() {}

  /// Whether a word is a valid TLA+ identifier and not a reserved word.
  public static boolean isName(String word) {
    // The lexer recognises keywords and identifiers only after the start of a module.
    var text = new StringReader("---- MODULE " + word + " ----");
    var words = new TLAplusParserTokenManager(new SimpleCharStream(text, 1, 1));
    try {
      words.getNextToken();
      var name = words.getNextToken();
      return name.kind == TLAplusParserConstants.IDENTIFIER
          && name.image.equals(word)
          && !BUILT_IN.contains(word);
    } catch (TokenMgrError ignored) {
      return false;
    }
  }

  /// Returns the names of TLC's standard modules. The set ignores case, as some file systems do.
  @Internal
  public static Set<String> standard() {
    var names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    var path = TlcJar.bundled().path();
    try (var jar = new ZipFile(path.toFile())) {
      jar.stream()
          .map(entry -> STANDARD.matcher(entry.getName()))
          .filter(matcher -> matcher.matches())
          .forEach(matcher -> names.add(matcher.group(1)));
    } catch (IOException e) {
      throw TextFiles.unreadable(path.toString(), e);
    }
    return names;
  }

  /// Returns the names of TLC's standard modules and of the modules in `directory`. The set ignores
  /// case, as some file systems do.
  public static Set<String> taken(Path directory) {
    var names = standard();
    try (var modules = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
      for (var module : modules) {
        var name = String.valueOf(module.getFileName());
        names.add(name.substring(0, name.length() - SUFFIX.length()));
      }
    } catch (IOException e) {
      throw new UserError(
          "cannot find the modules in " + directory + ": " + TextFiles.reason(e), e);
    }
    return names;
  }
}
