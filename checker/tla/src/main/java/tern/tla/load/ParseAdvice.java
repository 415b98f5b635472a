package tern.tla.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tern.engine.text.Shell;
import tern.support.TextFiles;
import tern.tla.config.ConfigFile;
import tern.tla.tlc.TlcException;
import tern.tla.tlc.TlcJar;
import tern.tla.wire.Fault;

/// Adds advice to TLC's errors about a missing module, a Unicode operator, or a PlusCal algorithm
/// without its translation. It also rewords the errors in [ValueModules], and adds [VersionAdvice].
public final class ParseAdvice {
  private static final Pattern MISSING_MODULE =
      Pattern.compile("Cannot find source file for module (\\w+)");
  private static final Pattern UNICODE =
      Pattern.compile(
          "Lexical error at line (?<line>\\d+), column (?<column>\\d+)\\.\\s+Encountered: \"\\\\u(?<code>2[1-2]\\p{XDigit}{2})");

  private static final Pattern ALGORITHM = Pattern.compile("--(fair\\s+)?algorithm\\s");

  /// Matches a definition that every translation has.
  private static final Pattern TRANSLATION = Pattern.compile("\\bInit\\s*(==|≜)");

  private ParseAdvice() {}

  /// Returns an exception that also says what to do, or else `failure` itself. Throws a `UserError`
  /// if the module is in an encoding that Tern does not read.
  public static TlcException addTo(
      TlcException failure, Path module, ConfigFile config, TlcJar tlc) {
    var fault = new ValueModules(config).translate(failure.fault());
    if (fault.kind() == Fault.Kind.PARSE) {
      var _ = TextFiles.requireText(module.toString(), TextFiles.decode(bytes(module)));
    }
    var advised =
        forUnicode(fault)
            .or(() -> forMissingModule(fault))
            .or(() -> forUntranslated(fault, module, tlc))
            .orElseGet(() -> new VersionAdvice(module, tlc).addTo(fault));
    return advised.equals(failure.fault()) ? failure : new TlcException(advised, failure.state());
  }

  private static Optional<Fault> forUnicode(Fault fault) {
    var found = UNICODE.matcher(fault.message());
    if (!found.find() || fault.spots().isEmpty()) {
      return Optional.empty();
    }
    var spot =
        new Fault.Spot(
            fault.spots().getLast().module(),
            Integer.parseInt(found.group("line")),
            Integer.parseInt(found.group("column")));
    var message =
        "this TLC cannot read the character %s: write the spec in ASCII, or name a current tla2tools.jar with --tlc or SameGraph.tlc"
            .formatted((char) Integer.parseInt(found.group("code"), 16));
    return Optional.of(new Fault(Fault.Kind.PARSE, message, List.of(spot)));
  }

  private static Optional<Fault> forMissingModule(Fault fault) {
    var found = MISSING_MODULE.matcher(fault.message());
    if (!found.find()) {
      return Optional.empty();
    }
    var message =
        "cannot find the module %s: put %1$s.tla beside the spec, or name its directory or jar with --library or SameGraph's library(...)"
            .formatted(found.group(1));
    return Optional.of(new Fault(Fault.Kind.PARSE, message, fault.spots()));
  }

  private static Optional<Fault> forUntranslated(Fault fault, Path module, TlcJar tlc) {
    boolean lacksName =
        fault.kind() == Fault.Kind.CONFIG || fault.message().contains("Unknown operator");
    var text = lacksName ? TextFiles.decode(bytes(module)) : "";
    if (!ALGORITHM.matcher(text).find() || TRANSLATION.matcher(text).find()) {
      return Optional.empty();
    }
    var message =
        "the module has a PlusCal algorithm but no translation; add it with: java -cp %s pcal.trans -nocfg %s"
            .formatted(Shell.quoted(tlc.path().toString()), Shell.quoted(module.toString()));
    return Optional.of(new Fault(fault.kind(), message, List.of()));
  }

  private static byte[] bytes(Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw TextFiles.unreadable(file.toString(), e);
    }
  }
}
