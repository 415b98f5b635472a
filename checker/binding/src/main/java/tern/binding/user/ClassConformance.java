package tern.binding.user;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.binding.CommandResult;
import tern.binding.Detail;
import tern.binding.TraceView;
import tern.binding.report.ResultJson;
import tern.checker.conform.ComparisonOptions;
import tern.checker.conform.ComparisonResult;
import tern.checker.conform.ConformProgress;
import tern.checker.conform.Mismatch;
import tern.checker.conform.MismatchLine;
import tern.checker.conform.Outcome;
import tern.checker.conform.SpecComparison;
import tern.checker.tlc.TraceStep;
import tern.checker.value.ValueJson;
import tern.engine.explore.Limits;
import tern.engine.report.Paper;
import tern.engine.report.TraceEnd;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.engine.verdict.Judgement;
import tern.harness.SpecMapping;
import tern.support.FoundSoFar;
import tern.support.StatusLine;
import tern.support.TextFiles;
import tern.support.UserError;
import tern.tla.tlc.TlcException;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcSpec;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Compares the state graph of a user's class with that of its TLA+ module.
final class ClassConformance {
  private final ClassBinding binding;
  private final SpecFile module;
  private final ComparisonOptions options;
  private final SpecComparison<Object, Object> comparison;

  /// Prepares a comparison. Throws if a file is missing, or if the initial state has no TLA+ value.
  ///
  /// @param file the TLA+ module, or null to search the default locations
  ClassConformance(ClassBinding binding, @Nullable Path file, ComparisonOptions options) {
    this.binding = binding;
    this.module = SpecFile.of(binding, file);
    this.options = options;
    var _ = TextFiles.read(module.path()); // throws if the module cannot be read
    var _ = new TlcSpec(module.path(), "", options.library()); // throws if a library is missing
    this.comparison = new SpecComparison<>(binding.system(), module.path(), options);
    comparison.requireTranslatable(binding.initial());
  }

  /// Runs the comparison. Throws a [UserError] if a limit is reached first, or if the module's
  /// variables or actions do not match the class.
  Compared run(TlcJar tlc, Duration time) {
    var result = compare(tlc, new Limits(binding.limits().states(), time, binding.limits().heap()));
    if (result.outcome() instanceof Outcome.Unfinished(int states)) {
      throw new UserError.LimitReached(
          Text.format(
              "%s: the comparison reached a limit after %,d equal states; raise it with --time, or %s",
              binding.name(), states, comparison.adviceOnLimit()));
    }
    boolean ownNames = comparison.comparesNames() && !(binding.system() instanceof SpecMapping);
    if (result.graphs() instanceof Outcome.Different(var mismatch, _)
        && (ownNames || mismatch instanceof Mismatch.Beginning)) {
      SpecNameCheck.rejectIfNamesDiffer(mismatch, result.actions(), binding, module);
    }
    return new Compared(result);
  }

  private ComparisonResult compare(TlcJar tlc, Limits limits) {
    try (var progress = new StatusLine()) {
      return comparison.run(tlc, limits, new Progress(binding.name(), module.name(), progress));
    } catch (TlcException e) {
      throw new UserError(module.path() + ": " + e.getMessage(), e);
    }
  }

  /// Shows the progress of a comparison, and names a violation in the spec if it is interrupted.
  private record Progress(String name, String module, StatusLine line) implements ConformProgress {
    @Override
    public boolean at(int done, int all) {
      line.show(() -> Text.format("%s: compared %,d states", name, done));
      return true;
    }

    @Override
    public void specViolates(Mismatch.Violation violation) {
      var names = violation.properties();
      var what = names.isEmpty() ? "has a deadlock" : "violates " + String.join(", ", names);
      var steps = violation.behaviour().steps().stream().map(TraceStep::action).toList();
      new FoundSoFar().add(Plain.of("✗ %s %s: %s".formatted(module, what, steps)) + "\n");
    }
  }

  /// The result of the comparison.
  final class Compared implements CommandResult {
    private final ComparisonResult result;

    private Compared(ComparisonResult result) {
      this.result = result;
    }

    @Override
    public Judgement judgement() {
      // The command's comparison cannot skip a doubt, so its advice must name none.
      var all = result.judgement();
      var doubts = all.doubts().stream().map(it -> Warning.unfinished(it.text())).toList();
      return (all.isViolated() ? Judgement.violated() : Judgement.passed()).with(doubts);
    }

    boolean differs() {
      return result.graphs() instanceof Outcome.Different;
    }

    /// Whether the graphs are equal; null if a violation in the spec has ended the comparison.
    @Nullable Boolean equal() {
      return result.graphs() instanceof Outcome.Unfinished
          ? null
          : result.graphs() instanceof Outcome.Equal;
    }

    @Override
    public String text(Paper paper, Detail detail) {
      return (detail == Detail.FULL ? fullText() : result.brief(sides())) + "\n";
    }

    private String fullText() {
      return result.text(sides());
    }

    private String sides() {
      return binding.name() + " and " + module.name();
    }

    /// Returns the class's steps to the state in which the graphs differ.
    @Override
    @SuppressWarnings("unchecked") // the path is one of the class
    public Optional<TraceView> counterexample() {
      var end =
          result.graphs() instanceof Outcome.Different it
              ? MismatchLine.end(it.mismatch())
              : new TraceEnd.Finite();
      return Optional.ofNullable((tern.checker.engine.Path<Object, Object>) result.approach())
          .map(path -> UserTrace.violating(binding, path, end, result.conclusion(sides())));
    }

    @Override
    public ObjectNode json() {
      var json = binding.identify(JsonNodeFactory.instance.objectNode());
      json.put("config", Objects.toString(options.config(), null));
      var library = json.putArray("library");
      options.library().forEach(place -> library.add(place.toString()));
      json.put("namesCompared", comparison.comparesNames()).put("states", result.states());
      if (result.graphs() instanceof Outcome.Equal(var it)) {
        json.put("transitions", it.transitions()).put("graphHash", it.graphHash());
        it.scope().compared().forEach(json.putArray("properties")::add);
      } else if (differs()) {
        result.difference().forEach(json.putArray("story")::add);
      }
      ResultJson.addScope(json, result.scope(), result.graphs() instanceof Outcome.Equal);
      ResultJson.addIfAny(json, "warnings", result.warnings());
      var violation = result.violation();
      if (violation != null) {
        var object = violationJson(violation);
        Optional.ofNullable(result.failingPart()).ifPresent(it -> object.put("failingPart", it));
        json.set("specViolation", object);
      }
      return json.put("equal", equal());
    }
  }

  private static ObjectNode violationJson(Mismatch.Violation violation) {
    var json = JsonNodeFactory.instance.objectNode();
    violation.properties().forEach(json.putArray("properties")::add);
    json.put("deadlock", violation.properties().isEmpty());
    var trace = json.putArray("trace");
    for (var step : violation.behaviour().steps()) {
      var object = trace.addObject().put("action", step.action().toString());
      object.set("state", ValueJson.toJson(step.state()));
    }
    var loop = violation.behaviour().loop();
    if (loop != null) {
      json.putObject("loop").put("action", loop.action().toString()).put("backTo", loop.backTo());
    }
    return json;
  }
}
