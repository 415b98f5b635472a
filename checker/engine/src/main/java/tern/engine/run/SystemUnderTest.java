package tern.engine.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import tern.checker.engine.Bounded;
import tern.checker.engine.NodeSystem;
import tern.engine.actors.ActorWorld;
import tern.engine.shrink.Shrinker;
import tern.engine.simulator.CalmPhase;
import tern.engine.simulator.DelayPolicy;
import tern.engine.simulator.NamedStepsSubject;
import tern.engine.simulator.SimulationContext;
import tern.engine.simulator.SimulatorSubject;
import tern.engine.system.Fallible;
import tern.engine.system.Subject;
import tern.engine.text.Warning;
import tern.engine.trace.ReplayedRun;
import tern.engine.verdict.Checklist;
import tern.engine.verdict.DeclaredActions;
import tern.engine.verdict.FieldWatch;
import tern.engine.verdict.IgnoredDeclarations;
import tern.engine.verdict.IgnoredDeclarations.Assumption;
import tern.engine.verdict.Skips;
import tern.engine.verdict.VacuousPasses;
import tern.harness.Property;
import tern.harness.SimulatedStep;
import tern.harness.Simulation;
import tern.harness.Simulator;

/// The system that a `Fuzz` runs: a protocol, a [Simulation], code in a [Simulator], or a subject
/// that Tern has prepared.
public sealed interface SystemUnderTest<S, E> {
  /// Returns a replayer that checks the properties `checked`.
  ///
  /// @param shown the properties whose truth a saved trace shows
  /// @param skips applies to the properties of the calm phase
  Replayer<S, E> replayer(List<Property<S>> checked, List<Property<S>> shown, Skips skips);

  /// Ends a run, and returns the warnings that its walks have given rise to.
  default List<Warning> endRun() {
    return List.of();
  }

  /// Returns the declared actions, given those that the walks since the last call have taken.
  default Checklist takeActions(Set<String> taken) {
    return new Checklist();
  }

  /// Returns a warning for each failure of a task since the last call, and whether it was read.
  default Checklist takeFailures() {
    return new Checklist();
  }

  /// Returns the same system, for walks whose warnings are kept apart.
  default SystemUnderTest<S, E> separate(DelayPolicy delayPolicy) {
    return this;
  }

  /// Throws if the walks so far have [changed a field][FieldWatch] of the protocol.
  default void requireUnchanged() {}

  /// Returns the warnings that hold however many walks follow, such as that of a real thread.
  default List<Warning> lastingWarnings() {
    return List.of();
  }

  /// Returns the phase with which walks end, if the system has one.
  default Optional<CalmPhase<S>> calmPhase() {
    return Optional.empty();
  }

  /// Whether walks end at a bound that the system declares.
  default boolean isBounded() {
    return false;
  }

  /// Whether the system has actors that record a history, and no walk has completed an operation.
  default boolean lacksResults() {
    return false;
  }

  /// Makes a [Fallible] protocol tolerate errors. Returns false for any other system.
  default boolean tolerateErrors() {
    return false;
  }

  /// A deterministic subject of Tern's own, which checks its own properties. Its schedules have no
  /// states or events.
  record OfSubject<S, E>(Subject subject) implements SystemUnderTest<S, E> {
    @Override
    public Replayer<S, E> replayer(
        List<Property<S>> checked, List<Property<S>> shown, Skips skips) {
      return new Replayer<>(
          subject, steps -> ReplayedRun.notReplayed(Shrinker.follow(subject, steps, () -> false)));
    }
  }

  /// A [NodeSystem], whose states are immutable.
  final class OfProtocol<S, E> implements SystemUnderTest<S, E> {
    private final NodeSystem<S, ?, ?, E> protocol;
    private final FieldWatch fields;
    private volatile boolean lacksResults;

    OfProtocol(Trial<S, ?, E> trial) {
      this.protocol = trial.protocol;
      this.fields = trial.fields;
      this.lacksResults = VacuousPasses.recordsHistory(protocol);
    }

    @Override
    public Replayer<S, E> replayer(
        List<Property<S>> checked, List<Property<S>> shown, Skips skips) {
      IgnoredDeclarations.refuse(protocol, shown, Set.of(Assumption.BOUND));
      var all = new ArrayList<>(checked);
      if (lacksResults) {
        all.add(Property.always("the search for a completed operation", this::noteResults));
      }
      return Replayer.ofProtocol(protocol, all, shown);
    }

    /// Notes whether a state has a completed operation. As an invariant, this always holds.
    private boolean noteResults(S state) {
      if (lacksResults && !((ActorWorld<?>) state).lacksResults()) {
        lacksResults = false;
      }
      return true;
    }

    @Override
    public List<Warning> endRun() {
      return VacuousPasses.ofNetwork(protocol);
    }

    @Override
    public void requireUnchanged() {
      fields.requireUnchanged();
    }

    @Override
    public Checklist takeActions(Set<String> taken) {
      return DeclaredActions.compare(protocol, taken);
    }

    @Override
    public boolean isBounded() {
      return !Bounded.of(protocol).isEmpty();
    }

    @Override
    public boolean lacksResults() {
      return lacksResults;
    }

    @Override
    public boolean tolerateErrors() {
      if (protocol instanceof Fallible it) {
        it.tolerateErrors();
      }
      return protocol instanceof Fallible;
    }
  }

  /// Mutable code, whose walks leave their warnings in a context.
  sealed interface OfCode<S, E> extends SystemUnderTest<S, E> {
    SimulationContext context();

    @Override
    default List<Warning> endRun() {
      return context().endRun();
    }

    @Override
    default List<Warning> lastingWarnings() {
      return context().lastingWarnings();
    }
  }

  /// A mutable [Simulation], of which `start` creates an instance for each walk.
  record OfSimulation<S extends Simulation>(Supplier<S> start, SimulationContext context)
      implements OfCode<S, String> {
    @Override
    public Replayer<S, String> replayer(
        List<Property<S>> checked, List<Property<S>> shown, Skips skips) {
      var subject = new NamedStepsSubject<>(start, checked, context);
      return new Replayer<>(subject, subject::run);
    }
  }

  /// Code that `start` adds to a new [Simulator] for each walk.
  record OfSimulator<S>(Function<Simulator, S> start, CalmPhase<S> calm, SimulationContext context)
      implements OfCode<S, SimulatedStep> {
    @Override
    public Replayer<S, SimulatedStep> replayer(
        List<Property<S>> checked, List<Property<S>> shown, Skips skips) {
      var subject = new SimulatorSubject<>(start, checked, calm.copy(skips), context);
      return new Replayer<>(subject, subject::run);
    }

    @Override
    public Checklist takeActions(Set<String> taken) {
      return context.declared.takeActions();
    }

    @Override
    public Checklist takeFailures() {
      return context.declared.failures.take();
    }

    @Override
    public SystemUnderTest<S, SimulatedStep> separate(DelayPolicy delayPolicy) {
      return new OfSimulator<>(start, calm.separate(), new SimulationContext(delayPolicy));
    }

    @Override
    public Optional<CalmPhase<S>> calmPhase() {
      return Optional.of(calm);
    }
  }
}
