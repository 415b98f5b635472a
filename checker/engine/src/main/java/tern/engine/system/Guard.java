package tern.engine.system;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Bounded;
import tern.checker.engine.Effect;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;

/// A user's protocol, with a test of each result against the rules of [NodeSystem]. The explorer,
/// the fuzzer and walks all call a protocol through this class, which throws an
/// [InvalidProtocolException] for a mistake that could otherwise give a false pass.
public final class Guard<S, N, M, E> implements NodeSystem<S, N, M, E>, Bounded<S>, Trusted {
  private final NodeSystem<S, N, M, E> system;
  private final String protocolName;
  private final List<Link> links;
  private final List<Integer> budget;
  private final List<Predicate<S>> bounds;
  private final MoveRules<M> rules;

  /// The initial state in place of the protocol's own, or null.
  private final @Nullable LaterStart<N, M> laterStart;

  /// The filter on the events of moves, or null if all are allowed.
  private final @Nullable Predicate<? super E> allowed;

  /// The symmetry by which a search is to be reduced, or null.
  public final @Nullable NodeSymmetry<?> symmetry;

  /// The request that a search drops stale messages, or null.
  public final @Nullable StaleDropping<N> dropping;

  /// A state that the protocol has reached, and from which a search is to start.
  private record LaterStart<N, M>(List<N> nodes, List<List<M>> links, List<Integer> budget) {}

  private Guard(NodeSystem<S, N, M, E> system, MoveRules.Sending sending) {
    this(system, sending, /* moreBounds= */ List.of(), /* laterStart= */ null);
  }

  /// Tests the protocol's initial states, links and budget, and wraps it.
  private Guard(
      NodeSystem<S, N, M, E> system,
      MoveRules.Sending sending,
      List<Predicate<S>> moreBounds,
      @Nullable LaterStart<N, M> laterStart) {
    this.system = system;
    this.laterStart = laterStart;
    this.allowed = null;
    this.symmetry = null;
    this.dropping = null;
    this.protocolName = name(system);
    int nodes = starts().getFirst().size();
    this.links = List.copyOf(withoutNulls(system.links(), "links()"));
    this.budget =
        laterStart != null
            ? laterStart.budget()
            : List.copyOf(withoutNulls(system.purse(), "purse()"));
    var ownBounds = withoutNulls(Bounded.of(system), "bounds()");
    this.bounds = Stream.concat(ownBounds.stream(), moreBounds.stream()).toList();
    this.rules = new MoveRules<>(protocolName, nodes, links, budget.size(), sending);
    links.forEach(rules::checkLink);
    if (budget.stream().anyMatch(counter -> counter < 0)) {
      throw mistake("has a negative budget in its purse " + budget, "use 0 to disable a move");
    }
  }

  /// Copies a guard, and replaces its filter and its symmetry.
  private Guard(
      Guard<S, N, M, E> other,
      @Nullable Predicate<? super E> allowed,
      @Nullable NodeSymmetry<?> symmetry) {
    this(other, other.bounds, allowed, symmetry, /* dropping= */ null);
  }

  private Guard(
      Guard<S, N, M, E> other,
      List<Predicate<S>> bounds,
      @Nullable Predicate<? super E> allowed,
      @Nullable NodeSymmetry<?> symmetry,
      @Nullable StaleDropping<N> dropping) {
    this.system = other.system;
    this.protocolName = other.protocolName;
    this.links = other.links;
    this.budget = other.budget;
    this.bounds = bounds;
    this.rules = other.rules;
    this.laterStart = other.laterStart;
    this.allowed = allowed;
    this.symmetry = symmetry;
    this.dropping = dropping;
  }

  /// Returns `system` with a guard around it, unless it is [Trusted].
  public static <S, N, M, E> NodeSystem<S, N, M, E> of(NodeSystem<S, N, M, E> system) {
    return system instanceof Trusted ? system : new Guard<>(system, MoveRules.Sending.OWN_LINKS);
  }

  /// Like [#of], but lets a node send on any link, as a direct user of the `Explorer` may.
  public static <S, N, M, E> NodeSystem<S, N, M, E> withForeignSends(
      NodeSystem<S, N, M, E> system) {
    return system instanceof Trusted ? system : new Guard<>(system, MoveRules.Sending.ANY_LINK);
  }

  /// Returns `system` with a guard around it, and with `bounds` in addition to its own.
  public static <S, N, M, E> NodeSystem<S, N, M, E> within(
      NodeSystem<S, N, M, E> system, List<Predicate<S>> bounds) {
    return bounds.isEmpty()
        ? of(system)
        : new Guard<>(system, sendingOf(system), bounds, /* laterStart= */ null);
  }

