package tern.engine.page;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tern.checker.engine.Bounded;
import tern.checker.engine.NodeSystem;
import tern.engine.actors.DeadEnds;
import tern.engine.page.PageJson.Facts;
import tern.engine.page.PageState.Action;
import tern.engine.report.Happening;
import tern.engine.report.ValueFormat;
import tern.engine.system.Channels;
import tern.engine.system.CurrentViolations;
import tern.engine.system.Guard;
import tern.engine.system.PropertyGuard;
import tern.engine.system.SpecBacked;
import tern.engine.system.Thrown;
import tern.engine.trace.PageStep;
import tern.engine.trace.PageSteps;
import tern.engine.trace.PageSteps.Listing;
import tern.engine.trace.StateParts;
import tern.harness.Property;
import tern.harness.Property.Kind;
import tern.harness.Unreliable;

/// The states of a protocol as the browser page needs them. This class evaluates the properties in
/// a state. [PageCards] lays it out, [PageSteps] lists its steps, and [PageActions] describes them.
/// Not thread-safe.
public final class PageStates<S, N, M, E> {
  /// The subject of the sentence about a step that throws. The page's `graph.js` tests for it.
  private static final String PROTOCOL = "The protocol";

  /// The number of violations of a spec whose false part is sought. Each takes requests to TLC.
  private static final int MAX_EXPLAINED = 100;

  private final NodeSystem<S, N, M, E> protocol;
  private final NodeSystem<S, N, M, E> system;
  private final List<Property<S>> properties;
  private final List<Property<S>> stepProperties;
  private final PageCards<N, M> cards;
  private final PageSteps<S, N, M, E> steps;
  private final PageActions<N, M, E> actions;
  private int explained;

  /// The steps of a state, and the facts about it apart from any goals.
  public record Visit<N, M, E>(List<PageStep<N, M, E>> steps, Facts facts) {}

  /// The truth of a property in a state, with a sentence if the state violates the property.
  private record Evaluation(boolean isTrue, Optional<String> violation) {}

  /// Creates the states of a protocol. It throws if the protocol cannot build its first state.
  public PageStates(NodeSystem<S, N, M, E> protocol, List<Property<S>> properties) {
    this.protocol = protocol;
    this.system = Guard.of(protocol);
    this.properties = properties.stream().filter(it -> it.kind() != Kind.EVERY_STEP).toList();
    this.stepProperties = properties.stream().filter(it -> it.kind() == Kind.EVERY_STEP).toList();
    var _ = state(starts().getFirst());
    this.cards = new PageCards<>(system, name(protocol));
    this.steps = new PageSteps<>(system);
    this.actions = new PageActions<>(system, cards);
  }

  /// Returns the name of a protocol, without any faulty network around it.
  static String name(NodeSystem<?, ?, ?, ?> protocol) {
    return Guard.name(Unreliable.unwrapped(protocol));
  }

  /// Returns the protocol, behind its [Guard].
  public NodeSystem<S, N, M, E> system() {
    return system;
  }

  /// Returns the properties that are true or false in a state.
  public List<Property<S>> properties() {
    return properties;
  }

  /// Returns the [#properties], and then those of steps.
  public List<Property<S>> allProperties() {
    return Stream.concat(properties.stream(), stepProperties.stream()).toList();
  }

  /// Returns a sentence for each property that a step violates, by the property's name.
  public Map<String, String> violationsOfStep(StateParts<N, M> from, StateParts<N, M> to) {
    if (stepProperties.isEmpty() || state(from).equals(state(to))) {
      return Map.of();
    }
    var sentences = new LinkedHashMap<String, String>();
    for (var property : stepProperties) {
      try {
        if (!property.allows(state(from), state(to))) {
          sentences.put(property.name(), property.name() + " does not hold for the last step");
        }
      } catch (RuntimeException | Error e) {
        CurrentViolations.requireViolation(e);
        sentences.put(property.name(), throwsSentence(property.name(), e));
      }
    }
    return Collections.unmodifiableMap(sentences);
  }

  /// Adds the properties of steps to the facts of a state, given the last step's
  /// [violations][#violationsOfStep].
  public Facts afterStep(Facts facts, Map<String, String> violations) {
    var truths = new ArrayList<>(facts.properties());
    stepProperties.forEach(it -> truths.add(!violations.containsKey(it.name())));
    var sentences =
        Stream.concat(
            violations.values().stream().map(ValueFormat::brief), facts.violated().stream());
    return Facts.ofState(truths, sentences.toList(), facts.cut());
  }

  /// Whether a sentence of the [Facts] says that the protocol throws in a step.
  public static boolean isAboutThrowingStep(String violation) {
    return violation.startsWith(PROTOCOL + " throws ");
  }

  /// Returns the name and kind of each card: one for each node, and one for any budgets.
  public List<PageJson.Node> cardHeaders() {
    return cards.headers();
  }

  /// Returns the initial states.
  public List<StateParts<N, M>> starts() {
    return Channels.starts(system).stream()
        .map(it -> new StateParts<>(it.nodes(), it.links(), system.purse()))
        .toList();
  }

  /// Builds the state on which properties are tested.
  public S state(StateParts<N, M> parts) {
    return system.state(parts.nodes(), parts.links(), parts.budgets());
  }

  /// Returns a text by which states are sorted in the same way in every JVM.
  public String sortKey(StateParts<N, M> parts) {
    return steps.sortKey(parts);
  }

