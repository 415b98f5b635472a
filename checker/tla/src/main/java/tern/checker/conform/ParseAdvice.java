package tern.checker.conform;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tern.checker.tlc.TlcException;
import tern.checker.tlc.wire.Fault;

/// Adds advice to TLC's errors about a missing module or a Unicode operator.
final class ParseAdvice {
  private static final Pattern MISSING_MODULE =
      Pattern.compile("Cannot find source file for module (\\w+)");
  private static final Pattern UNICODE =
      Pattern.compile(
          "Lexical error at line (?<line>\\d+), column (?<column>\\d+)\\.\\s+Encountered: \"\\\\u(?<code>2[1-2]\\p{XDigit}{2})");

  private ParseAdvice() {}

  /// Returns an exception that also says what to do, or else `failure` itself.
  static TlcException addTo(TlcException failure) {
    return forUnicode(failure.fault())
        .or(() -> forMissingModule(failure.fault()))
        .map(fault -> new TlcException(fault, null))
        .orElse(failure);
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
        "this TLC cannot read the character %s: write the spec in ASCII, or name a current tla2tools.jar with --tlc or a TlcJar"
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
}
