package tern.spec;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tern.checker.conform.SpecEvaluator;
import tern.checker.engine.Internal;
import tern.checker.engine.Text;
import tern.checker.engine.Warning;
import tern.tla.UserError;
import tern.tla.log.LogOptions;
import tern.tla.log.LogReport;
import tern.tla.log.LogSearch;
import tern.tla.log.RejectedLine;
import tern.tla.log.SpecSearch;
import tern.tla.support.TextFiles;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The result of checking a log against a spec. Its `toString` is the report of `tern validate`.
public final class LogResult {
  /// One behaviour is enough to accept a log, so cheap searches that drop states come first.
  private static final List<Integer> WIDTHS = List.of(1, 16, 256, LogSearch.MAX_CANDIDATES);

  private final Verdict verdict;
  private final List<String> lines;

  /// Those of the `lines` that are warnings.
  private final List<String> warningLines = new ArrayList<>();

  private final ObjectNode json;

  /// The answer to whether a spec allows a log.
  public enum Verdict {
    /// A behaviour of the spec matches the log, and satisfies the invariants.
    ACCEPTED,
    /// No behaviour of the spec matches the log.
    REJECTED,
    /// Each behaviour that matches the log violates an invariant.
    VIOLATED,
    /// Too many states match the log.
    UNDECIDED
  }

  private LogResult(String file, Verdict verdict, List<String> lines) {
    this.verdict = verdict;
    this.lines = new ArrayList<>(lines);
    json =
        JsonNodeFactory.instance
            .objectNode()
            .put("file", file)
            .put("verdict", verdict.name().toLowerCase(Locale.ROOT));
  }

  /// Checks the log that `in` holds, and whose name is `file`.
  @Internal
  public static LogResult of(SpecEvaluator spec, String file, InputStream in, LogOptions options) {
    var log = read(file, in);
    var suspicion = ""; // the finding of the last search that has dropped states
    for (int pass = 0; ; pass++) {
      var search = SpecSearch.of(spec, file, log, options, WIDTHS.get(pass));
      try {
        var mismatch = search.run(steps -> {});
        var verdict = verdictOf(search, mismatch);
        if (verdict == Verdict.ACCEPTED || search.isExhaustive()) {
          return decided(spec, file, search, mismatch);
        }
        suspicion =
            mismatch
                .map(it -> "; the behaviours that were tried end before line " + it.line())
                .orElse("; each matching behaviour that was found violates an invariant");
      } catch (SpecSearch.Undecided e) {
        var result = new LogResult(file, Verdict.UNDECIDED, List.of(e.getMessage() + suspicion));
        result.json.put("steps", search.steps()).put("what", result.toString());
        return result;
      }
    }
  }

  private static byte[] read(String file, InputStream in) {
    try {
      return TextFiles.readAtMost(file, in, Integer.MAX_VALUE);
    } catch (OutOfMemoryError e) {
      throw new UserError(
          file
              + " does not fit in memory: enlarge the heap with TERN_OPTS=-Xmx..., or shorten the log",
          e);
    }
  }

  private void warn(String warning) {
    lines.add(Warning.note(warning).line());
    warningLines.add(Warning.note(warning).line());
    json.withArrayProperty("warnings").add(warning);
  }

  private static Verdict verdictOf(SpecSearch search, Optional<RejectedLine> mismatch) {
    if (mismatch.isPresent()) {
      return Verdict.REJECTED;
    }
    return search.violations().isEmpty() ? Verdict.ACCEPTED : Verdict.VIOLATED;
  }

  /// Returns the result of a search that has accepted the log, or has dropped no state.
  private static LogResult decided(
      SpecEvaluator spec, String file, SpecSearch search, Optional<RejectedLine> mismatch) {
    var verdict = verdictOf(search, mismatch);
    var doubts = spec.doubts();
    var warnings = doubts.knownBugs().stream().map(Object::toString).toList();
    var tlc = new LogReport.Tlc(spec.tlc().version(), warnings);
    var result = ofReport(spec, verdict, new LogReport(file, search, mismatch, tlc));
    doubts.others().forEach(it -> result.warn(it.text()));
    search.warning().ifPresent(result::warn);
    if (verdict == Verdict.ACCEPTED && search.checkedSteps() < search.steps()) {
      result.warn(file + ": a line without an action or a state matches any step");
    } else if (verdict == Verdict.ACCEPTED && search.fewestSteps() == 0) {
      result.warn(file + ": no line needs a step of the spec");
    }
    return result;
  }

  private static LogResult ofReport(SpecEvaluator spec, Verdict verdict, LogReport report) {
    var summary =
        "%s, all allowed by %s (TLC %s)"
            .formatted(
                Text.count(report.search().steps(), "step"),
                spec.module().getFileName(),
                spec.tlc().version());
    var notes = new ArrayList<String>();
    if (verdict == Verdict.ACCEPTED && !spec.invariants().isEmpty()) {
      notes.add(
          "invariants that hold in a matching behaviour: " + String.join(", ", spec.invariants()));
    }
    var properties = spec.properties();
    properties.forEach(it -> notes.add("not checked: PROPERTY " + it));
    var result = new LogResult(report.file(), verdict, report.lines(summary, notes));
    result.warningLines.addAll(report.warningLines());
    report.addCounts(result.json.put("agrees", report.mismatch().isEmpty()));
    properties.forEach(report.addFindings(result.json).putArray("notChecked")::add);
    return result;
  }

  public Verdict verdict() {
    return verdict;
  }

  /// Throws an [AssertionError] with the report unless the verdict is [Verdict#ACCEPTED]. Prints
  /// any warnings on standard error, as a test that passes shows nothing else.
  public void requireAccepted() {
    if (verdict != Verdict.ACCEPTED) {
      throw new AssertionError(toString());
    }
    warningLines.forEach(System.err::println);
  }

  /// Returns the output of `tern validate --json`.
  public String json() {
    return json.toString();
  }

  @Override
  public String toString() {
    return String.join("\n", lines);
  }
}
