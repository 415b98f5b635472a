package tern.checker.conform;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.engine.report.ValueFormat;
import tern.engine.usercode.OptionalWork;
import tern.tla.load.SpecEvaluator;
import tern.tla.translate.ClassTranslation;
import tern.tla.translate.ClassTranslation.Mapping;

/// The lines that a report on a user's class adds to a [MismatchStory].
///
/// @param ofSteps for each step of the path, the values that its action has chosen, and its Java
///   event if a mapping has renamed that
/// @param ofExtraSteps for a step that only the class allows, the guard that is false in the spec
record MismatchDetails(List<List<String>> ofSteps, Map<ExtraStep, List<String>> ofExtraSteps) {
  static final MismatchDetails NONE = new MismatchDetails(List.of(), Map.of());

  /// The number of refused steps about which TLC is asked.
  private static final int MAX_EXTRA_STEPS = 3;

  /// Asks TLC for the details of a finding. It may leave out any.
  static <S, E> MismatchDetails of(
      Finding<S, E> finding, Mapping<S, E> mapping, SpecEvaluator spec) {
    var path = finding.approach();
    if (path == null || mapping.actions() == null) {
      return NONE;
    }
    return switch (finding.mismatch()) {
      case Mismatch.Steps it ->
          new MismatchDetails(
              ofSteps(path, it.path(), mapping, spec), ofExtraSteps(finding, it, spec));
      case Mismatch.Truth it ->
          new MismatchDetails(ofSteps(path, it.path(), mapping, spec), Map.of());
      default -> NONE;
    };
  }

  private static <S, E> List<List<String>> ofSteps(
      Path<S, E> path, List<ActionCall> calls, Mapping<S, E> mapping, SpecEvaluator spec) {
    var states = OptionalWork.attempt(() -> states(path, mapping, spec));
    var all = new ArrayList<List<String>>();
    for (int i = 0; i < calls.size(); i++) {
      var lines = new ArrayList<String>();
      if (states.isPresent()) {
        new SpecReasons(spec)
            .choices(states.get().get(i), calls.get(i), states.get().get(i + 1))
            .ifPresent(lines::add);
      }
      javaEvent(path.steps().get(i), calls.get(i)).ifPresent(lines::add);
      all.add(lines);
    }
    return all;
  }

  /// Translates the states of a path on which the two sides agree.
  private static <S, E> List<Value> states(
      Path<S, E> path, Mapping<S, E> mapping, SpecEvaluator spec) {
    var translation = new ClassTranslation<>(mapping);
    var states = new ArrayList<>(List.of(translation.state(path.initial(), spec.starts()::stream)));
    for (var step : path.steps()) {
      var samples = spec.steps(states.getLast());
      states.add(
          translation.state(step.next(), () -> samples.stream().map(it -> it.step().state())));
    }
    return states;
  }

  private static Optional<String> javaEvent(Step<?, ?> step, ActionCall call) {
    var event = step.event();
    boolean isNamedAlike =
        ValueFormat.ofAction(event).equals(call.name())
            && (!(event instanceof Record)
                || event.getClass().getRecordComponents().length == call.parameters().size());
    return isNamedAlike ? Optional.empty() : Optional.of("in Java: " + ValueFormat.text(event));
  }

  private static Map<ExtraStep, List<String>> ofExtraSteps(
      Finding<?, ?> finding, Mismatch.Steps mismatch, SpecEvaluator spec) {
    var all = new HashMap<ExtraStep, List<String>>();
    for (var extra : mismatch.extra().stream().limit(MAX_EXTRA_STEPS).toList()) {
      var lines = new ArrayList<String>();
      if (finding.refused() != null && all.isEmpty()) {
        javaEvent(finding.refused(), extra.action()).ifPresent(lines::add);
      }
      finding.unmatched().javaSide().stream()
          .filter(it -> it.action().equals(extra.action()))
          .findFirst()
          .flatMap(it ->
              new SpecReasons(spec)
                  .whyNot(
                      mismatch.state(),
                      it.action(),
                      SpecReasons.hints(mismatch.state(), it.state()),
                      extra.side() == Side.SPEC || it.action().equals(extra.nearest())))
          .ifPresent(lines::add);
      all.put(extra, lines);
    }
    return all;
  }

  List<String> ofStep(int index) {
    return index < ofSteps.size() ? ofSteps.get(index) : List.of();
  }
}
