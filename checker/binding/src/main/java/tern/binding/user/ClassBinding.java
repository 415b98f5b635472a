package tern.binding.user;

import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.binding.CommandResult;
import tern.binding.FuzzTarget;
import tern.binding.GoalSearch;
import tern.binding.PropertyVerdicts;
import tern.binding.RunningCheck;
import tern.binding.load.ClassPath;
import tern.binding.load.ProtocolFactory;
import tern.binding.spec.SpecMachine;
import tern.checker.conform.ComparisonOptions;
import tern.checker.engine.NodeSystem;
import tern.engine.declare.PropertyLists;
import tern.engine.explore.Limits;
import tern.engine.run.LimitAdvice;
import tern.engine.run.Trial;
import tern.engine.usercode.Watchdog;
import tern.engine.verdict.Skips;
import tern.harness.Check;
import tern.harness.Fault;
import tern.harness.Promises;
import tern.harness.Result;
import tern.support.UserError;
import tern.tla.tlc.TlcJar;

/// The binding of a protocol in Java: a user's class, or a system that Tern has built itself.
public final class ClassBinding extends UserBinding {
  private final ClassPath classPath;

  /// Null until a search needs the trial run.
  private @Nullable Trial<Object, Object, Object> trial;

  private final boolean symmetry;
  private final boolean dropsStale;

  /// Creates a binding without reductions.
  ClassBinding(
      String name,
      ClassPath classPath,
      SortedMap<String, String> set,
      NodeSystem<?, ?, ?, ?> system) {
    super(name, set, system);
    this.classPath = classPath;
    this.symmetry = false;
    this.dropsStale = false;
  }

  private ClassBinding(ClassBinding other, boolean symmetry, boolean dropsStale) {
    super(other.name(), other.set(), other.system());
    this.classPath = other.classPath;
    this.trial = other.trial;
    this.symmetry = symmetry;
    this.dropsStale = dropsStale;
  }

  /// Loads a class without a time limit.
  public static ClassBinding load(String name, ClassPath classPath, SortedMap<String, String> set) {
    return load(name, classPath, set, Limits.NONE.time());
  }

  /// Returns a class, or else the one protocol that it declares. The class of a compact source file
  /// cannot be a protocol itself.
  private static Class<?> protocolIn(String name, Class<?> type) {
    if (NodeSystem.class.isAssignableFrom(type)) {
      return type;
    }
    var declared =
        Stream.of(type.getDeclaredClasses())
            .filter(it ->
                NodeSystem.class.isAssignableFrom(it) && !Modifier.isAbstract(it.getModifiers()))
            .toList();
    if (declared.size() != 1) {
      throw new UserError(
          name + " is not a protocol: it must implement StateMachine or NodeSystem");
    }
    return declared.getFirst();
  }

  /// Loads a class, and gives up after `time` if its constructor or its definition hangs.
  public static ClassBinding load(
      String name, ClassPath classPath, SortedMap<String, String> set, Duration time) {
    var type = protocolIn(name, classPath.load(name));
    var watchdog = new Watchdog(time);
    var protocol =
        (NodeSystem<?, ?, ?, ?>) watchdog.call(() -> ProtocolFactory.create(name, type, set));
    watchdog.run(
        () -> PropertyLists.all(protocol, List.of())); // an actor system defines itself here
    var binding = new ClassBinding(name, classPath, set, protocol);
    var _ = binding.trial(); // throws if the protocol is not pure
    return binding;
  }

  @Override
  ClassBinding runningAs(NodeSystem<Object, ?, ?, ?> network) {
    return new ClassBinding(name(), classPath, set(), network);
  }

  /// Returns this binding with symmetry reduction.
  public ClassBinding withSymmetry() {
    return new ClassBinding(this, /* symmetry= */ true, dropsStale);
  }

  /// Returns this binding with a search that [drops stale messages][Check#dropStaleMessages].
  public ClassBinding droppingStaleMessages() {
    return new ClassBinding(this, symmetry, /* dropsStale= */ true);
  }

  /// Whether the search for violations is reduced by symmetry.
  public boolean symmetry() {
    return symmetry;
  }

  public ClassPath classPath() {
    return classPath;
  }

  @Override
  synchronized Trial<Object, Object, Object> trial() {
    if (trial == null) {
      trial = Trial.of(system());
    }
    return trial;
  }

  @Override
  public GoalSearch<Object, Object> find(Predicate<Object> goal) {
    var begun = trial();
    var search = super.find(goal);
    if (search.path().isEmpty()) {
      begun.requireUnchanged();
    }
    return search;
  }

  @Override
  Optional<SpecMachine> spec() {
    return Optional.empty();
  }

  @Override
  String simpleName() {
    return system().getClass().getSimpleName();
  }

  @Override
  List<String> sourceOptions() {
    return classPath.isDefault() ? List.of() : List.of("--class-path", classPath.text());
  }

  @Override
  List<String> reductionOptions() {
    var options = new ArrayList<String>();
    if (symmetry) {
      options.add("--symmetry");
    }
    if (dropsStale) {
      options.add("--drop-stale");
    }
    return options;
  }

  @Override
  public String implementation() {
    return "protocol";
  }

  @Override
  public List<String> constants() {
    return ProtocolFactory.constants(system());
  }

  /// Returns the TLA+ module that the user's class names as its specification, if it names one.
  Optional<String> declaredModule() {
    return system() instanceof Promises<?> promises && !promises.module().isEmpty()
        ? Optional.of(promises.module())
        : Optional.empty();
  }

  @Override
  public Check<Object, Object> check() {
    var check = trial().check();
    var symmetric = symmetry ? check.symmetry() : check;
    return dropsStale ? symmetric.dropStaleMessages() : symmetric;
  }

  @Override
  public RunningCheck<Object, Object> beginCheck(Limits limits, Skips skips) {
    return (result, _) -> verdicts(result);
  }

  /// Returns the verdicts of a [#check], with the advice at a limit.
  PropertyVerdicts<Object, Object> verdicts(Result<Object, Object> result) {
    var advice = result.advice(LimitAdvice.Caller.COMMAND, /* reductionsLeftOut= */ List.of());
    return new PropertyVerdicts<>(this, result, views()::ofViolation, advice);
  }

  @Override
  public FuzzTarget fuzz(String situation, List<Fault> faults, int maxFaults, Skips skips) {
    return new UserFuzzTarget(this, situation, faults, maxFaults, skips);
  }

  @Override
  public CommandResult conform(
      TlcJar tlc, Duration time, java.nio.file.@Nullable Path module, ComparisonOptions options) {
    return new ClassConformance(this, module, options).run(tlc, time);
  }

  @Override
  public Optional<String> failingPart(String invariant, Object state) {
    return Optional.empty();
  }
}
