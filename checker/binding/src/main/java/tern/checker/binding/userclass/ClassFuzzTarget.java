package tern.checker.binding.userclass;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.binding.FuzzTarget;
import tern.checker.binding.TraceView;
import tern.checker.binding.report.ResultJson;
import tern.checker.conform.LeftOutParts;
import tern.checker.engine.Bounded;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.checker.engine.Subject;
import tern.checker.engine.Text;
import tern.checker.engine.Warning;
import tern.checker.engine.fuzz.Campaign;
import tern.checker.engine.fuzz.Causes;
import tern.checker.engine.fuzz.Shrinker;
import tern.checker.engine.fuzz.ShrunkViolation;
import tern.checker.engine.fuzz.Triage;
import tern.harness.DeclaredActions;
import tern.harness.Fault;
import tern.harness.Fuzz;
import tern.harness.Property;
import tern.harness.Property.Kind;
import tern.harness.TraceEnd;
import tern.harness.Unreliable;
import tern.tla.UserError;
import tern.tla.support.OutputFile;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// A user's class, prepared for the fuzzer.
final class ClassFuzzTarget implements FuzzTarget {
  /// The class as the user wrote it.
  private final ClassBinding binding;

  /// The class on a network with the requested faults, which is the system that is fuzzed.
  private final ClassBinding withFaults;

  /// The names of the `sometimes` properties that no walk has reached yet.
  private final Set<String> unreached;

  /// Whether the user searches for a predicate, instead of only checking the properties.
  private final boolean searchesPredicate;

  /// The traces that the limits on network faults exclude; empty without faults.
  private final Optional<String> beyondFaults;

  private final Fuzz<Object, Object> fuzz;
  private final ClassTestSource testSource;

  /// Null until [#subject()] is first called.
  private @Nullable Subject subject;

  /// Prepares a class.
  ///
  /// @param situation the predicate to search for; empty for none
  /// @param maxFaults the maximum number of network faults in one walk
  ClassFuzzTarget(ClassBinding binding, String situation, List<Fault> faults, int maxFaults) {
    NodeSystem<Object, ?, ?, ?> system =
        faults.isEmpty()
            ? binding.system()
            : Unreliable.of(binding.system(), maxFaults, faults.toArray(Fault[]::new));
    this.binding = binding;
    this.withFaults = binding.runningAs(system);
    this.searchesPredicate = !situation.isEmpty();
    this.beyondFaults =
        faults.isEmpty() ? Optional.empty() : Optional.of(beyond(faults, maxFaults));
    this.testSource = new ClassTestSource(binding, faults, maxFaults);
    this.unreached =
        new LinkedHashSet<>(binding.propertiesOf(Kind.SOMETIMES).map(Property::name).toList());
    this.fuzz = Fuzz.of(withFaults.system());
    if (searchesPredicate) {
      // The fuzzer checks only invariants, so reaching the predicate must violate one.
      fuzz.check(Property.always(situation, binding.situation(situation).negate()));
    }
  }

  private static String beyond(List<Fault> faults, int maxFaults) {
    var more = "more than " + Text.count(maxFaults, "network fault");
    return faults.contains(Fault.REORDER) ? more + ", or a message that overtakes two" : more;
  }

  @Override
  public Subject subject() {
    if (subject == null) {
      subject = fuzz.subject(); // runs the user's code, so it waits for the time limit to begin
    }
    return subject;
  }

  @Override
  public Triage triage() {
    var triage = new Triage(subject(), Causes.NONE, Shrinker.DEFAULT_STATES);
    return binding.machine().map(it -> triage.within(it.shrinkingWork())).orElse(triage);
  }

  @Override
  public List<?> corpusKeys() {
    return List.of(binding.set());
  }

  @Override
  public String fileName() {
    return binding.simpleName();
  }

  @Override
  public TraceView view(String name, String cause, List<String> steps) {
    return traceOf(steps, state -> new ClassViews(withFaults).failingParts(state).toList());
  }

  private ClassTrace traceOf(List<String> steps) {
    return traceOf(steps, _ -> List.of());
  }

  /// Returns the trace of a schedule, with the lines that `explanation` gives for its last state.
  private ClassTrace traceOf(List<String> steps, Function<Object, List<String>> explanation) {
    var schedule = (searchesPredicate ? Fuzz.of(withFaults.system()) : fuzz).follow(steps);
    var states = schedule.states();
    var taken =
        IntStream.range(1, states.size())
            .mapToObj(i -> new Step<>(schedule.events().get(i - 1), states.get(i)));
    var path = new Path<>(states.getFirst(), taken.toList());
    var conclusion = new ArrayList<>(schedule.ending().lines().toList());
    var parts = explanation.apply(path.last());
    conclusion.addAll(conclusion.size() - 1, parts); // before the call that replays the steps
    return new ClassTrace(
        withFaults, path, new TraceEnd.Finite(), /* violates= */ !schedule.holds(), conclusion);
  }

