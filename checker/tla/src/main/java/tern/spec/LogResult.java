package tern.spec;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tern.engine.Internal;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.engine.verdict.Judgement;
import tern.harness.Copy;
import tern.support.TextFiles;
import tern.support.UserError;
import tern.tla.load.LeftOutParts;
import tern.tla.load.SpecEvaluator;
import tern.tla.log.LogMatch;
import tern.tla.log.LogOptions;
import tern.tla.log.LogOptions.Matching;
import tern.tla.log.LogReport;
import tern.tla.tlc.TlcException;
import tern.tla.trace.TraceFormatException;
import tern.tla.wire.PropertyShape;
import tern.tla.wire.Remark;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The result of checking a log against a spec. Its `toString` is the report of `tern validate`.
public final class LogResult {
  private final Verdict verdict;
  private final List<String> lines;

  /// Those of the `lines` that are warnings.
  private final List<String> warningLines = new ArrayList<>();

  private final ObjectNode json;

  /// The reason why the result is undecided; empty otherwise.
  private String doubt = "";

  /// The answer to whether a spec allows a log.
  public enum Verdict {
    /// A behaviour of the spec matches the log, and satisfies the safety properties.
    ACCEPTED,
    /// No behaviour of the spec matches the log.
    REJECTED,
    /// Each behaviour that matches the log violates a safety property.
    VIOLATED,
    /// Too many states match the log, it matches only if its values are read as partial, or there
    /// is a doubt about the spec.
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

  private static Verdict verdict(LogMatch match) {
    if (match.mismatch().isPresent()) {
      return Verdict.REJECTED;
    }
    return match.isAccepted() ? Verdict.ACCEPTED : Verdict.VIOLATED;
  }

  /// Checks the log that `in` holds, and whose name is `file`.
  @Internal
  public static LogResult of(SpecEvaluator spec, String file, InputStream in, LogOptions options) {
    var log = read(file, in);
    try {
      var match = LogMatch.of(spec, file, log, options);
      var warnings = new ArrayList<>(match.doubt().stream().toList());
      if (verdict(match) == Verdict.REJECTED) {
        warnings.addAll(spec.remarks().warnings());
      } else {
        warnings.addAll(spec.remarks().warningsOfSample());
        warnings.addAll(new LeftOutParts(spec).safetyDoubts());
      }
      var doubt = warnings.stream().filter(Warning::isDoubt).map(Warning::text).findFirst();
      if (verdict(match) == Verdict.REJECTED
          && options.matching() == Matching.WHOLE
          && matchesPartially(spec, file, log, options)) {
        doubt =
            Optional.of(
                file
                    + " matches only if its values are read as partial; if the code logs only parts of them, add --partial, or call validatePartially");
      }
      return describe(spec, file, match, doubt.filter(_ -> verdict(match) != Verdict.VIOLATED));
    } catch (LogMatch.Ambiguous e) {
      var result = new LogResult(file, Verdict.UNDECIDED, List.of());
      result.json.put("steps", e.steps);
      return result.doubting(String.valueOf(e.getMessage()));
    }
  }

  private static boolean matchesPartially(
      SpecEvaluator spec, String file, byte[] log, LogOptions options) {
    try {
      return LogMatch.of(spec, file, log, new LogOptions(options.ignored(), Matching.PARTIAL))
          .mismatch()
          .isEmpty();
    } catch (LogMatch.Ambiguous | TraceFormatException | TlcException ignored) {
      return false; // the first difference stands
    }
  }

  private LogResult doubting(String reason) {
    doubt = reason;
    json.put("what", reason);
    return this;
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

  private static LogResult describe(
      SpecEvaluator spec, String file, LogMatch match, Optional<String> doubt) {
    var search = match.search();
    var verdict = doubt.isPresent() ? Verdict.UNDECIDED : verdict(match);
    var tlc =
        new LogReport.Tlc(
            spec.tlc().version(), spec.remarks().texts(Remark.Kind.TLC_WARNING), match.sample());
    var result = ofReport(spec, verdict, new LogReport(file, search, match.mismatch(), tlc));
    doubt.ifPresent(result::doubting);
    spec.remarks().all().stream()
        .filter(it -> it.kind() != Remark.Kind.TLC_WARNING)
        .map(Remark::text)
        .filter(it -> !it.equals(result.doubt))
        .forEach(result::warn);
    if (!search.skippedVariables().isEmpty()) {
      result.warn(
          "not compared, since their keys are ignored: "
              + String.join(", ", search.skippedVariables()));
      search.skippedVariables().forEach(result.json.putArray("notCompared")::add);
    }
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
    var checked =
        Stream.concat(spec.invariants().stream(), spec.safetyProperties().stream()).toList();
    if (verdict == Verdict.ACCEPTED && !checked.isEmpty()) {
      notes.add(
          "safety properties that hold in a matching behaviour: " + String.join(", ", checked));
    }
    var properties =
        spec.shapes().stream().filter(PropertyShape::hasLiveness).map(PropertyShape::name).toList();
    properties.forEach(it -> notes.add("not checked: the liveness of " + it));
    var result = new LogResult(report.file(), verdict, report.lines(summary, notes));
    result.warningLines.addAll(report.warningLines());
    report.addCounts(result.json.put("agrees", report.mismatch().isEmpty()));
    properties.forEach(report.addFindings(result.json).putArray("notChecked")::add);
    return result;
  }

  public Verdict verdict() {
    return verdict;
  }

  /// Returns the facts behind the exit code of `tern validate`.
  @Internal
  public Judgement judgement() {
    var decided =
        verdict == Verdict.REJECTED || verdict == Verdict.VIOLATED
            ? Judgement.violated()
            : Judgement.passed();
    return verdict == Verdict.UNDECIDED
        ? decided.with(List.of(Warning.unfinished(doubt)))
        : decided;
  }

  /// Returns the report, without the reason why it is undecided.
  @Internal
  public List<String> lines() {
    return List.copyOf(lines);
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
    return json.put("result", judgement().verdict().toString()).toString();
  }

  @Override
  public String toString() {
    return String.join("\n", doubt.isEmpty() ? lines : Copy.with(lines, doubt));
  }
}
