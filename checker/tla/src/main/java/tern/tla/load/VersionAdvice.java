package tern.tla.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import tern.support.TextFiles;
import tern.tla.tlc.TlcJar;
import tern.tla.wire.Fault;

/// Adds advice to the bundled TLC's errors about constructs that a current TLC accepts.
///
/// @param module the root module
record VersionAdvice(Path module, TlcJar tlc) {
  private static final String CURRENT = "try a current tla2tools.jar with --tlc";

  /// The advice for the messages that match a pattern.
  private record Rule(Pattern message, String advice) {
    Rule(String message, String advice) {
      this(Pattern.compile(message.replace(" ", "\\s+"), Pattern.DOTALL), advice);
    }
  }

  private static final List<Rule> FOR_PROPERTIES =
      List.of(
          new Rule(
              "cannot handle the temporal formula",
              "write the formula without labels and without operators that have parameters"),
          new Rule(
              "actions must be of forms",
              "write each [][A]_v as a conjunct of its own, outside \\A and operators with parameters"),
          new Rule(
              "unable to fingerprint.*Attempted to (check equality|compare)",
              "give each variable values of one type"));

  private static final Pattern SUBSET_TOO_TIGHT =
      Pattern.compile(
          "(?s)Naturals\\.DotDot.*Cannot cast \\S+SubsetValue|Precedence conflict between ops SUBSET .* and \\\\times");

  private static final Pattern UNASSIGNED =
      Pattern.compile("identifier\\s+(\\w+)\\s+is\\s+either\\s+undefined");

  /// Returns a fault that says how to rewrite the construct, or else `fault` itself.
  Fault addTo(Fault fault) {
    if (!tlc.isBundledVersion()) {
      return fault;
    }
    if (SUBSET_TOO_TIGHT.matcher(fault.message()).find()) {
      return reworded(
          fault, "this TLC needs parentheses here: write SUBSET (a..b) or SUBSET (S \\X T)");
    }
    var unassigned = UNASSIGNED.matcher(fault.message());
    if (unassigned.find() && !fault.spots().isEmpty()) {
      var variable = unassigned.group(1);
      if (textFrom(fault.spots().getLast()).matches(variable + "'?\\s*\\\\subseteq\\b.*")) {
        return reworded(
            fault,
            "this TLC cannot choose %s by \\subseteq: write \\in SUBSET instead"
                .formatted(variable));
      }
    }
    return fault;
  }

  /// Returns the advice for an error in checking a `PROPERTY`, as a further clause, or else "".
  String forProperty(Fault fault) {
    return FOR_PROPERTIES.stream()
        .filter(it -> tlc.isBundledVersion() && it.message.matcher(fault.message()).find())
        .map(it -> "; " + it.advice + ", or " + CURRENT)
        .findFirst()
        .orElse("");
  }

  private static Fault reworded(Fault fault, String advice) {
    return new Fault(fault.kind(), advice + ", or " + CURRENT, fault.spots());
  }

  /// Returns the rest of the line at a position, or "" if its module is not beside the root module.
  private String textFrom(Fault.Spot spot) {
    try {
      var text =
          TextFiles.decode(Files.readAllBytes(module.resolveSibling(spot.module() + ".tla")));
      var line = text.lines().skip(spot.line() - 1L).findFirst().orElse("");
      return line.substring(Math.min(spot.column() - 1, line.length()));
    } catch (IOException _) {
      return "";
    }
  }
}
