package tern.engine.reduce;

import java.util.AbstractList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.NodeSystem;
import tern.engine.actors.ActorBudgets;
import tern.engine.actors.ActorNodes;
import tern.engine.actors.ActorState;
import tern.engine.actors.ActorWorld;
import tern.engine.system.Guard;
import tern.engine.usercode.Watchdog;
import tern.harness.ActorSystem;
import tern.harness.Property;

/// Prepares actors for a search that drops stale messages. That search has wrong values for the
/// network and for the budgets of its faults, so this class refuses a property or a bound that
/// reads them.
public final class StaleReduction<S, E> {
  private static final List<String> NETWORK_BUDGETS =
      List.of(ActorBudgets.LOSSES, ActorBudgets.DUPLICATES);

  private final List<String> budgetNames;

  /// Creates the reduction of an [ActorSystem].
  ///
  /// @throws InvalidProtocolException for any other protocol
  public StaleReduction(NodeSystem<S, ?, ?, E> system) {
    if (!(system instanceof ActorSystem<?> actors)) {
      throw new InvalidProtocolException(
          "stale messages can be dropped only for actors, but %s is no ActorSystem"
              .formatted(Guard.name(system)),
          "check it without that reduction");
    }
    this.budgetNames = ActorNodes.of(actors).actors().budgets().names();
  }

  /// Whether the search can decide a property. It leaves out steps, on which deadlock and liveness
  /// depend.
  public static boolean decides(Property<?> property) {
    return !property.kind().isLiveness() && property.kind() != Property.Kind.NO_DEADLOCK;
  }

  /// Returns the system for a search to explore, given the actors with a [Guard] around them.
  public <N, M> NodeSystem<S, N, M, E> searched(NodeSystem<S, N, M, E> guarded) {
    var guard = (Guard<S, N, M, E>) guarded;
    var bounds = guard.bounds().stream().map(it -> watched("a bound", it)).toList();
    return Guard.droppingStale(
        guard, bounds, value -> ((ActorState) value).status() == ActorState.Status.CRASHED);
  }

  /// Returns the properties for a search to evaluate.
  public List<Property<S>> searched(List<Property<S>> properties) {
    return properties.stream().map(this::watched).toList();
  }

  /// Whether a search would refuse none of the properties and bounds in the given states.
  ///
  /// @throws InvalidProtocolException if one of them reads what it must not
  public boolean accepts(List<Property<S>> properties, List<Predicate<S>> bounds, List<S> states) {
    var tests = searched(properties.stream().filter(StaleReduction::decides).toList());
    for (var state : states) {
      Watchdog.atStart();
      for (var bound : bounds) {
        var _ = watched("a bound", bound).test(state);
      }
      for (var it : tests) {
        if (it.kind() != Property.Kind.EVERY_STEP) {
          var _ = it.test().test(state);
        } else if (!it.allows(state, state)) {
          return false;
        }
      }
    }
    return true;
  }

  private Property<S> watched(Property<S> property) {
    var subject = "the property " + property.name();
    if (property.kind() != Property.Kind.EVERY_STEP) {
      return new Property<>(property.name(), property.kind(), watched(subject, property.test()));
    }
    return Property.everyStep(
        property.name(),
        (before, after) -> {
          var watch = new Watch(subject);
          return watch.run(() -> property.allows(watch.over(before), watch.over(after)));
        });
  }

  private Predicate<S> watched(String subject, Predicate<S> test) {
    return state -> {
      var watch = new Watch(subject);
      return watch.run(() -> test.test(watch.over(state)));
    };
  }

  /// Notices the reads of one evaluation. It watches a world's lists and not its methods, several
  /// of which read the network indirectly.
  private final class Watch {
    private final String subject;
    private volatile @Nullable String forbiddenRead;

    Watch(String subject) {
      this.subject = subject;
    }

    @SuppressWarnings("unchecked") // the states of actors are worlds
    <M> S over(S state) {
      var world = (ActorWorld<M>) state;
      return (S)
          world.with(
              new WatchedList<>(world.links, link -> forbiddenRead = "the network"),
              new WatchedList<>(world.unspent, this::readBudget));
    }

    private void readBudget(int index) {
      if (forbiddenRead == null && NETWORK_BUDGETS.contains(budgetNames.get(index))) {
        forbiddenRead = "the budget " + budgetNames.get(index);
      }
    }

    /// Evaluates a test, and refuses it afterwards, as it could catch an exception at the read.
    boolean run(Supplier<Boolean> test) {
      try {
        return test.get();
      } finally {
        requireNoForbiddenRead();
      }
    }

    private void requireNoForbiddenRead() {
      if (forbiddenRead != null) {
        throw new InvalidProtocolException(
            subject + " reads " + forbiddenRead, "check it without dropping stale messages");
      }
    }
  }

  /// A view of a list that reports the index of each element that is read.
  private static final class WatchedList<T> extends AbstractList<T> {
    private final List<T> elements;
    private final IntConsumer onRead;

    WatchedList(List<T> elements, IntConsumer onRead) {
      this.elements = elements;
      this.onRead = onRead;
    }

    @Override
    public T get(int index) {
      var element = elements.get(index);
      onRead.accept(index);
      return element;
    }

    @Override
    public int size() {
      return elements.size();
    }
  }
}
