package tern.spec;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.Choice;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;
import tern.engine.text.Warning;
import tern.support.UserError;
import tern.tla.load.SpecEvaluator;
import tern.tla.referee.Disagreement;
import tern.tla.referee.SampledAnswers;
import tern.tla.tlc.NamedStep;
import tern.tla.tlc.SpecOutline;
import tern.tla.wire.ActionSignature;
import tern.tla.wire.PropertyShape;
import tern.tla.wire.StepDetail;

/// The spec behind a [LazyGraph]: a TLA+ module, or steps that Java code supplies. The graph's lock
/// guards the answers that a source caches.
sealed interface GraphSource {
  /// Returns the spec's name, for messages.
  String name();

  List<Value> initialStates();

  /// Returns the steps from a state.
  List<NamedStep> steps(Value state, StepDetail detail);

  /// Returns the signature of each action, by its name.
  Map<String, ActionSignature> signatures();

  /// Returns the names of the operators that the spec's actions call.
  Set<String> helpers();

  /// Returns the names that stand for several actions.
  List<String> sharedNames();

  SpecOutline outline();

  /// Returns the names of the actions that the user wrote in `Next`.
  Set<String> listedActions();

  /// Returns the names to which the configuration gives a value.
  List<String> constants();

  /// Returns the doubts about the spec.
  List<Warning> doubts();

  /// A spec without a TLA+ module, and so without operators or constants.
  record InJava(String name, List<Value> initialStates, Function<Value, List<TraceStep>> successors)
      implements GraphSource {
    @Override
    public List<NamedStep> steps(Value state, StepDetail detail) {
      return successors.apply(state).stream().map(NamedStep::of).toList();
    }

    @Override
    public Map<String, ActionSignature> signatures() {
      return Map.of();
    }

    @Override
    public Set<String> helpers() {
      return Set.of();
    }

    @Override
    public List<String> sharedNames() {
      return List.of();
    }

    @Override
    public SpecOutline outline() {
      return SpecOutline.EMPTY;
    }

    @Override
    public Set<String> listedActions() {
      return Set.of();
    }

    @Override
    public List<String> constants() {
      return List.of();
    }

    @Override
    public List<Warning> doubts() {
      return List.of();
    }
  }

  /// A TLA+ module.
  final class InTla implements GraphSource {
    /// The order of a state's steps, which must not depend on who has computed them.
    private static final Comparator<NamedStep> ORDER =
        Comparator.<NamedStep, Value>comparing(it -> Value.tuple(it.action().parameters()))
            .thenComparing(it -> Value.tuple(it.choices().stream().map(Choice::value).toList()))
            .thenComparing(NamedStep::state);

    private final SpecEvaluator tlc;
    private final SampledAnswers answers;

    // Each answer is null until it is first needed. It is kept, since TLC may stop between tests.
    private @Nullable Set<String> helpers;
    private @Nullable List<String> sharedNames;
    private @Nullable SpecOutline outline;
    private @Nullable Set<String> listedActions;
    private @Nullable Map<String, ActionSignature> signatures;

    InTla(SpecEvaluator tlc) {
      this.tlc = tlc;
      this.answers = new SampledAnswers(tlc);
    }

    /// Returns an answer of the evaluator or of TLC.
    ///
    /// @throws UserError if the two differ
    <T> T ask(Function<SampledAnswers, T> question) {
      try {
        return question.apply(answers);
      } catch (Disagreement e) {
        throw e.asError();
      }
    }

    SpecEvaluator tlc() {
      return tlc;
    }

    @Override
    public String name() {
      return String.valueOf(tlc.module().getFileName());
    }

    @Override
    public List<Value> initialStates() {
      return tlc.starts();
    }

    @Override
    public List<NamedStep> steps(Value state, StepDetail detail) {
      return ask(it -> it.steps(state, detail)).stream().sorted(ORDER).toList();
    }

    @Override
    public Map<String, ActionSignature> signatures() {
      if (signatures == null) {
        signatures = tlc.service().signatures();
      }
      return signatures;
    }

    @Override
    public Set<String> helpers() {
      if (helpers == null) {
        helpers = tlc.service().helpers();
      }
      return helpers;
    }

    @Override
    public List<String> sharedNames() {
      if (sharedNames == null) {
        sharedNames = tlc.service().sharedNames();
      }
      return sharedNames;
    }

    @Override
    public SpecOutline outline() {
      if (outline == null) {
        outline = tlc.service().outline();
      }
      return outline;
    }

    @Override
    public Set<String> listedActions() {
      if (listedActions == null) {
        listedActions = tlc.service().listedActions();
      }
      return listedActions;
    }

    @Override
    public List<String> constants() {
      return tlc.config().assignments().stream().map(it -> it.name().text()).toList();
    }

    @Override
    public List<Warning> doubts() {
      var liveness =
          tlc.shapes().stream()
              .filter(PropertyShape::hasLiveness)
              .map(it -> Warning.note("a test cannot check the liveness of " + it.name()));
      return Stream.concat(tlc.remarks().warnings().stream(), liveness).toList();
    }
  }
}
