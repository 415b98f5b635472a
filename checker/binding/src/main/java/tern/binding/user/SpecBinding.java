package tern.binding.user;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.binding.CommandResult;
import tern.binding.FuzzTarget;
import tern.binding.GoalSearch;
import tern.binding.RunningCheck;
import tern.binding.TraceView;
import tern.binding.load.ClassPath;
import tern.binding.referee.Referee;
import tern.binding.spec.SpecMachine;
import tern.binding.spec.SpecRequests;
import tern.checker.conform.ComparisonOptions;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.checker.value.SpecState;
import tern.engine.explore.Limits;
import tern.engine.report.TraceEnd;
import tern.engine.run.Trial;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.engine.verdict.Skips;
import tern.harness.Check;
import tern.harness.Fault;
import tern.support.UserError;
import tern.tla.load.LeftOutParts;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.TlcJar;
import tern.tla.trace.TraceHeader;

/// The binding of a user's TLA+ spec.
public final class SpecBinding extends UserBinding {
  private final SpecMachine machine;
  private final List<String> options;

  /// Starts TLC on a spec, which the caller must close.
  ///
  /// @param options the unquoted words of the command-line options that have configured `spec`
  public SpecBinding(
      String name, SpecEvaluator spec, SortedMap<String, String> set, List<String> options) {
    this(name, new SpecMachine(spec), set, options);
  }

  /// Binds a spec that has been loaded.
  public SpecBinding(
      String name, SpecMachine machine, SortedMap<String, String> set, List<String> options) {
    super(name, set, machine);
    this.machine = machine;
    this.options = List.copyOf(options);
  }

  /// Returns this binding with a search that obeys the spec's `SYMMETRY` and `VIEW`.
  public SpecBinding withSymmetry() {
    if (leftOutParts().reductions().isEmpty()) {
      throw new UserError(
          "--symmetry needs a SYMMETRY or a VIEW in the configuration of "
              + name()
              + "; add one, or remove the option");
    }
    if (machine.numbered().isEmpty()) {
      var obstacle =
          machine
              .refusal()
              .map(it -> "cannot evaluate " + it)
              .orElse("works only with the bundled TLC");
      throw new UserError("--symmetry needs Tern's own evaluator of TLA+, which " + obstacle);
    }
    return new SpecBinding(name(), machine.reduced(), set(), options);
  }

  SpecMachine machine() {
    return machine;
  }

  @Override
  Optional<SpecMachine> spec() {
    return Optional.of(machine);
  }

  /// Returns the binding of a system in Java, since TLC does not know the steps that a wrapper
  /// adds.
  @Override
  ClassBinding runningAs(NodeSystem<Object, ?, ?, ?> network) {
    return new ClassBinding(name(), ClassPath.DEFAULT, set(), network);
  }

  @Override
  Trial<Object, Object, Object> trial() {
    return Trial.of(system());
  }

  @Override
  String simpleName() {
    return machine.moduleName();
  }

  @Override
  List<String> sourceOptions() {
    return options;
  }

  @Override
  public TraceHeader head() {
    int option = options.indexOf("--config");
    return super.head().withConfig(option < 0 ? null : options.get(option + 1));
  }

  @Override
  List<String> reductionOptions() {
    return machine.isReduced() ? List.of("--symmetry") : List.of();
  }

  @Override
  public String implementation() {
    return "spec";
  }

  @Override
  public List<String> leftOut() {
    var parts = leftOutParts();
    List<String> applied = machine.isReduced() ? parts.reductions() : List.of();
    return parts.ofSearch().stream().filter(it -> !applied.contains(it)).toList();
  }

  LeftOutParts leftOutParts() {
    return new LeftOutParts(machine.spec());
  }

  @Override
  public List<Warning> warnings() {
    return machine.spec().remarks().warnings();
  }

  @Override
  public List<String> otherProperties() {
    return machine.uncheckedProperties();
  }

  @Override
  public Check<Object, Object> check() {
    return trial().check();
  }

  @Override
  public RunningCheck<Object, Object> beginCheck(Limits limits, Skips skips) {
    return new SpecCheck(this, limits, skips);
  }

  @Override
  public GoalSearch<Object, Object> find(Predicate<Object> goal) {
    List<String> operators = goal instanceof UserPredicate it ? it.operators : List.of();
    return GoalSearch.findRefereed(
        this, goal, new Referee(machine, /* properties= */ List.of(), operators));
  }

  @Override
  public FuzzTarget fuzz(String situation, List<Fault> faults, int maxFaults, Skips skips) {
    return new SpecFuzzTarget(this, situation, faults, maxFaults, skips);
  }

  @Override
  public CommandResult conform(
      TlcJar tlc, Duration time, java.nio.file.@Nullable Path module, ComparisonOptions options) {
    throw new UserError(name() + " is a TLA+ spec; name the class to compare with it");
  }

  @Override
  public Optional<String> failingPart(String invariant, Object state) {
    return machine.failingPart(invariant, (SpecState) state);
  }

  /// If there are several lines, each begins with its invariant's name.
  @Override
  Stream<String> failingParts(Object state) {
    var names = machine.predicates().violatedIn((SpecState) state);
    return names.stream()
        .flatMap(name ->
            failingPart(name, state).stream()
                .map(part -> "  " + Plain.of(names.size() == 1 ? part : name + ": " + part)));
  }

  /// Returns the view of a path to a state in which a [tolerated][SpecErrors] error has occurred.
  Optional<TraceView> viewOfError(Path<Object, Object> path) {
    var last = (SpecState) path.last();
    if (machine.predicates().isWithinConstraints(last)) {
      var _ = machine.steps(last);
    }
    var _ = machine.predicates().violatedIn(last);
    var after = " after " + Text.count(path.length(), "step");
    return machine
        .errors()
        .in(last)
        .map(it ->
            List.of(
                "✗ " + SpecRequests.headline(it) + after,
                "  " + Plain.of(String.valueOf(it.getMessage()))))
        .map(lines -> UserTrace.violating(this, path, new TraceEnd.Finite(), lines));
  }
}