  /// Returns `system` with a guard around it, and with the given state as its only initial state.
  public static <S, N, M, E> NodeSystem<S, N, M, E> from(
      NodeSystem<S, N, M, E> system, List<N> nodes, List<List<M>> links, List<Integer> budget) {
    var start = new LaterStart<>(nodes, links, budget);
    return new Guard<>(system, sendingOf(system), /* moreBounds= */ List.of(), start);
  }

  /// Returns `system` with a guard around it, and with only the moves whose events are `allowed`.
  public static <S, N, M, E> NodeSystem<S, N, M, E> only(
      NodeSystem<S, N, M, E> system, Predicate<? super E> allowed) {
    // A guard that has a filter is wrapped in another, so that both filters apply.
    Guard<S, N, M, E> unfiltered =
        system instanceof Guard<S, N, M, E> it && it.allowed == null
            ? it
            : new Guard<>(system, sendingOf(system));
    return new Guard<>(unfiltered, allowed, /* symmetry= */ null);
  }

  /// Like [#within], but a search explores only the representatives under `symmetry`.
  public static <S, N, M, E> NodeSystem<S, N, M, E> reduced(
      NodeSystem<S, N, M, E> system, List<Predicate<S>> bounds, NodeSymmetry<?> symmetry) {
    var bounded = new Guard<>(system, MoveRules.Sending.OWN_LINKS, bounds, /* laterStart= */ null);
    return new Guard<>(bounded, /* allowed= */ null, symmetry);
  }

  /// Returns a copy of a guard around actors, whose search drops stale messages; see `StaleSearch`.
  ///
  /// @param bounds the bounds in place of those of `guard`
  /// @param hasCrashed whether an actor with a given value has crashed for good
  public static <S, N, M, E> NodeSystem<S, N, M, E> droppingStale(
      Guard<S, N, M, E> guard, List<Predicate<S>> bounds, Predicate<N> hasCrashed) {
    return new Guard<>(
        guard, bounds, guard.allowed, guard.symmetry, new StaleDropping<>(hasCrashed));
  }

  /// Returns the rule for a further guard. A trusted system needs no test of its senders.
  private static MoveRules.Sending sendingOf(NodeSystem<?, ?, ?, ?> system) {
    return system instanceof Trusted ? MoveRules.Sending.ANY_LINK : MoveRules.Sending.OWN_LINKS;
  }

  /// Whether `system` is a user's protocol, or wraps one.
  public static boolean runsUserCode(NodeSystem<?, ?, ?, ?> system) {
    return !(system instanceof Trusted trusted) || trusted.runsUserCode();
  }

  @Override
  public boolean runsUserCode() {
    return true;
  }

  /// Returns a protocol's name in messages.
  public static String name(NodeSystem<?, ?, ?, ?> system) {
    var name = system.getClass().getSimpleName();
    return name.isEmpty() || system.getClass().isHidden() ? "the protocol" : name;
  }

  /// Returns the protocol behind this guard.
  public NodeSystem<S, N, M, E> guarded() {
    return system;
  }

  @Override
  public List<N> nodes() {
    return starts().getFirst();
  }

  @Override
  public List<List<N>> starts() {
    var starts =
        laterStart != null
            ? List.of(laterStart.nodes())
            : withoutNulls(system.starts(), "starts()");
    if (starts.isEmpty()) {
      throw mistake("has no initial state");
    }
    for (var start : starts) {
      if (withoutNulls(start, "nodes() or starts()").isEmpty()) {
        throw mistake("has no nodes", "return the initial value of each node from nodes()");
      }
      if (start.size() != starts.getFirst().size()) {
        throw mistake("has initial states with different numbers of nodes");
      }
    }
    return starts;
  }

  @Override
  public List<Effect.Send<M>> inFlightAtStart(int start) {
    if (laterStart != null) {
      var held = new ArrayList<Effect.Send<M>>();
      for (int link = 0; link < links.size(); link++) {
        for (var message : laterStart.links().get(link)) {
          held.add(new Effect.Send<>(link, message));
        }
      }
      return held;
    }
    var sent = withoutNulls(system.inFlightAtStart(start), "inFlightAtStart()");
    sent.forEach(rules::checkInitial);
    return sent;
  }

  @Override
  public List<Link> links() {
    return links;
  }

  @Override
  public List<Integer> purse() {
    return budget;
  }

  @Override
  public List<Predicate<S>> bounds() {
    return bounds;
  }

