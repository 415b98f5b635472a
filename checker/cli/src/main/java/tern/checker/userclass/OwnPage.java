package tern.checker.userclass;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.ParseResult;
import tern.checker.page.Browser;
import tern.checker.page.PageFile;
import tern.checker.page.PageHint;
import tern.harness.Property;
import tern.harness.Violation;
import tern.tla.OutputFile;
import tern.tla.UserError;
import tern.tla.trace.TraceHead;
import tern.words.format.TraceFormat;

/// `--format html` for a protocol that is a class.
final class OwnPage {
  static final String FORMAT = "--format";
  static final String OUTPUT = "--output";

  private OwnPage() {}

  /// Says what is wrong with the options, before anything takes long.
  static void check(ParseResult options) {
    if (!options.hasMatchedOption(FORMAT) && !options.hasMatchedOption(OUTPUT)) {
      return;
    }
    if (options.matchedOptionValue(FORMAT, TraceFormat.TERMINAL) != TraceFormat.HTML) {
      throw new UserError("with a class, --format and --output are for --format html alone");
    }
    if (options.hasMatchedOption("--json")) {
      throw new UserError("--json goes without --format and --output");
    }
    OutputFile.checkAny(options.matchedOptionValue(OUTPUT, null));
  }

  static boolean isWanted(Request request) {
    return request.options().hasMatchedOption(FORMAT);
  }

  /// A behaviour in which something never comes about.
  static void deliver(Request request, ClassBinding protocol, Violation<Object, Object> violation) {
    var steps = new ArrayList<>(violation.path().steps());
    steps.addAll(violation.cycle());
    var path = new tern.checker.engine.Path<>(violation.path().initial(), steps);
    var trace =
        new ClassTrace(protocol, path, violation.cycle().size(), true, List.of(violation.what()));
    Browser.deliver(
        PageFile.of(trace), request.options().matchedOptionValue(OUTPUT, null), request.out());
  }

  /// Prints the command that opens the counterexample of a property, if it has one.
  static void hint(Request request, ClassBinding protocol, Property<Object> violated) {
    var words = new StringBuilder(TraceHead.quoted(request.name()));
    String path = request.options().matchedOptionValue(OwnCommands.CLASS_PATH, "");
    if (!path.isEmpty()) {
      words.append(" --class-path ").append(TraceHead.quoted(path));
    }
    protocol
        .set()
        .forEach(
            (name, value) -> words.append(" --set ").append(TraceHead.quoted(name + "=" + value)));
    PageHint.html(
        violated.kind() == Property.Kind.EVENTUALLY
            ? "liveness " + words
            : "find " + words + " " + TraceHead.quoted(violated.name() + " fails"),
        request.out());
  }
}
