package tern.harness;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Bounded;
import tern.checker.engine.Effect;
import tern.checker.engine.Guard;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.checker.engine.Thrown;

/// Executes a protocol step by step from an initial state. Unlike a state graph, it records for
/// each step the node that took it and the messages that it received and sent, so it can draw a
/// sequence diagram. Not thread-safe.
public final class Walk<S, N, M, E> {
  /// The maximum number of walks that are followed at once because they fit the same steps.
  ///
  /// Internal: this constant may change with any release.
  public static final int MOST_ALTERNATIVES = 1_000;

  private final NodeSystem<S, N, M, E> system;
  private final S initial;
  private List<N> nodes;
  private List<List<Sent<M>>> links;
  private List<Integer> budget;
  private @Nullable History history;

  /// The last step taken, with its number and the steps before it. Copies of a walk share it.
  private record History(@Nullable History before, Happening last, int number) {}

  /// An enabled step, and a copy of the walk that has taken it.
  ///
  /// Internal: this record may change with any release.
  public record Successor<S, N, M, E>(Step<S, E> step, Walk<S, N, M, E> walk) {}

  /// A message in flight, with the number of the step that sent it.
  private record Sent<M>(M message, int step) {}

  /// A transition that one node can take in the current state.
  ///
  /// @param link the channel from which the transition receives a message, or a negative number if
  ///   it receives none
  /// @param place the position of the received message in the channel, from 1
  private record Option<N, M, E>(int node, int link, int place, Move<N, M, E> move) {}

  /// Creates a walk in the initial state, or in the first one if there are several.
  public Walk(NodeSystem<S, N, M, E> system) {
    this(system, Guard.of(system).starts().getFirst());
  }

  private Walk(NodeSystem<S, N, M, E> system, List<N> nodes) {
    this.system = Guard.of(system);
    this.nodes = List.copyOf(nodes);
    this.links = this.system.links().stream().map(unused -> List.<Sent<M>>of()).toList();
    this.budget = List.copyOf(this.system.purse());
    this.initial = state();
  }

  private Walk(Walk<S, N, M, E> other) {
    this.system = other.system;
    this.initial = other.initial;
    this.nodes = other.nodes;
    this.links = other.links;
    this.budget = other.budget;
    this.history = other.history;
  }

  /// Returns a new walk for each distinct initial state.
  public static <S, N, M, E> List<Walk<S, N, M, E>> all(NodeSystem<S, N, M, E> system) {
    var guarded = Guard.of(system);
    return guarded.starts().stream().distinct().map(nodes -> new Walk<>(guarded, nodes)).toList();
  }

  /// Returns a walk that has taken all steps of `path` from the path's initial state.
  public static <S, N, M, E> Walk<S, N, M, E> along(
      NodeSystem<S, N, M, E> system, Path<S, E> path) {
    // A state may leave out the channels, so several walks can fit the first steps of a path.
    var walks = all(system).stream().filter(it -> it.state().equals(path.initial())).toList();
    if (walks.isEmpty()) {
      throw new IllegalArgumentException(
          "the path does not begin in an initial state: " + path.initial());
    }
    for (var step : path.steps()) {
      var next = new LinkedHashMap<Object, Walk<S, N, M, E>>();
      walks.forEach(
          walk -> walk.after(step).forEach(it -> next.putIfAbsent(it.configuration(), it)));
      if (next.isEmpty()) {
        throw walks.getFirst().notEnabled(step);
      }
      walks = next.values().stream().limit(MOST_ALTERNATIVES).toList();
    }
    return walks.getFirst();
  }

  /// Returns a description of each step taken so far.
  public List<Happening> happenings() {
    var happenings = new ArrayList<Happening>();
    for (var at = history; at != null; at = at.before) {
      happenings.add(at.last);
    }
    return List.copyOf(happenings.reversed());
  }

  /// Returns the steps taken so far as a diagram.
  ///
  /// @param repeated the number of steps at the end of the trace that repeat forever; 0 if the
  ///   trace stays in its last state forever, or negative if it simply ends
  public String diagram(int repeated, Paper paper) {
    var beginning =
        system.starts().size() == 1 ? "" : "Initial state: " + Names.components(initial);
    return TraceText.of(system, beginning, happenings(), repeated, paper);
  }

  /// Returns the current state.
  public S state() {
    return system.state(nodes, contents(), budget);
  }

  private List<List<M>> contents() {
    return links.stream().map(link -> link.stream().map(Sent::message).toList()).toList();
  }

  /// Returns a value that is equal for two walks if their nodes, channels and budgets are.
  ///
  /// Internal: this method may change with any release.
  public Object configuration() {
    return List.of(nodes, contents(), budget);
  }

  /// Whether the current state is within the protocol's [bounds][Bounded].
  public boolean isWithinBound() {
    var bounds = Bounded.of(system);
    return bounds.isEmpty() || !Bounded.excludes(bounds, state());
  }

  /// Whether the current state is within the protocol's bounds, but no step is enabled in it.
  public boolean isDeadEnd() {
    return isWithinBound() && options(false).isEmpty();
  }

  /// Returns the steps that are enabled in the current state. A state outside the protocol's bounds
  /// has none.
  public List<Step<S, E>> steps() {
    return successors(false).stream().map(Successor::step).toList();
  }

  /// Returns the enabled steps, without those for which the protocol throws. These are the steps
  /// that [Check] follows.
  public List<Step<S, E>> possibleSteps() {
    return successors().stream().map(Successor::step).toList();
  }