  @Override
  public List<Move<N, M, E>> moves(int node, N value) {
    return moves(node, value, /* watched= */ true);
  }

  /// Returns the moves. Only a caller that sees no modifiable value in them may omit the watch.
  List<Move<N, M, E>> moves(int node, N value, boolean watched) {
    testSymmetry(node, value, /* input= */ null);
    var moves =
        watched
            ? callWatched("moves()", () -> system.moves(node, value), value, /* message= */ null)
            : withoutNulls(system.moves(node, value), "moves()");
    moves.forEach(move -> rules.checkOwnMove(node, move));
    return filtered(moves);
  }

  @Override
  public List<Move<N, M, E>> receive(int link, N value, M message, int place) {
    testSymmetry(links.get(link).to(), value, message);
    var moves =
        callWatched("receive()", () -> system.receive(link, value, message, place), value, message);
    var received = new MoveRules.Received(link, message);
    moves.forEach(move -> rules.checkReceipt(move, received));
    return filtered(moves);
  }

  /// Tests the symmetry, if there is one, at a call of the protocol.
  ///
  /// @param input the message or note that the call receives, or null
  private void testSymmetry(int node, N value, @Nullable Object input) {
    if (symmetry != null) {
      symmetry.test(node, value, input);
    }
  }

  private List<Move<N, M, E>> filtered(List<Move<N, M, E>> moves) {
    return allowed == null ? moves : moves.stream().filter(it -> allowed.test(it.event())).toList();
  }

  /// Makes a call that returns moves, and throws if it changes a value in place or returns a value
  /// that is compared by identity.
  private List<Move<N, M, E>> callWatched(
      String method, Supplier<List<Move<N, M, E>>> call, N value, @Nullable M message) {
    var watch = new StepWatch(protocolName);
    var moves = withoutNulls(watch.run(call, value, message), method);
    if (watch.sawIdentity()) {
      requireEqual(moves, new StepWatch(protocolName).run(call, value, message));
    }
    return moves;
  }

  /// Compares the results of two calls with the same arguments. An object that is compared by
  /// identity does no harm if every call returns the same one.
  private void requireEqual(Object first, Object second) {
    if (!first.equals(second) || first.hashCode() != second.hashCode()) {
      throw mistake(
          "returns a state, message or event that is compared by identity",
          "use records and lists, not arrays or classes without equals and hashCode");
    }
  }

  @Override
  public N told(int node, N value, Object note) {
    testSymmetry(node, value, note);
    Supplier<N> call =
        () -> new StepWatch(protocolName).run(() -> system.told(node, value, note), value, note);
    var next = notNull(call.get(), "told()");
    if (MutationFingerprint.hasIdentity(MutationFingerprint.of(next))) {
      requireEqual(next, call.get());
    }
    return next;
  }

  @Override
  public Optional<String> failure(N value) {
    return notNull(system.failure(value), "failure()");
  }

  @Override
  public boolean isQuiet(N value) {
    return system.isQuiet(value);
  }

  @Override
  public boolean ignores(int link, N value) {
    return system.ignores(link, value);
  }

  @Override
  public boolean isDown(N value) {
    return system.isDown(value);
  }

  @Override
  public boolean isSettled(N value) {
    return system.isSettled(value);
  }

  @Override
  public boolean isHeldUp(N value) {
    return system.isHeldUp(value);
  }

  @Override
  public String name(int node) {
    return notNull(system.name(node), "name()");
  }

  @Override
  public boolean isHiddenInDiagrams(int node) {
    return system.isHiddenInDiagrams(node);
  }

  @Override
  public String budgetName(int counter) {
    return notNull(system.budgetName(counter), "budgetName()");
  }

  @Override
  public String action(E event) {
    return notNull(system.action(event), "action()");
  }

  @Override
  public S state(List<N> nodes, List<List<M>> links, List<Integer> budget) {
    return notNull(system.state(nodes, links, budget), "state()");
  }

  private <T> T notNull(@Nullable T result, String method) {
    if (result == null) {
      throw mistake("returns null from " + method);
    }
    return result;
  }

  private <T> List<T> withoutNulls(@Nullable List<T> result, String method) {
    var list = notNull(result, method);
    for (var element : list) {
      if (element == null) {
        throw mistake("returns a list that contains null from " + method);
      }
    }
    return list;
  }

  private InvalidProtocolException mistake(String what) {
    return new InvalidProtocolException(protocolName + " " + what);
  }

  private InvalidProtocolException mistake(String what, String remedy) {
    return new InvalidProtocolException(protocolName + " " + what, remedy);
  }
}
