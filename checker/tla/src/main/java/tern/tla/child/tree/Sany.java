package tern.tla.child.tree;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.tla.wire.Fault;
import tern.tla.wire.Fault.Kind;
import tern.tla.wire.Fault.Spot;
import tla2sany.drivers.FrontEndException;
import tla2sany.drivers.SANY;
import tla2sany.modanalyzer.ParseUnit;
import tla2sany.modanalyzer.SpecObj;
import tla2sany.parser.TLAplusParser;
import tla2sany.parser.Token;
import tla2sany.semantic.Errors;
import util.ToolIO;

/// Runs SANY, the TLA+ parser, to find the error in a spec's modules. TLC reports only that parsing
/// failed.
final class Sany {
  /// Matches SANY's messages about a second definition of a name.
  private static final Pattern CLASH =
      Pattern.compile(
          "(?:Operator |Function name `|Multiply-defined symbol ')(\\S+?)(?:'? already defined|':)");

  private final ModuleFinder resolver;
  private final SpecObj spec;
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();

  private Sany(String module, ModuleFinder resolver) {
    this.resolver = resolver;
    this.spec = new SpecObj(module, resolver);
  }

  static Fault faultOf(String module, ModuleFinder resolver) {
    Sany sany = new Sany(module, resolver);
    try {
      SANY.frontEndMain(
          sany.spec,
          module,
          new PrintStream(sany.log, /* autoFlush= */ true, StandardCharsets.UTF_8));
    } catch (FrontEndException failure) {
      return new Fault(Kind.PARSE, TlcErrors.message(failure), List.of());
    }
    Fault syntaxFault = sany.syntaxFault();
    return syntaxFault == null ? sany.semanticFault(module) : syntaxFault;
  }

  /// Returns the syntax error of the first module that does not parse, or null if all parse.
  private @Nullable Fault syntaxFault() {
    for (ParseUnit unit : spec.parseUnitContext.values()) {
      if (unit.getParseTree() == null) {
        Fault fault = syntaxFaultIn(unit.getName());
        if (fault != null) {
          return fault;
        }
      }
    }
    return null;
  }

  private @Nullable Fault syntaxFaultIn(String module) {
    File file = resolver.resolve(module, /* isModule= */ true);
    if (file.isFile() && !beginsModule(file)) {
      return new Fault(Kind.PARSE, noModule(file), List.of());
    }
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream out = ToolIO.out;
    try (InputStream text = new FileInputStream(file)) {
      TLAplusParser parser = new TLAplusParser(text);
      ToolIO.out = new PrintStream(output, /* autoFlush= */ true, StandardCharsets.UTF_8);
      if (parser.parse()) {
        return null;
      }
      // The parser stops just before the unexpected token.
      Token last = parser.token;
      Token at = last.next == null ? last : last.next;
      // A current parser prints nothing on its own, but has already written to SANY's log.
      return new Fault(
          Kind.PARSE,
          simplify((output.size() > 0 ? output : log).toString(StandardCharsets.UTF_8)),
          List.of(new Spot(module, at.beginLine, at.beginColumn)));
    } catch (IOException ignored) {
      return null;
    } finally {
      ToolIO.out = out;
    }
  }

  /// Whether a file contains the keyword `MODULE`. The parser crashes on a file without it.
  private static boolean beginsModule(File file) {
    try {
      return Files.readString(file.toPath(), StandardCharsets.ISO_8859_1).contains("MODULE");
    } catch (IOException ignored) {
      return true;
    }
  }

  private static String noModule(File file) {
    if (file.length() > 0) {
      return file.getName() + " contains no TLA+ module";
    }
    return TlcErrors.directory().equals(file.toPath().toAbsolutePath().getParent())
        ? TlcErrors.fullDisk() // an empty standard module: extracting it from TLC's jar failed
        : file.getName() + " is empty: restore it, or make room if the disk is full";
  }

  /// Returns the parser's output without its heading and its stack trace.
  private static String simplify(String output) {
    return output
        .replaceFirst("(?s)^.*?(\\*\\*\\*Parse Error\\*\\*\\*|(?=Lexical error))", "")
        .replaceFirst("(?s)(Residual stack trace|Fatal errors while parsing).*", "")
        .strip();
  }

  /// Combines the errors that SANY found after the syntax check, such as unknown names and level
  /// errors, into one fault.
  private Fault semanticFault(String module) {
    List<String> messages = new ArrayList<>();
    for (Errors errors : List.of(spec.getParseErrors(), spec.getSemanticErrors())) {
      Stream.of(aborts(errors), errors.getErrors()).flatMap(Stream::of).forEach(messages::add);
    }
    if (messages.isEmpty()) {
      return new Fault(Kind.PARSE, "cannot find the module " + module, List.of());
    }
    Fault first = fault(messages.getFirst());
    var clash = CLASH.matcher(first.message());
    if (clash.lookingAt()) { // the other errors may only follow from this one
      var advice = " is already defined in this module or in one that it imports; rename it here";
      return new Fault(Kind.PARSE, clash.group(1) + advice, first.spots());
    }
    List<String> lines = new ArrayList<>();
    lines.add(first.message());
    messages.stream().skip(1).map(message -> fault(message).toString()).forEach(lines::add);
    if (first.message().startsWith("Unknown operator")) {
      lines.addAll(adviceOnStandIns());
    }
    return new Fault(Kind.PARSE, String.join("\n", lines), first.spots());
  }

  private List<String> adviceOnStandIns() {
    List<String> advice = new ArrayList<>();
    List<String> libraries = new ArrayList<>(resolver.standIns());
    if (libraries.remove(ProofLibraries.TLC_EXT)) {
      advice.add(
          "If the name comes from TLCExt, name a current tla2tools.jar with --tlc or SameGraph.tlc: this TLC lacks that module.");
    }
    if (!libraries.isEmpty()) {
      advice.add(
          "If the name comes from %s, add the real module to the library: Tern used a stand-in."
              .formatted(String.join(" or ", libraries)));
    }
    return advice;
  }

  /// Returns the errors at which SANY gave up. Newer versions list them with the other errors.
  private static String[] aborts(Errors errors) {
    try {
      return errors.getAborts();
    } catch (NoSuchMethodError ignored) {
      return new String[0];
    }
  }

  /// Converts an error message of SANY to a fault. In such a message, the source position comes
  /// first, then an empty line, then the description.
  private static Fault fault(String message) {
    int end = message.indexOf("\n\n");
    String text = end < 0 ? message : message.substring(end + 2);
    List<Spot> spots = TlcErrors.spots(end < 0 ? "" : message.substring(0, end));
    return new Fault(Kind.PARSE, text.strip(), spots);
  }
}
