package tern.binding.user;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.binding.FuzzTarget;
import tern.binding.TraceView;
import tern.binding.report.ResultJson;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.engine.report.TraceEnd;
import tern.engine.run.FuzzFinding;
import tern.engine.run.FuzzOutcome;
import tern.engine.run.ReplayedSchedule;
import tern.engine.shrink.ShrunkViolation;
import tern.engine.text.Text;
import tern.engine.verdict.DeclaredActions;
import tern.engine.verdict.Skips;
import tern.harness.Fault;
import tern.harness.Fuzz;
import tern.harness.Property;
import tern.harness.Unreliable;
import tern.support.OutputFile;
import tern.support.UserError;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// A user's protocol, prepared for the fuzzer.
sealed class UserFuzzTarget implements FuzzTarget permits SpecFuzzTarget {
  /// The class as the user wrote it.
  private final UserBinding binding;

  /// The class on a network with the requested faults, which is the system that is fuzzed.
  final UserBinding withFaults;

  /// Whether the user searches for a predicate, instead of only checking the properties.
  private final boolean searchesPredicate;

  /// The traces that the limits on network faults exclude; empty without faults.
  private final Optional<String> beyondFaults;

  private final Fuzz<Object, Object> fuzz;
  private final ClassTestSource testSource;

  /// Prepares a class.
  ///
  /// @param situation the predicate to search for; empty for none
  /// @param maxFaults the maximum number of network faults in one walk
  UserFuzzTarget(
      UserBinding binding, String situation, List<Fault> faults, int maxFaults, Skips skips) {
    this.binding = binding;
    this.withFaults =
        faults.isEmpty()
            ? binding
            : binding.runningAs(
                Unreliable.of(binding.system(), maxFaults, faults.toArray(Fault[]::new)));
    this.searchesPredicate = !situation.isEmpty();
    this.beyondFaults =
        faults.isEmpty() ? Optional.empty() : Optional.of(beyond(faults, maxFaults));
    this.testSource = new ClassTestSource(binding, faults, maxFaults);
    this.fuzz = withFaults.trial().fuzz().skipping(skips.knowing(binding.otherProperties()));
    if (searchesPredicate) {
      // The fuzzer checks only invariants, so reaching the predicate must violate one.
      fuzz.check(Property.always(situation, refusingErrors(binding.situation(situation)).negate()));
    }
  }

  /// Makes an error in a predicate end the run. It would otherwise be one more violation, which the
  /// search for that predicate does not report.
  private static Predicate<Object> refusingErrors(Predicate<Object> predicate) {
    return state -> {
      try {
        return predicate.test(state);
      } catch (UserError e) {
        throw new InvalidProtocolException(String.valueOf(e.getMessage()));
      }
    };
  }

  private static String beyond(List<Fault> faults, int maxFaults) {
    var more = "more than " + Text.count(maxFaults, "network fault");
    return faults.contains(Fault.REORDER) ? more + ", or a message that overtakes two" : more;
  }

  @Override
  public Fuzz<Object, Object> fuzz() {
    return fuzz;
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
  public TraceView trace(FuzzFinding<Object, Object> finding) {
    // The predicate is no property, so the trace to it must not end in its violation.
    var schedule = searchesPredicate ? follow(finding.schedule().steps()) : finding.schedule();
    return traceOf(schedule, _ -> Stream.empty());
  }

  @Override
  public TraceView view(String name, String cause, List<String> steps) {
    return traceOf(follow(steps), withFaults::failingParts);
  }

  UserTrace traceOf(List<String> steps) {
    return traceOf(follow(steps), _ -> Stream.empty());
  }

  private ReplayedSchedule<Object, Object> follow(List<String> steps) {
    return (searchesPredicate ? withFaults.trial().fuzz() : fuzz).follow(steps);
  }

  /// Returns the trace of a schedule, with the lines that `explanation` gives for its last state.
  private UserTrace traceOf(
      ReplayedSchedule<Object, Object> schedule, Function<Object, Stream<String>> explanation) {
    var path = pathOf(schedule);
    var conclusion = new ArrayList<>(schedule.ending().lines().toList());
    var parts = explanation.apply(path.last()).toList();
    conclusion.addAll(conclusion.size() - 1, parts); // before the call that replays the steps
    boolean staysForever =
        withFaults.livenessProperties().map(Property::name).anyMatch(schedule.violated()::contains);
    return new UserTrace(
        withFaults,
        path,
        staysForever ? new TraceEnd.Stays() : new TraceEnd.Finite(),
        /* violates= */ !schedule.holds(),
        conclusion);
  }

  static Path<Object, Object> pathOf(ReplayedSchedule<?, ?> schedule) {
    var states = schedule.states();
    var taken =
        IntStream.range(1, states.size())
            .mapToObj(i -> new Step<Object, Object>(schedule.events().get(i - 1), states.get(i)));
    return new Path<>(states.getFirst(), taken.toList());
  }

  @Override
  public String log(List<String> schedule, java.nio.file.Path file) {
    return traceOf(schedule).ndjson();
  }

  @Override
  public Coverage coverage(FuzzOutcome<?, ?> outcome, boolean early) {
    var bound = Optional.of(bound()).filter(_ -> outcome.isBounded());
    var gaps = new Gaps(bound, beyondFaults, leftOut(), outcome.unreached(), outcome.unchecked());
    return new Coverage(gaps.lines(), gaps.json());
  }

  /// Returns the words for the bound at which walks end.
  String bound() {
    return "the class's bound";
  }

  /// Returns the parts of the protocol's source that walks miss.
  List<String> leftOut() {
    return List.of();
  }

  /// Returns the formulas that the protocol's source defines, but does not use.
  List<String> unusedFormulas() {
    return List.of();
  }

  /// The parts of a protocol that fuzzing has not covered.
  ///
  /// @param leftOut the parts of a spec and its configuration that walks miss
  /// @param liveness the names of the liveness properties, which walks cannot prove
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
      listing("Walks cannot prove liveness", liveness).ifPresent(lines::add);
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
  public Coverage unused(FuzzOutcome<?, ?> outcome) {
    var formulas = unusedFormulas();
    var actions = outcome.neverHappened();
    var json = JsonNodeFactory.instance.objectNode();
    ResultJson.addIfAny(json, "unused", formulas);
    ResultJson.addIfAny(json, "neverHappened", actions);
    var lines = Stream.of(DeclaredActions.lineOfUnused(formulas), DeclaredActions.line(actions));
    return new Coverage(lines.flatMap(Optional::stream).toList(), json);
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
    testSource.require(directory);
  }

  @Override
  public void writeTest(java.nio.file.Path file, String name, List<String> schedule) {
    OutputFile.write(file, testSource.text(file, name, schedule));
  }
}
