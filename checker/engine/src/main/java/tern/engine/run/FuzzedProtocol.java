package tern.engine.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Strategy;
import tern.engine.declare.PropertyLists;
import tern.engine.fuzz.WalkSummary;
import tern.engine.history.HistoryWatch;
import tern.engine.simulator.CalmPhase;
import tern.engine.simulator.DelayPolicy;
import tern.engine.simulator.MutableSubject;
import tern.engine.simulator.ThreadProbe;
import tern.engine.system.CurrentViolations;
import tern.engine.system.Mistakes;
import tern.engine.system.Subject;
import tern.engine.text.Doubt;
import tern.engine.text.Plain;
import tern.engine.text.Warning;
import tern.engine.verdict.Checklist;
import tern.engine.verdict.DeterminismCheck;
import tern.engine.verdict.Judgement;
import tern.engine.verdict.Skips;
import tern.engine.walk.Walker;
import tern.harness.Property;
import tern.harness.Property.Kind;

/// The protocol of a `Fuzz` with the properties that are asked of it. It supplies replays and
/// samplers, and the doubts about their walks.
public final class FuzzedProtocol<S, E> {
  static final String BOUND_NOTE =
      "Walks end at the protocol's bound: no state beyond it was searched.";

  public final SystemUnderTest<S, E> system;

  /// The properties that the protocol declares.
  private final List<Property<S>> declared;

  /// The declared and the added properties, including those that are skipped.
  private List<Property<S>> properties;

  private Skips skips = Skips.NONE;

  /// The replayer of the [#subject] if that is slow. Another would compute its states again.
  private @Nullable Replayer<S, E> slowReplayer;

  /// Whether a [#sampler] exists, which has its own copy of the properties.
  private volatile boolean isSampled;

  public FuzzedProtocol(SystemUnderTest<S, E> system, List<Property<S>> declared) {
    this.system = system;
    this.declared = declared;
    this.properties = declared;
  }

  public void addCalmGoal(String name, Predicate<S> test) {
    requireNotSampled();
    calm().addGoal(new Property<>(name, Kind.INEVITABLY, test));
    requireDistinctNames(properties);
  }

  public void add(List<Property<S>> more) {
    requireNotSampled();
    var all = PropertyLists.union(properties, more);
    requireDistinctNames(all);
    properties = all;
  }

  public void setSkips(Skips skips) {
    requireNotSampled();
    this.skips = skips;
  }

  public Skips skips() {
    return skips;
  }

  public CalmPhase<S> calm() {
    return system
        .calmPhase()
        .orElseThrow(() ->
            new IllegalStateException(
                "only Fuzz.simulate has a calm phase; use Check for the liveness of a protocol"));
  }

  /// Returns the properties of the calm phase.
  private List<Property<S>> calmProperties() {
    return system.calmPhase().map(CalmPhase::goals).orElse(List.of());
  }

  /// Throws if a property of the calm phase has the name of another, or of one of `others`.
  private void requireDistinctNames(List<Property<S>> others) {
    var _ = PropertyLists.union(others, calmProperties());
  }

  public void requireKnownSkips() {
    skips.requireKnown(PropertyLists.names(PropertyLists.union(properties, calmProperties())));
  }

  /// Returns those of some properties that are not skipped.
  private List<Property<S>> asked(List<Property<S>> all) {
    return all.stream().filter(it -> !skips.covers(it.name())).toList();
  }

  private void requireNotSampled() {
    Mistakes.require(
        !isSampled,
        "a property or a skip is added after Schedules.of, whose schedules would ignore it",
        "add it before that call");
  }

  /// Returns the names of the `sometimes` properties.
  List<String> goals() {
    return ofKind(Kind.SOMETIMES).map(Property::name).toList();
  }

  /// Returns the names of those [#goals] that were added to the fuzzer.
  List<String> addedGoals() {
    return ofKind(Kind.SOMETIMES).filter(it -> !declared.contains(it)).map(Property::name).toList();
  }

  /// Returns the doubt about some `sometimes` properties that no walk has reached, if there are
  /// any.
  static Optional<Warning> unreached(List<String> goals) {
    var text =
        "no walk reached %s; take more or longer walks, or correct the protocol"
            .formatted(String.join(", ", goals));
    return goals.isEmpty() ? Optional.empty() : Optional.of(Warning.doubtAbout(goals, text));
  }

  /// Returns the names of the liveness properties, which walks cannot prove.
  List<String> unchecked() {
    return PropertyLists.names(PropertyLists.liveness(asked(properties)));
  }

  /// Returns the doubts and notes about some walks, for a run and for a [Sampler].
  ///
  /// @param mayPass whether the walks have found no violation. Otherwise no probe delays the
  ///   result.
  List<Warning> warnings(WalkSummary walks, boolean mayPass) {
    var warnings = new ArrayList<Warning>();
    if (mayPass && !isPrepared() && (slowReplayer == null || !walks.longest().isEmpty())) {
      var subject = plainReplayer().subject;
      DeterminismCheck.doubt(subject, walks.longest()).ifPresent(warnings::add);
      probeThreads(subject, walks.longest());
    }
    warnings.addAll(system.endRun());
    if (system.lacksResults() && !walks.isRemote()) {
      warnings.add(Warning.note(HistoryWatch.NO_RESULT).ofAbsence());
    }
    takeCalmWarning().ifPresent(warnings::add);
    walks.warning().ifPresent(warnings::add);
    return warnings;
  }

