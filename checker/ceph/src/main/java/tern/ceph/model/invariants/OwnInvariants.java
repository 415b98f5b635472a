package tern.ceph.model.invariants;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tern.ceph.model.claims.Vacuity;
import tern.ceph.model.file.SpecProperties;
import tern.ceph.trace.describe.ExplainedTest;
import tern.ceph.trace.describe.KernelMachine;
import tern.checker.explore.Member;
import tern.engine.system.Question;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Check;
import tern.kernel.invariant.Property;
import tern.support.UserError;
import tern.tla.config.Config;
import tern.tla.trace.ValuePath;

/// The `INVARIANT`s of a model's file that the kernel does not define, for one set of constants.
///
/// An invariant counts as violated where TLC cannot evaluate it. A command must therefore call
/// [#requireEvaluable] on a trace before it reports the trace.
public final class OwnInvariants {
  /// The value for a command that leaves such invariants out.
  public static final OwnInvariants NONE = new OwnInvariants(_ -> List.of(), List.of(), List::of);

  private final Function<Config, List<OwnInvariant>> factory;
  private final List<OwnInvariant> all;
  private final Supplier<List<Warning>> doubts;

  private OwnInvariants(
      Function<Config, List<OwnInvariant>> factory,
      List<OwnInvariant> all,
      Supplier<List<Warning>> doubts) {
    this.factory = factory;
    this.all = all;
    this.doubts = doubts;
  }

  /// Returns the invariants among a model's properties, without starting TLC.
  public static OwnInvariants of(SpecProperties properties, Config config, InvariantEvaluator tlc) {
    Function<Config, List<OwnInvariant>> factory =
        constants ->
            properties.invariants().stream()
                .map(it ->
                    new OwnInvariant(
                        it,
                        () -> tlc.evaluated(properties, constants),
                        () -> tlc.service(properties, constants),
                        tlc::noteOnce))
                .toList();
    return new OwnInvariants(factory, factory.apply(config), tlc::doubts);
  }

  /// Returns the same invariants for other constants.
  public OwnInvariants with(Config changed) {
    return new OwnInvariants(factory, factory.apply(changed), doubts);
  }

  /// Returns those of the invariants that have one of these names.
  public OwnInvariants only(List<String> names) {
    return new OwnInvariants(
        factory, all.stream().filter(it -> names.contains(it.named().name())).toList(), doubts);
  }

  public List<String> names() {
    return all.stream().map(it -> it.named().name()).toList();
  }

  /// Returns the invariants for the explorer and the fuzzer.
  public List<Question<Cluster, Member>> questions() {
    return all.stream()
        .map(
            it -> Question.<Cluster, Member>ofState(it.named().name(), Question.Kind.INVARIANT, it))
        .toList();
  }

  /// Evaluates each invariant in these states, but only until all its conditions have arisen.
  public void watchIn(Stream<Cluster> states) {
    Predicate<OwnInvariant> isOpen = OwnInvariant::awaitsConditions;
    var remaining = states.iterator();
    while (all.stream().anyMatch(isOpen) && remaining.hasNext()) {
      var state = remaining.next();
      all.stream()
          .filter(isOpen)
          .forEach(it -> {
            var _ = it.test(state);
          });
    }
  }

  /// Returns the doubts about the values that have been computed so far.
  public List<Warning> doubts() {
    return doubts.get();
  }

  /// Returns the conditions that have not arisen in any state that has been tested.
  public List<Vacuity> vacuities() {
    return all.stream()
        .flatMap(it -> it.missingConditions().stream().map(c -> new Vacuity(it.named().name(), c)))
        .toList();
  }

  /// Returns the invariants in the form of the kernel's own, each described by its formula.
  public List<Property> properties() {
    return all.stream().map(it -> property(it, new Test(it, it))).toList();
  }

  /// Like [#properties], for a trace that is drawn while the search is still running.
  public List<Property> withoutFailingParts() {
    return all.stream().map(it -> property(it, (_, state) -> it.test(state))).toList();
  }

  /// Like [#properties], but each throws an [UnevaluableException] where TLC cannot evaluate it.
  public List<Property> strictProperties() {
    return all.stream().map(it -> property(it, new Test(it, it::holdsForTlc))).toList();
  }

  /// Returns the part of the named invariant that is false in a state.
  public Optional<String> failingPart(String name, Cluster state) {
    return only(List.of(name)).all.stream().findFirst().flatMap(it -> it.failingPart(state));
  }

  private record Test(OwnInvariant invariant, Predicate<Cluster> holds) implements ExplainedTest {
    @Override
    public boolean test(Model model, Cluster state) {
      return holds.test(state);
    }

    @Override
    public Optional<String> failingPart(Cluster state) {
      return invariant.failingPart(state);
    }
  }

  private static Property property(OwnInvariant invariant, BiPredicate<Model, Cluster> test) {
    var named = invariant.named();
    var ofWholeState = new Check.AtRest(test);
    return new Property(
        named.name(), Property.Kind.INV, named.excerpt(), /* withoutIt= */ "", ofWholeState);
  }

  /// Extends the goal of a search, which uses [#strictProperties], to the states in which TLC
  /// cannot evaluate them. The search then finds a trace to the error.
  public static Predicate<Cluster> orUnevaluable(Predicate<Cluster> goal) {
    return cluster -> {
      try {
        return goal.test(cluster);
      } catch (UnevaluableException _) {
        return true;
      }
    };
  }

  /// Throws a [UserError] if TLC cannot evaluate an invariant in some state of a behaviour. The
  /// message has the steps to the first such state.
  public void requireEvaluable(ValuePath behaviour) {
    if (all.isEmpty()) {
      return;
    }
    var states = KernelMachine.states(behaviour);
    for (int steps = 0; steps < states.size(); steps++) {
      for (var invariant : all) {
        try {
          var _ = invariant.holdsForTlc(states.get(steps));
        } catch (UnevaluableException e) {
          throw e.in(stateAfter(behaviour, steps));
        }
      }
    }
  }

  /// Returns those invariants that TLC can load, and evaluate in every state of a behaviour.
  ///
  /// @param reasons receives the reason for leaving out any other
  public OwnInvariants evaluableIn(ValuePath behaviour, Consumer<Warning> reasons) {
    var kept = new ArrayList<OwnInvariant>();
    for (var invariant : all) {
      try {
        new OwnInvariants(factory, List.of(invariant), doubts).requireEvaluable(behaviour);
        kept.add(invariant);
      } catch (UserError e) {
        if (!(e.getCause() instanceof UnevaluableException)) { // TLC would fail on each of them
          reasons.accept(notChecking(names(), e));
          return NONE;
        }
        reasons.accept(notChecking(List.of(invariant.named().name()), e));
      }
    }
    return new OwnInvariants(factory, kept, doubts);
  }

  /// Returns the doubt of a command that leaves out some invariants because of an error.
  public static Warning notChecking(List<String> names, UserError cause) {
    return Warning.unfinished(
        "not checking %s: %s".formatted(String.join(", ", names), cause.getMessage()));
  }

  private static String stateAfter(ValuePath behaviour, int steps) {
    if (steps == 0) {
      return "the initial state";
    }
    var calls = behaviour.moves().stream().limit(steps).map(it -> String.valueOf(it.call()));
    return "the state after %s: %s"
        .formatted(Text.count(steps, "step"), calls.collect(joining("; ")));
  }
}
