package tern.ceph.verify.validate;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Path;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Check;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.kernel.invariant.QuietInvariants;

/// Finds the properties that the steps of a log violate. Checking a state costs many times as much
/// as taking a step, so this class skips the ranks that a step has not changed, and the states that
/// it has recently checked.
public final class PropertyCheck {
  private static final List<Budget.Kind> BUDGETS = List.of(Budget.Kind.values());

  /// The properties apart from `NoAssertionInv`, because an abort is reported by its assertion.
  private static final List<Property> ALL =
      Invariants.mustHold().reject(it -> it.name().equals("NoAssertionInv")).toJavaList();

  private final Model model;

  /// Recently checked states, each in the slot that the hash of its last changed ranks selects.
  private final @Nullable Checked[] recent = new Checked[1024];

  /// A state in which all invariants hold, apart from those named in `skipped`.
  private record Checked(Cluster state, List<String> skipped) {}

  PropertyCheck(Model model) {
    this.model = model;
  }

  /// Returns the number of the step in which a path of the model first violates each property, or 0
  /// if the initial state does. Leaves out `NoAssertionInv`.
  public static Map<String, Integer> firstViolations(Model model, Path<Cluster, Event> path) {
    var check = new PropertyCheck(model);
    var first = new LinkedHashMap<String, Integer>();
    var state = path.initial();
    check.violatedIn(state).forEach(it -> first.put(it, 0));
    for (int i = 0; i < path.length(); i++) {
      // The step is taken again, because decoded states do not share their unchanged ranks.
      var after = (Cluster.Outcome.Happened) state.apply(model, path.steps().get(i).event());
      for (var name : check.violatedBy(state, after.next(), List.copyOf(first.keySet()))) {
        first.put(name, i + 1);
      }
      state = after.next();
    }
    return first;
  }

  /// Returns the names of the invariants that a state violates.
  List<String> violatedIn(Cluster state) {
    return ALL.stream()
        .filter(it -> it.kind() == Property.Kind.INV && !it.holds(model, state))
        .map(Property::name)
        .toList();
  }

  /// Returns the names of the properties that a step, or the state after it, violates.
  ///
  /// @param skipped the properties not to check; all others must hold in `before`
  List<String> violatedBy(Cluster before, Cluster after, List<String> skipped) {
    var step = new Step(before, after);
    int slot = Math.floorMod(step.changed.hashCode(), recent.length);
    var checked = new Checked(withoutAmounts(after), skipped);
    boolean isNew = !checked.equals(recent[slot]);
    boolean quiet = isNew && QuietInvariants.isQuiet(after);
    var violated = new ArrayList<String>();
    for (var property : ALL) {
      if ((isNew || property.kind() == Property.Kind.PROP)
          && !skipped.contains(property.name())
          && step.violates(property, quiet)) {
        violated.add(property.name());
      }
    }
    if (violated.isEmpty()) {
      recent[slot] = checked;
    }
    return violated;
  }

  /// Reduces each budget to whether it is spent, which is all that an invariant can depend on.
  private static Cluster withoutAmounts(Cluster c) {
    var budget = c.budget();
    for (var kind : BUDGETS) {
      budget = budget.left(kind) > 1 ? budget.with(kind, 1) : budget;
    }
    return new Cluster(c.mds(), c.net(), c.maps(), c.monitor(), c.clients(), c.calls(), budget);
  }

  /// A step from one state to another.
  private final class Step {
    private final Cluster before;
    private final Cluster after;
    private final List<Mds> changed = new ArrayList<>(1);

    @SuppressWarnings("ReferenceEquality") // a step keeps the objects of the other ranks
    Step(Cluster before, Cluster after) {
      this.before = before;
      this.after = after;
      for (var m : after.mds().valuesIterator()) {
        if (m != previous(m)) {
          changed.add(m);
        }
      }
    }

    boolean violates(Property property, boolean quiet) {
      return switch (property.check()) {
        case Check.OfRank(var test) -> anyChanged(m -> !test.test(model, m));
        case Check.OfRanks<?> ranks -> changes(ranks.view()) && !property.holds(model, after);
        case Check.OfSteps<?> steps ->
            changes(steps.view()) && !property.allows(model, before, after);
        case Check.WhenQuiet _ -> quiet && !property.holds(model, after);
        default -> !property.holds(model, after);
      };
    }

    private boolean changes(BiFunction<Model, Mds, ?> view) {
      return anyChanged(m -> !Objects.equals(view.apply(model, m), view.apply(model, previous(m))));
    }

    private boolean anyChanged(Predicate<Mds> test) {
      for (var m : changed) {
        if (test.test(m)) {
          return true;
        }
      }
      return false;
    }

    private Mds previous(Mds m) {
      return before.mds().get(m.rank()).get();
    }
  }
}