  @Override
  public Optional<String> failingPart(String name, List<String> schedule) {
    return withFaults.isSpec()
        ? withFaults.failingPart(name, traceOf(schedule).path().last())
        : Optional.empty();
  }

  @Override
  public boolean tolerateErrors() {
    withFaults.machine().ifPresent(it -> it.errors().tolerate());
    return withFaults.isSpec();
  }

  @Override
  public Optional<TraceView> errorTrace(List<String> schedule) {
    return new ClassViews(withFaults).ofError(traceOf(schedule).path());
  }

  @Override
  public String log(List<String> schedule, java.nio.file.Path file) {
    return traceOf(schedule).ndjson();
  }

  @Override
  public Coverage coverage(Campaign campaign, boolean early) {
    var gaps =
        new Gaps(
            describeBound(),
            beyondFaults,
            binding.machine().map(it -> new LeftOutParts(it.spec()).ofWalks()).orElse(List.of()),
            List.copyOf(unreached),
            binding.livenessProperties().map(Property::name).toList());
    return new Coverage(gaps.lines(), gaps.json());
  }

  /// Returns a description of the bound at which walks end, if the protocol has one.
  private Optional<String> describeBound() {
    if (Bounded.of(binding.system()).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(binding.isSpec() ? "the spec's constraints" : "the class's bound");
  }

  /// The parts of a protocol that fuzzing has not covered.
  ///
  /// @param leftOut the parts of a spec and its configuration that walks miss
  /// @param liveness the names of the liveness properties, which walks cannot check
  private record Gaps(
      Optional<String> bound,
      Optional<String> beyondFaults,
      List<String> leftOut,
      List<String> unreached,
      List<String> liveness) {
    List<String> lines() {
      var lines = new ArrayList<String>();
      bound.ifPresent(it -> lines.add("Not searched: states beyond " + it));
      beyondFaults.ifPresent(it -> lines.add("Not searched: traces with " + it));
      listing("Left out", leftOut).ifPresent(lines::add);
      listing("Not reached", unreached).ifPresent(lines::add);
      listing("Liveness is not checked", liveness).ifPresent(lines::add);
      return lines;
    }

    ObjectNode json() {
      var json = JsonNodeFactory.instance.objectNode();
      unreached.forEach(json.putArray("unreached")::add);
      if (bound.isPresent()) {
        json.put("bounded", true);
      }
      ResultJson.addIfAny(json, "notChecked", liveness);
      ResultJson.addIfAny(json, "leftOut", leftOut);
      return json;
    }

    private static Optional<String> listing(String heading, List<String> names) {
      return names.isEmpty()
          ? Optional.empty()
          : Optional.of(heading + ": " + String.join(", ", names));
    }
  }

  @Override
  public List<Warning> warnings(Campaign campaign, boolean hasViolation) {
    return Stream.concat(fuzz.warnings(campaign, hasViolation).stream(), binding.doubts().stream())
        .toList();
  }

  @Override
  public Coverage unused(Campaign campaign) {
    var formulas =
        binding.machine().map(it -> new LeftOutParts(it.spec()).unusedFormulas()).orElse(List.of());
    var actions = fuzz.neverHappened(campaign);
    var json = JsonNodeFactory.instance.objectNode();
    ResultJson.addIfAny(json, "unused", formulas);
    ResultJson.addIfAny(json, "neverHappened", actions);
    var lines = Stream.of(DeclaredActions.lineOfUnused(formulas), DeclaredActions.line(actions));
    return new Coverage(lines.flatMap(Optional::stream).toList(), json);
  }

  @Override
  public boolean reachesGoal(String name) {
    return fuzz.reachesGoal(name, unreached); // also removes a reached name from the set
  }

  @Override
  public Comparator<ShrunkViolation> order() {
    return Comparator.comparing(ShrunkViolation::name);
  }

  @Override
  public void requireTests(java.nio.file.Path directory) {
    if (searchesPredicate) {
      throw new UserError("a test checks the properties of the class, not a predicate");
    }
    if (binding.isSpec()) {
      throw new UserError("a test needs a Java class, not a TLA+ spec");
    }
    testSource.require(directory);
  }

  @Override
  public void writeTest(java.nio.file.Path file, String name, List<String> schedule) {
    OutputFile.write(file, testSource.text(file, name, schedule));
  }
}
