package tern.binding;

import static java.util.stream.Collectors.joining;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tern.binding.report.PropertyCase;
import tern.binding.report.PropertyCase.Outcome;
import tern.binding.report.ResultJson;
import tern.engine.report.Paper;
import tern.engine.run.LimitAdvice;
import tern.engine.run.ResultText;
import tern.engine.system.StateMachines;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.engine.verdict.Judgement;
import tern.harness.Property;
import tern.harness.Property.Kind;
import tern.harness.Result;
import tern.harness.Violation;
import tools.jackson.databind.node.ObjectNode;

/// The verdicts of a check on any protocol that has [properties][Property], as text, JSON and JUnit
/// cases.
///
/// @param view explains a violation
/// @param advice present if a limit has stopped a search that found no violation
public record PropertyVerdicts<S, E>(
    Binding<S, ?, E> binding,
    Result<S, E> result,
    Function<Violation<S, E>, TraceView> view,
    Optional<LimitAdvice> advice)
    implements CommandResult {
  @Override
  public Judgement judgement() {
    var end = result.earlyEnd(qualifiedAdvice(), LimitAdvice.Caller.COMMAND);
    return result
        .judgement()
        .with(
            end.stream()
                .map(it -> Warning.unfinished(binding.name() + ": " + it.getMessage()))
                .toList());
  }

  /// Returns the advice, with the properties that the reductions of a spec would put in doubt.
  private Optional<LimitAdvice> qualifiedAdvice() {
    var temporal = declared().filter(it -> it.kind().isLiveness()).map(Property::name).toList();
    if (temporal.isEmpty() || binding.leftOut().isEmpty()) {
      return advice;
    }
    var names = Plain.of(Text.listed(temporal, "or"));
    var caveat =
        StateMachines.isNumbered(binding.system())
            ? "That search does not check liveness in %s."
            : "TLC may then miss a violation of liveness in %s.";
    return advice.map(it -> it.withCaveat(caveat.formatted(names)));
  }

  /// Returns these verdicts with a sentence that qualifies any advised reduction.
  public PropertyVerdicts<S, E> withCaveat(String sentence) {
    var qualified = advice.map(it -> it.withCaveat(sentence));
    return new PropertyVerdicts<>(binding, result, view, qualified);
  }

  private List<Property<S>> checked() {
    return result.decisions().checked();
  }

  private Stream<Property<S>> declared() {
    return Stream.concat(checked().stream(), result.decisions().unchecked().stream());
  }

  /// Returns the names of the properties that the command has left out.
  private List<String> unchecked() {
    return result.decisions().unchecked().stream().map(Property::name).toList();
  }

  @Override
  public String text(Paper paper, Detail detail) {
    return violations(paper) + summary(paper, detail);
  }

  /// The results follow the totals if there are several, so that a later trace hides none, or if
  /// the only violation has a failing part.
  @Override
  public String summary(Paper paper, Detail detail) {
    return totals() + (resultLines(List.of()).count() > 1 ? resultsUnlessStopped() : "");
  }

  @Override
  public String verdict(Paper paper) {
    return totals() + resultsUnlessStopped();
  }

  @Override
  public String results() {
    return results(List.of());
  }

  /// Returns the line that names a violation, and any line with its failing part.
  public static <S, E> List<String> verdictLines(
      Binding<S, ?, E> binding, Violation<S, E> violation) {
    var part = binding.failingPart(violation.property(), violation.path().last());
    return Stream.concat(Stream.of(violation.what()), part.stream().map(it -> "  " + Plain.of(it)))
        .toList();
  }

  /// Returns the [#results()], unless a command must first say why the search has stopped.
  private String resultsUnlessStopped() {
    return result.graph().stopped().isPresent() ? "" : results();
  }

  /// Returns a list of each violation with its failing part, and then of each further result.
  public String results(List<String> further) {
    return resultLines(further).map(it -> "  " + it + "\n").collect(joining());
  }

  private Stream<String> resultLines(List<String> further) {
    var lines = result.violations().stream().flatMap(it -> verdictLines(binding, it).stream());
    return Stream.concat(lines, further.stream());
  }

  /// Returns the diagrams of the violations.
  public String violations(Paper paper) {
    return result.violations().stream().map(it -> it.text(paper) + "\n").collect(joining());
  }

  /// Returns the warnings, the line with the counts and the verdict, and the figures of any advice.
  public String totals() {
    var skips = result.judgement().skips();
    var notAsked =
        unchecked().stream().filter(it -> !result.undecided().contains(it) && !skips.covers(it));
    var others = Plain.of(notAsked.collect(joining(", ")));
    boolean passes = result.holds() && !checked().isEmpty();
    return (passes ? NetworkText.of(binding.system()) : "")
        + new ResultText<>(result).summaryWithNames()
        + (passes ? constantsClause() : "")
        + (others.isEmpty() ? "" : "; not checked: " + others)
        + (binding.leftOut().isEmpty() ? "" : "; left out: " + String.join(", ", binding.leftOut()))
        + "\n"
        + advice.map(it -> CommandResult.text(it.figures())).orElse("");
  }

  /// Returns the constants to which a pass applies, in brackets.
  private String constantsClause() {
    var constants = String.join(", ", binding.constants());
    return constants.isEmpty() ? "" : Plain.of(" (with " + constants + ")");
  }

  @Override
  public Optional<TraceView> counterexample() {
    return result.violations().stream().filter(this::hasTrace).findFirst().map(view);
  }

  /// Whether a violation has a trace. A reachability property that fails has none.
  private boolean hasTrace(Violation<S, E> violation) {
    return declared()
        .noneMatch(it -> it.kind() == Kind.SOMETIMES && it.name().equals(violation.property()));
  }

  private boolean isDecided(Property<S> property) {
    return !result.undecided().contains(property.name()) || result.failsAssertion(property.name());
  }

  /// Returns a test case for each property, and for each violation that belongs to no property,
  /// such as a node's fatal failure.
  public List<PropertyCase> cases() {
    var cases = new LinkedHashMap<String, PropertyCase>();
    for (var it : checked()) {
      // An invariant that fails an assertion gets the case of its violation, which has another
      // name.
      if (result.failsAssertion(it.name())) {
        continue;
      }
      cases.put(
          it.name(),
          isDecided(it)
              ? new PropertyCase(it.name(), Outcome.PASSED, /* message= */ "")
              : new PropertyCase(it.name(), Outcome.SKIPPED, "not decided"));
    }
    for (var name : unchecked()) {
      cases.put(name, new PropertyCase(name, Outcome.SKIPPED, "not checked"));
    }
    for (var it : result.violations()) {
      cases.put(it.property(), new PropertyCase(it.property(), Outcome.FAILURE, it.what()));
    }
    return List.copyOf(cases.values());
  }

  @Override
  public ObjectNode json() {
    var json = binding.describe(result.graph());
    var violated = result.violations().stream().map(Violation::property).toList();
    var verdicts = json.putArray("properties");
    for (var it : checked()) {
      var verdict = verdicts.addObject().put("name", it.name()).put("kind", it.kind().toString());
      boolean decided = isDecided(it);
      boolean fails = violated.contains(it.name()) || result.failsAssertion(it.name());
      verdict.put("holds", decided && !fails).put("decided", decided);
    }
    json.put("livenessChecked", !result.fairness().isEmpty());
    if (!result.fairness().isEmpty()) {
      json.put("fairness", result.fairness());
    }
    var extent = result.graph().extent();
    if (extent.outside() > 0) {
      json.put("cuts", extent.outside());
      json.withObjectProperty("kernel").put("distinct", extent.size() - extent.outside());
    }
    if (result.symmetrySample() > 0) {
      json.put("symmetrySample", result.symmetrySample());
    }
    result.graph().equalStatesSample().ifPresent(it -> json.put("equalStatesSample", it));
    result
        .graph()
        .staleReport()
        .ifPresent(it ->
            json.putObject("staleMessages").put("dropped", it.dropped()).put("round", it.round()));
    if (result.graph().whyStaleKept().isPresent()) {
      json.putObject("staleMessages").put("dropped", false).put("round", 0);
    }
    ResultJson.addIfAny(json, "neverHappened", result.neverHappened());
    ResultJson.addIfAny(json, "notChecked", unchecked());
    ResultJson.addIfAny(json, "leftOut", binding.leftOut());
    qualifiedAdvice().ifPresent(it -> addAdvice(it, json.putObject("tooLarge")));
    var violations = json.putArray("violations");
    for (var it : result.violations()) {
      var object = violations.addObject().put("property", it.property());
      object.put("what", it.what()).put("steps", it.path().length());
      binding
          .failingPart(it.property(), it.path().last())
          .ifPresent(part -> object.put("failingPart", part));
      if (!it.cycle().isEmpty()) {
        object.put("repeated", it.cycle().size());
      }
      object.putArray("trace").addAll(view.apply(it).steps());
    }
    return json;
  }

  private static void addAdvice(LimitAdvice advice, ObjectNode json) {
    advice.levels().forEach(json.putArray("levels")::add);
    var distinct = json.put("sampled", advice.sampled()).putObject("distinctValues");
    advice.mostVaried().forEach(it -> distinct.put(it.getKey(), it.getValue()));
    json.put("ignoredMessages", advice.ignoredMessages());
    advice.remedies().forEach(json.putArray("remedies")::add);
  }
}
