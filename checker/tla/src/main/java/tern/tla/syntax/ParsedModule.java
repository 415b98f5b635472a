package tern.tla.syntax;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;
import tern.support.FilesInUse;
import tern.support.TextFiles;
import tla2sany.configuration.Configuration;
import tla2sany.parser.Operators;
import tla2sany.parser.SimpleCharStream;
import tla2sany.parser.TLAplusParser;
import tla2sany.parser.TLAplusParserConstants;
import tla2sany.parser.TLAplusParserTokenManager;
import tla2sany.parser.TokenMgrError;
import tla2sany.semantic.AbortException;
import tla2sany.semantic.Errors;
import tla2sany.st.TreeNode;
import util.ToolIO;
import util.UniqueString;

/// The syntax tree of one file.
///
/// @param tree the module; after an error, only its `EXTENDS` and constants, since a newer TLC may
///   still read it
/// @param error the first syntax error, with its place; null if there is none
record ParsedModule(String text, @Nullable TreeNode tree, @Nullable String error) {
  private static final Set<String> LISTS = Set.of("EXTENDS", "CONSTANT", "CONSTANTS");

  /// The valid modules that are still in memory, by their text. A model's own module and the spec
  /// import the same ones.
  private static final Map<String, WeakReference<ParsedModule>> IN_USE =
      Collections.synchronizedMap(new WeakHashMap<>());

  static {
    try {
      // In TLC's own process, SANY has loaded the table of operators already.
      if (!Operators.existsOperator(UniqueString.uniqueStringOf("="))) {
        Configuration.load(new Errors());
      }
    } catch (AbortException e) {
      throw new IllegalStateException(e);
    } catch (NoClassDefFoundError ignored) {
      // A current TLC has the table built in.
    }
  }

  /// Reads a file. Like TLC, accepts bytes that are not UTF-8, as in old comments.
  static ParsedModule read(Path file) {
    String text;
    try {
      FilesInUse.reading(file);
      text = TextFiles.requireText(file.toString(), TextFiles.decode(Files.readAllBytes(file)));
    } catch (IOException e) {
      throw TextFiles.unreadable(file.toString(), e);
    }
    var known = Optional.ofNullable(IN_USE.get(text)).map(WeakReference::get);
    if (known.isPresent()) {
      return known.get();
    }
    var parser = new TLAplusParser(new StringReader(text));
    var tree = parse(parser);
    if (tree != null) {
      var module = new ParsedModule(text, tree, null);
      IN_USE.put(text, new WeakReference<>(module));
      return module;
    }
    // The parser stops just before the unexpected token.
    var at = parser.token.next == null ? parser.token : parser.token.next;
    var error =
        tokens(text).isEmpty()
            ? file + " contains no TLA+ module"
            : "%s:%s: syntax error near %s".formatted(file, at.beginLine, at.image).strip();
    return new ParsedModule(text, parse(new TLAplusParser(new StringReader(lists(text)))), error);
  }

  /// Returns the tree, or null after a syntax error. SANY has static state, and prints its errors.
  private static synchronized @Nullable TreeNode parse(TLAplusParser parser) {
    var out = ToolIO.out;
    ToolIO.out = new PrintStream(OutputStream.nullOutputStream());
    try {
      return parser.parse() ? parser.rootNode() : null;
    } catch (RuntimeException | StackOverflowError ignored) {
      return null; // the parser crashes on some errors, such as a missing header
    } finally {
      ToolIO.out = out;
    }
  }

  /// Returns a module that has only the lists of extended modules and constants of `text`.
  private static String lists(String text) {
    var kept = new ArrayList<>(List.of("---- MODULE Lists ----"));
    boolean inside = false;
    for (var token : tokens(text)) {
      boolean nameFollows = kept.getLast().equals(",") || LISTS.contains(kept.getLast());
      inside = LISTS.contains(token) || (inside && (nameFollows || token.equals(",")));
      if (inside) {
        kept.add(token);
      }
    }
    return String.join(" ", kept) + " ====";
  }

  /// Returns the tokens up to the first lexical error, without the Unicode symbols of newer TLCs.
  static synchronized List<String> tokens(String text) {
    var ascii = new StringReader(text.replaceAll("\\P{ASCII}", " "));
    var lexer = new TLAplusParserTokenManager(new SimpleCharStream(ascii, 1, 1));
    var tokens = new ArrayList<String>();
    try {
      var token = lexer.getNextToken();
      for (; token.kind != TLAplusParserConstants.EOF; token = lexer.getNextToken()) {
        tokens.add(token.image);
      }
      return tokens;
    } catch (TokenMgrError ignored) {
      return tokens; // any text may follow the end of a module
    }
  }
}