  private static void probeThreads(Subject subject, List<String> steps) {
    if (subject instanceof MutableSubject<?> mutable) {
      new ThreadProbe(mutable, steps).run();
    }
  }

  private Optional<Warning> takeCalmWarning() {
    boolean hasGoals = !asked(calmProperties()).isEmpty();
    return system.calmPhase().flatMap(CalmPhase::takeWarning).filter(_ -> hasGoals);
  }

  boolean isPrepared() {
    return system instanceof SystemUnderTest.OfSubject;
  }

  /// Returns a note if walks have no property to check, and a doubt if they have only liveness.
  Optional<Warning> lackOfProperties() {
    if (!PropertyLists.withoutLiveness(asked(properties)).isEmpty()
        || !asked(calmProperties()).isEmpty()
        || isPrepared()) {
      return Optional.empty();
    }
    var liveness = unchecked();
    return Optional.of(
        liveness.isEmpty()
            ? Warning.note(
                "the fuzzer has no property to check, so it finds only exceptions and failures")
            : Warning.doubt(
                Doubt.ONLY_LIVENESS,
                "the fuzzer has only liveness properties, which walks cannot prove: %s; search exhaustively, or add an invariant"
                    .formatted(String.join(", ", liveness))));
  }

  private Stream<Property<S>> ofKind(Kind kind) {
    return asked(properties).stream().filter(it -> it.kind() == kind);
  }

  public Subject subject() {
    var replayer = replayer(goal -> goal.test().negate());
    boolean isSlow = replayer.subject instanceof Walker<?, ?, ?, ?> walker && walker.isSlow();
    slowReplayer = isSlow ? replayer : null;
    return replayer.subject;
  }

  public ReplayedSchedule<S, E> replay(List<String> steps) {
    requireKnownSkips();
    var replayer = plainReplayer();
    var schedule = replayer.replayToFirstViolation(steps);
    if (!replayer.subject.hasAbandonedWalk() && schedule.violated().isEmpty()) {
      probeThreads(replayer.subject, schedule.steps());
    }
    var ofCalm = takeCalmWarning().filter(it -> !it.isOfAbsence());
    var warnings = Stream.concat(system.lastingWarnings().stream(), ofCalm.stream()).toList();
    var judgement = new Judgement(/* isViolated= */ false, warnings, skips);
    return schedule
        .judgedBy(judgement)
        .whenItHolds(() -> judgement.warnings().forEach(Warning::print));
  }

  public ReplayedSchedule<S, E> follow(List<String> steps) {
    return Objects.requireNonNullElseGet(slowReplayer, this::plainReplayer).replay(steps);
  }

  public Sampler<S, E> sampler(Strategy strategy) {
    requireKnownSkips();
    isSampled = true;
    return sampler(strategy, new DelayPolicy());
  }

  /// Returns a sampler whose simulations obey a policy that other samplers may share.
  public Sampler<S, E> sampler(Strategy strategy, DelayPolicy delayPolicy) {
    var copy = new FuzzedProtocol<>(system.separate(delayPolicy), declared);
    copy.add(properties);
    copy.setSkips(skips);
    return new Sampler<>(copy, strategy);
  }

  /// Returns a replayer that ticks each `sometimes` property in `goals` when it is true.
  Replayer<S, E> replayerNoting(Checklist goals) {
    return replayer(goal -> {
      goals.expect(goal.name());
      return state -> {
        if (goal.test().test(state)) {
          goals.tick(goal.name());
        }
        return true;
      };
    });
  }

  /// Returns a replayer for which a `sometimes` property is violated only if it throws.
  Replayer<S, E> plainReplayer() {
    return replayer(goal -> goal.test().or(_ -> true)); // ignores the test's result
  }

  /// Returns a replayer that checks the invariants, deadlock, steps and liveness, and for each
  /// `sometimes` property the invariant that `ofGoal` derives from it.
  private Replayer<S, E> replayer(Function<Property<S>, Predicate<S>> ofGoal) {
    var goals =
        ofKind(Kind.SOMETIMES)
            .map(it -> Property.always(it.name() + CurrentViolations.GOAL, ofGoal.apply(it)));
    var safety = Stream.of(Kind.ALWAYS, Kind.NO_DEADLOCK, Kind.EVERY_STEP).flatMap(this::ofKind);
    var liveness = PropertyLists.liveness(asked(properties)).stream();
    var checked = Stream.of(safety, goals, liveness).flatMap(it -> it).toList();
    return system.replayer(checked, properties, skips);
  }

  /// Prints the liveness properties of a pass.
  public static void printUnproved(List<String> names) {
    if (!names.isEmpty()) {
      System.err.println(
          Plain.of("Walks cannot prove liveness: " + String.join(", ", names) + "."));
    }
  }
}