  /// Returns the [#possibleSteps], each with a copy of this walk that has taken it.
  ///
  /// Internal: this method may change with any release.
  public List<Successor<S, N, M, E>> successors() {
    return successors(true);
  }

  private List<Successor<S, N, M, E>> successors(boolean lenient) {
    var successors = new ArrayList<Successor<S, N, M, E>>();
    for (var option : options(lenient)) {
      for (var walk : results(lenient, () -> List.of(after(option)))) {
        successors.add(new Successor<>(new Step<>(option.move().event(), walk.state()), walk));
      }
    }
    return successors;
  }

  /// Returns the results of a call of the protocol, or none if it throws and `lenient` is set.
  private static <T> List<T> results(boolean lenient, Supplier<List<T>> call) {
    try {
      return call.get();
    } catch (Throwable e) {
      if (lenient && Thrown.isViolation(e)) {
        return List.of();
      }
      throw e;
    }
  }

  /// Takes one of the steps that [#steps] returns.
  ///
  /// @throws IllegalStateException if the step is not enabled
  public void take(Step<S, E> step) {
    var next = after(step).findFirst().orElseThrow(() -> notEnabled(step));
    nodes = next.nodes;
    links = next.links;
    budget = next.budget;
    history = next.history;
  }

  private IllegalStateException notEnabled(Step<S, E> step) {
    return new IllegalStateException(
        "%s is not enabled%s"
            .formatted(
                Names.stored(step.event()),
                history == null ? " in the initial state" : " after step " + history.number));
  }

  /// Returns a copy of this walk for each way of taking `step`.
  private Stream<Walk<S, N, M, E>> after(Step<S, E> step) {
    return options(true).stream()
        .filter(option -> option.move().event().equals(step.event()))
        .flatMap(option -> results(true, () -> List.of(after(option))).stream())
        .filter(walk -> walk.state().equals(step.next()));
  }

  private Walk<S, N, M, E> after(Option<N, M, E> option) {
    var copy = new Walk<>(this);
    int number = history == null ? 1 : history.number + 1;
    copy.history = new History(history, copy.take(option, number), number);
    return copy;
  }

  private List<Option<N, M, E>> options(boolean lenient) {
    if (!results(lenient, () -> List.of(isWithinBound())).contains(true)) {
      return List.of();
    }
    var options = new ArrayList<Option<N, M, E>>();
    for (int node = 0; node < nodes.size(); node++) {
      int mover = node;
      for (var move : results(lenient, () -> system.moves(mover, nodes.get(mover)))) {
        options.add(new Option<>(node, -1, 0, move));
      }
    }
    for (int link = 0; link < links.size(); link++) {
      int node = system.links().get(link).to();
      var inFlight = links.get(link);
      int places =
          system.links().get(link).skips() ? inFlight.size() : Math.min(1, inFlight.size());
      for (int place = 1; place <= places; place++) {
        var message = inFlight.get(place - 1).message();
        for (var move : receipts(lenient, link, nodes.get(node), message, place)) {
          options.add(new Option<>(node, link, place, move));
        }
      }
    }
    return options.stream().filter(option -> canBePaid(option.move())).toList();
  }

  private List<Move<N, M, E>> receipts(boolean lenient, int link, N value, M message, int place) {
    return results(lenient, () -> system.receive(link, value, message, place));
  }

  private boolean canBePaid(Move<N, M, E> move) {
    return move.cost() == Move.FREE || budget.get(move.cost()) > 0;
  }

  private Happening take(Option<N, M, E> option, int number) {
    var move = option.move();
    var before = nodes.get(option.node());
    Happening.@Nullable Received received = null;
    if (option.link() >= 0) {
      var inFlight = links.get(option.link());
      var taken = inFlight.get(option.place() - 1);
      received =
          new Happening.Received(
              system.links().get(option.link()).from(), Names.text(taken.message()), taken.step());
      links = with(links, option.link(), inFlight.subList(option.place(), inFlight.size()));
    }
    nodes = with(nodes, option.node(), move.next());
    if (move.cost() != Move.FREE) {
      budget = with(budget, move.cost(), budget.get(move.cost()) - 1);
    }
    var sent = new ArrayList<String>();
    for (var effect : move.effects()) {
      sent.add(take(effect, number));
    }
    return new Happening(
        StableText.name(move.event()),
        option.node(),
        received,
        Differences.between(before, move.next()),
        sent);
  }

  private String take(Effect<M> effect, int number) {
    return switch (effect) {
      case Effect.Send<M>(int link, M message) -> {
        var longer = new ArrayList<>(links.get(link));
        longer.add(new Sent<>(message, number));
        links = with(links, link, longer);
        yield "sends " + Names.text(message) + " to " + system.name(system.links().get(link).to());
      }
      case Effect.Empty<M>(int link) -> {
        int lost = links.get(link).size();
        links = with(links, link, List.of());
        yield "loses %d message%s to %s"
            .formatted(lost, lost == 1 ? "" : "s", system.name(system.links().get(link).to()));
      }
      case Effect.Tell<M>(int node, Object note) -> {
        nodes = with(nodes, node, system.told(node, nodes.get(node), note));
        yield "tells " + system.name(node) + " " + Names.text(note);
      }
    };
  }

  private static <T> List<T> with(List<T> list, int place, T value) {
    var copy = new ArrayList<>(list);
    copy.set(place, Objects.requireNonNull(value));
    return List.copyOf(copy);
  }
}