  /// Returns a state as the page shows it.
  public PageState describe(StateParts<N, M> parts) {
    return cards.describe(parts);
  }

  /// Returns the action of a step that leads from `before` to `after`.
  public Action action(PageStep<N, M, E> step, PageState before, PageState after) {
    return actions.of(step, before, after);
  }

  /// Returns the caption of the step that sets up one of several initial states.
  public PageState.Caption startCaption(String title, StateParts<N, M> start) {
    return actions.ofStart(title, start);
  }

  /// Returns the action of a step that throws in the state `from`.
  Action throwingAction(Happening step, StateParts<N, M> from) {
    return actions.ofThrowing(step, from);
  }

  /// Returns the action of each step that throws in a state with these facts, and a sentence about
  /// its exception. A state machine throws before it names a step.
  @SuppressWarnings("unchecked") // a protocol is asked about its own states
  public Map<Action, String> throwingSteps(StateParts<N, M> from, Facts facts) {
    var found = new LinkedHashMap<Action, String>();
    var sentence = facts.violated().stream().filter(PageStates::isAboutThrowingStep).findFirst();
    if (sentence.isEmpty()) {
      return found;
    }
    steps.throwing(from).stream()
        .sorted(Comparator.comparing(it -> it.step().event()))
        .forEach(it ->
            found.put(
                throwingAction(it.step(), from),
                ValueFormat.brief(throwsSentence(PROTOCOL, it.exception()))));
    if (found.isEmpty()) {
      var name =
          protocol instanceof SpecBacked<?> it
              ? ((SpecBacked<S>) it).failingAction(state(from))
              : Optional.<String>empty();
      var caption =
          PageState.Caption.withoutMessage(
              name.orElse("List the next steps"), /* at= */ 0, PageState.Kind.THROWS);
      found.put(Action.withoutEffect(caption), sentence.get());
    }
    return found;
  }

  /// Finds the steps of a state, and evaluates the properties in it.
  public Visit<N, M, E> visit(StateParts<N, M> parts) {
    var violations = new ArrayList<>(nodeFailures(parts));
    Listing<N, M, E> listing = violations.isEmpty() ? steps.list(parts) : Listing.empty();
    listing.thrown().ifPresent(e -> violations.add(throwsSentence(PROTOCOL, e)));

    var state = state(parts);
    boolean isEnd = listing.steps().isEmpty() && violations.isEmpty();
    boolean isOutsideBound = isEnd && PropertyGuard.excludes(Bounded.of(system), state);
    boolean isDeadEnd =
        violations.isEmpty()
            && !isOutsideBound
            && listing.steps().stream().allMatch(it -> it.isIdleIn(parts));
    var reason = DeadEnds.reason(/* hasIdleSteps= */ !isEnd);
    var truths = new ArrayList<Boolean>();
    for (var property : properties) {
      var evaluation = evaluate(property, state, isDeadEnd, reason);
      truths.add(evaluation.isTrue());
      evaluation.violation().ifPresent(violations::add);
    }
    var sentences = violations.stream().map(ValueFormat::brief).toList();
    return new Visit<>(listing.steps(), Facts.ofState(truths, sentences, isOutsideBound));
  }

  /// Returns a sentence for each node that has a fatal failure.
  private List<String> nodeFailures(StateParts<N, M> parts) {
    var sentences = new ArrayList<String>();
    for (int node = 0; node < parts.nodes().size(); node++) {
      var name = cards.headers().get(node).name();
      var failure = system.failure(parts.nodes().get(node));
      failure.ifPresent(it -> sentences.add(name + " has failed: " + it));
    }
    return sentences;
  }

  /// Evaluates a property. One that throws counts as false and violated.
  ///
  /// @param isDeadEnd whether the state is a dead end
  /// @param reason why it is one, if so
  private Evaluation evaluate(Property<S> property, S state, boolean isDeadEnd, String reason) {
    boolean isTrue;
    try {
      // The test of a no-deadlock property only says in which states the protocol may end.
      isTrue = (property.kind() == Kind.NO_DEADLOCK && !isDeadEnd) || property.test().test(state);
    } catch (RuntimeException | Error e) {
      CurrentViolations.requireViolation(e);
      return new Evaluation(/* isTrue= */ false, Optional.of(throwsSentence(property.name(), e)));
    }
    var violation = isTrue ? Optional.<String>empty() : violationIfFalse(property, reason);
    return new Evaluation(isTrue, violation.map(it -> it + falsePart(property, state)));
  }

  /// Returns the end of the sentence about a violated invariant of a spec.
  @SuppressWarnings("unchecked") // a protocol is asked about its own states
  private String falsePart(Property<S> invariant, S state) {
    return protocol instanceof SpecBacked<?> spec && explained++ < MAX_EXPLAINED
        ? ((SpecBacked<S>) spec)
            .failingPart(invariant.name(), state)
            .map(it -> ". " + it)
            .orElse("")
        : "";
  }

  /// Returns the sentence for a state in which a property is false, if one such state violates it.
  private static Optional<String> violationIfFalse(Property<?> property, String ofDeadEnd) {
    return switch (property.kind()) {
      case ALWAYS -> Optional.of(property.name() + " does not hold");
      case NO_DEADLOCK -> Optional.of(property.name() + " does not hold: " + ofDeadEnd);
      default -> Optional.empty();
    };
  }

  private static String throwsSentence(String subject, Throwable e) {
    return subject + " throws " + Thrown.ofProtocol(e).description();
  }
}
