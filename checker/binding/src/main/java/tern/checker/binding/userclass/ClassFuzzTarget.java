package tern.checker.binding.userclass;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.binding.FuzzTarget;
import tern.checker.binding.TraceView;
import tern.checker.binding.report.ResultJson;
import tern.checker.engine.Bounded;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.checker.engine.Subject;
import tern.checker.engine.fuzz.Campaign;
import tern.checker.engine.fuzz.Causes;
import tern.checker.engine.fuzz.Shrinker;
import tern.checker.engine.fuzz.ShrunkViolation;
import tern.checker.engine.fuzz.Triage;
import tern.harness.Fault;
import tern.harness.Fuzz;
import tern.harness.Property;
import tern.harness.Property.Kind;
import tern.harness.TraceEnd;
import tern.harness.Unreliable;
import tern.tla.UserError;
import tern.tla.support.OutputFile;
import tools.jackson.databind.node.ObjectNode;

/// A user's class, prepared for the fuzzer.
final class ClassFuzzTarget implements FuzzTarget {
  private final ClassBinding plain;
  private final ClassBinding binding;
  private final Set<String> unreached;
  private final Fuzz<Object, ?> fuzz;
  private @Nullable Subject subject;
  private final String situation;
  private final ClassTestSource test;

  @SuppressWarnings("unchecked") // the network passes the class's values through unchanged
  ClassFuzzTarget(ClassBinding plain, String situation, List<Fault> faults, int times) {
    NodeSystem<Object, ?, ?, ?> system =
        faults.isEmpty()
            ? plain.system()
            : Unreliable.of(plain.system(), times, faults.toArray(Fault[]::new));
    this.plain = plain;
    this.situation = situation;
    this.test = new ClassTestSource(plain, faults, times);
    this.binding =
        new ClassBinding(
            plain.name(),
            plain.classPath(),
            plain.set(),
            (NodeSystem<Object, Object, Object, Object>) system,
            false,
            plain.doubts());
    this.unreached =
        new LinkedHashSet<>(plain.properties(Kind.SOMETIMES).map(Property::name).toList());
    // The fuzzer checks only invariants. So the user's search predicate is negated and checked as
    // an invariant. A violation then means that it was reached.
    this.fuzz = Fuzz.of(system);
    if (!situation.isEmpty()) {
      fuzz.check(Property.always(situation, plain.situation(situation).negate()));
    }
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
    return new Triage(subject(), Causes.NONE, Shrinker.STATES);
  }

  @Override
  public List<?> corpusKeys() {
    return List.of(plain.set());
  }

  @Override
  public String fileName() {
    return plain.simpleName();
  }

  @Override
  public TraceView view(String name, String cause, List<String> steps) {
    var schedule = Fuzz.of(binding.system()).follow(steps);
    var states = schedule.states();
    var taken =
        IntStream.range(1, states.size())
            .mapToObj(i -> new Step<>(schedule.events().get(i - 1), states.get(i)));
    var path = new Path<>(states.getFirst(), taken.toList());
    return new ClassTrace(
        binding,
        path,
        new TraceEnd.Finite(),
        !schedule.holds(),
        schedule.ending().lines().toList());
  }

  @Override
  public String log(List<String> schedule, java.nio.file.Path file) {
    return view("", "", schedule).ndjson();
  }

  @Override
  public List<String> coverage(Campaign campaign, boolean early, ObjectNode json) {
    unreached.forEach(json.putArray("unreached")::add);
    var liveness = plain.liveness().map(Property::name).toList();
    boolean bounded = !Bounded.of(plain.system()).isEmpty();
    if (bounded) {
      json.put("bounded", true);
    }
    ResultJson.addIfAny(json, "notChecked", liveness);
    var leftOut = plain.machine().map(it -> it.spec().leftOutOfWalks()).orElse(List.of());
    ResultJson.addIfAny(json, "leftOut", leftOut);
    var bound = plain.machine().isPresent() ? "the spec's constraints" : "the class's bound";
    return Stream.of(
            "Not searched: " + (bounded ? "states beyond " + bound : ""),
            "Left out: " + String.join(", ", leftOut),
            "Not reached: " + String.join(", ", unreached),
            "Liveness is not checked: " + String.join(", ", liveness))
        .filter(line -> !line.endsWith(": "))
        .toList();
  }

  @Override
  public List<String> warnings(Campaign campaign) {
    return fuzz.warnings(campaign);
  }

  @Override
  public boolean reachesGoal(String name) {
    return fuzz.reachesGoal(name, unreached);
  }

  @Override
  public Comparator<ShrunkViolation> order() {
    return Comparator.comparing(ShrunkViolation::name);
  }

  @Override
  public void requireTests(java.nio.file.Path directory) {
    if (!situation.isEmpty()) {
      throw new UserError("a test checks the properties of the class, not a predicate");
    }
    if (plain.machine().isPresent()) {
      throw new UserError("a test needs a Java class, not a TLA+ spec");
    }
    test.require(directory);
  }

  @Override
  public void writeTest(java.nio.file.Path file, String name, List<String> schedule) {
    OutputFile.write(file, test.of(file, name, schedule));
  }
}
