package tern.harness;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Bounded;
import tern.checker.engine.Channels;
import tern.checker.engine.Effect;
import tern.checker.engine.Internal;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.checker.engine.Text;
import tern.checker.engine.Thrown;
import tern.checker.engine.guard.Guard;
import tern.checker.engine.reflect.Details;
import tern.harness.Happening.Fate;

/// Executes a protocol step by step from an initial state. Unlike a state graph, it records for
/// each step the node that took it and the messages that it received and sent, so it can draw a
/// sequence diagram. Not thread-safe.
public final class Walk<S, N, M, E> {
  /// The maximum number of walks that are followed at once because they fit the same steps.
  @Internal public static final int MOST_ALTERNATIVES = 1_000;

  private final NodeSystem<S, N, M, E> system;
  private final S initial;

  /// The parts of the initial state, if there are several, or if no Java class defines it.
  private final @Nullable Parts<N, M> chosenStart;

  private final Channels<Sent<M>> channels = new Channels<>(Sent::message);
  private List<N> nodes;
  private List<List<Sent<M>>> links;
  private List<Integer> budget;
  private @Nullable History history;

  /// The protocol's moves by their arguments. Only a walk from [#at] keeps them, and it leaves out
  /// the descriptions of steps, as both take most of a step's time.
  private @Nullable Map<Object, List<Move<N, M, E>>> known;

  /// The last step taken, with its number and the steps before it. Copies of a walk share it.
  private record History(@Nullable History before, Happening last, int number) {}

  /// An enabled step, and a copy of the walk that has taken it.
  @Internal
  public record Successor<S, N, M, E>(Step<S, E> step, Walk<S, N, M, E> walk) {}

  /// A state by its parts.
  @Internal
  public record Parts<N, M>(List<N> nodes, List<List<M>> links, List<Integer> budget) {}

  /// A step of a node to the state `next`. It takes `message` from `link`, unless that is negative.
  @Internal
  public record Exit<N, M, E>(
      int node, int link, @Nullable M message, Move<N, M, E> move, Parts<N, M> next) {}

  /// A message in flight, with the number of the step that sent it.
  private record Sent<M>(M message, int step) {}

  /// A transition that one node can take in the current state.
  ///
  /// @param link the channel from which the transition receives a message, or a negative number if
  ///   it receives none
  /// @param index the index of the received message in the channel
  private record Option<N, M, E>(int node, int link, int index, Move<N, M, E> move) {}

  /// Creates a walk in the initial state, or in the first one if there are several.
  public Walk(NodeSystem<S, N, M, E> system) {
    this(system, Channels.starts(Guard.of(system)), 0);
  }

  private Walk(NodeSystem<S, N, M, E> system, List<Channels.Start<N, M>> starts, int start) {
    this.system = Guard.of(system);
    this.nodes = List.copyOf(starts.get(start).nodes());
    this.links = sentAtStart(starts.get(start).links());
    this.budget = List.copyOf(this.system.purse());
    this.initial = state();
    this.chosenStart = starts.size() > 1 || initial instanceof SelfDescribing ? parts() : null;
  }

  private Walk(Walk<S, N, M, E> other) {
    this.system = other.system;
    this.initial = other.initial;
    this.chosenStart = other.chosenStart;
    this.nodes = other.nodes;
    this.links = other.links;
    this.budget = other.budget;
    this.history = other.history;
    this.known = other.known;
  }

  private static <M> List<List<Sent<M>>> sentAtStart(List<List<M>> links) {
    return links.stream().map(link -> link.stream().map(it -> new Sent<>(it, 0)).toList()).toList();
  }

  /// Returns a new walk for each distinct initial state.
  public static <S, N, M, E> List<Walk<S, N, M, E>> all(NodeSystem<S, N, M, E> system) {
    var guarded = Guard.of(system);
    var starts = Channels.starts(guarded);
    return IntStream.range(0, starts.size()).mapToObj(i -> new Walk<>(guarded, starts, i)).toList();
  }

  /// Returns a walk that has taken all steps of `path` from the path's initial state.
  public static <S, N, M, E> Walk<S, N, M, E> along(
      NodeSystem<S, N, M, E> system, Path<S, E> path) {
    return along(all(system), path);
  }

  /// Returns one of `starts` if `path` is empty, or else a copy of one that has taken its steps.
  static <S, N, M, E> Walk<S, N, M, E> along(List<Walk<S, N, M, E>> starts, Path<S, E> path) {
    // A state may leave out the channels, so several walks can fit the first steps of a path.
    var walks = in(path.initial(), starts.stream()).toList();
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

  /// Returns the steps taken so far as a diagram, which ends with the current state.
  ///
  /// @param repeated the number of steps at the end of the trace that repeat forever; 0 if the
  ///   trace stays in its last state forever, or negative if it simply ends
  public String diagram(int repeated, Paper paper) {
    return diagram(repeated < 0 ? new TraceEnd.Finite() : TraceEnd.forever(repeated), paper);
  }

  /// Like [#diagram(int, Paper)].
  @Internal
  public String diagram(TraceEnd end, Paper paper) {
    var text = new TraceText(sequence(end), paper);
    List<String> beginning =
        chosenStart == null || history == null
            ? List.of()
            : StateLines.of("Initial state", system, chosenStart, text.shown());
    var title = history == null ? "Initial state" : "Final state";
    var ending = StateLines.of(title, system, parts(), text.shown());
    var failure = initial instanceof World ? ((World<?>) state()).historyFailure() : "";
    return text.write(beginning, ending) + failure;
  }

  /// Returns the steps taken so far, to be drawn in any format.
  @Internal
  public SequenceDiagram sequence(TraceEnd end) {
    var names = IntStream.range(0, nodes.size()).mapToObj(system::name).toList();
    return SequenceDiagram.of(names, system::isHiddenInDiagrams, happenings(), end);
  }

  /// Returns a walk whose diagram ends with the step that throws in the current state, if
  /// `conclusion` names its exception. A [StateMachine] throws before it names a step.
  @Internal
  public Walk<S, N, M, E> upToException(String conclusion) {
    if (!conclusion.contains("throws")
        || (nodes.size() == 1 && links.isEmpty())
        || !results(true, () -> List.of(mayGoOn())).contains(true)) {
      return this;
    }
    var step = new ThrowingStep(conclusion);
    for (int node = 0; node < nodes.size(); node++) {
      int it = node;
      var event = system.name(it) + " lists its steps";
      step.attempt(event, it, null, () -> system.moves(it, nodes.get(it)));
    }
    for (int link = 0; link < links.size(); link++) {
      var channel = system.links().get(link);
      for (int index : channels.offered(channel, links.get(link))) {
        int it = link;
        int to = channel.to();
        var message = links.get(link).get(index).message();
        int place = Channels.place(channel, index);
        var event = system.name(to) + " receives " + text(message);
        step.attempt(
            event,
            to,
            received(it, index),
            () -> receipts(false, it, nodes.get(to), message, place));
      }
    }
    for (var it : options(true)) {
      var event = StableText.labelled(it.move.event());
      step.attempt(event, it.node, received(it.link, it.index), () -> after(it));
    }
    var copy = new Walk<>(this);
    step.found().ifPresent(it -> copy.history = new History(history, it, happenings().size() + 1));
    return copy;
  }

  private Happening.@Nullable Received received(int link, int index) {
    if (link < 0) {
      return null;
    }
    var sent = links.get(link).get(index);
    int sender = system.links().get(link).sender(sent.message());
    return new Happening.Received(sender, text(sent.message()), sent.step());
  }

  /// Returns the current state.
  public S state() {
    return system.state(nodes, contents(), budget);
  }

  private Parts<N, M> parts() {
    return new Parts<>(nodes, contents(), budget);
  }

  private List<List<M>> contents() {
    return links.stream().map(link -> link.stream().map(Sent::message).toList()).toList();
  }

  /// Returns a value that is equal for two walks if their nodes, channels and budgets are.
  @Internal
  public Object configuration() {
    var parts = List.of(nodes, contents(), budget);
    return Guard.runsUserCode(system) ? Details.key(parts) : parts;
  }

  /// Whether the current state is within the protocol's [bounds][Bounded].
  public boolean isWithinBound() {
    var bounds = Bounded.of(system);
    return bounds.isEmpty() || !Bounded.excludes(bounds, state());
  }

  /// Whether the current state is within the protocol's bounds and has no fatal failure, but no
  /// step is enabled in it.
  public boolean isDeadEnd() {
    return mayGoOn() && options(false).isEmpty();
  }

  private boolean mayGoOn() {
    return isWithinBound() && nodes.stream().allMatch(node -> system.failure(node).isEmpty());
  }

  /// Returns the steps that are enabled in the current state. A state outside the protocol's bounds
  /// has none, nor has a state with a [fatal failure][NodeSystem#failure].
  public List<Step<S, E>> steps() {
    return successors(false).stream().map(Successor::step).toList();
  }

  /// Returns the [#steps] of any state, given by its parts. This walk does not change.
  ///
  /// @param known a cache that the caller keeps between calls
  List<Step<S, E>> stepsFrom(
      List<N> nodes,
      List<List<M>> links,
      List<Integer> budget,
      Map<Object, List<Move<N, M, E>>> known) {
    return at(new Parts<>(nodes, links, budget), known).steps();
  }

  /// Like [#stepsFrom], but returns the parts of each step.
  ///
  /// @param lenient whether to leave out the steps for which the protocol throws
  @Internal
  public List<Exit<N, M, E>> exits(
      Parts<N, M> from, Map<Object, List<Move<N, M, E>>> known, boolean lenient) {
    var walk = at(from, known);
    var exits = new ArrayList<Exit<N, M, E>>();
    for (var it : walk.options(lenient)) {
      var message = it.link < 0 ? null : from.links.get(it.link).get(it.index);
      for (var next : results(lenient, () -> List.of(walk.after(it)))) {
        exits.add(new Exit<>(it.node, it.link, message, it.move, next.parts()));
      }
    }
    return exits;
  }

  private Walk<S, N, M, E> at(Parts<N, M> parts, Map<Object, List<Move<N, M, E>>> known) {
    var walk = new Walk<>(this);
    walk.nodes = List.copyOf(parts.nodes);
    walk.links = sentAtStart(parts.links);
    walk.budget = List.copyOf(parts.budget);
    walk.known = known;
    return walk;
  }

  /// Returns the protocol with the current state as its only initial state.
  @Internal
  public NodeSystem<S, N, M, E> ahead() {
    return Guard.from(system, nodes, contents(), budget);
  }

  /// Returns the enabled steps, without those for which the protocol throws. These are the steps
  /// that [Check] follows.
  public List<Step<S, E>> possibleSteps() {
    return successors().stream().map(Successor::step).toList();
  }

  /// Returns the [#possibleSteps], each with a copy of this walk that has taken it.
  @Internal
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
                ValueFormat.stored(step.event()),
                history == null ? " in the initial state" : " after step " + history.number));
  }

  /// Returns a copy of this walk for each way of taking `step`.
  private Stream<Walk<S, N, M, E>> after(Step<S, E> step) {
    return in(
        step.next(),
        options(true).stream()
            .filter(option -> option.move().event().equals(step.event()))
            .flatMap(option -> results(true, () -> List.of(after(option))).stream()));
  }

  /// Returns those of `walks` that are in a state, followed by those that are in a twin of it.
  private static <S, N, M, E> Stream<Walk<S, N, M, E>> in(S state, Stream<Walk<S, N, M, E>> walks) {
    return walks
        .filter(it -> it.state().equals(state))
        .sorted(Comparator.comparing(it -> !Details.areSame(it.state(), state)));
  }

  private Walk<S, N, M, E> after(Option<N, M, E> option) {
    var copy = new Walk<>(this);
    int number = history == null ? 1 : history.number + 1;
    copy.history = new History(history, copy.take(option, number), number);
    return copy;
  }

  private List<Option<N, M, E>> options(boolean lenient) {
    if (!results(lenient, () -> List.of(mayGoOn())).contains(true)) {
      return List.of();
    }
    var options = new ArrayList<Option<N, M, E>>();
    for (int node = 0; node < nodes.size(); node++) {
      int mover = node;
      for (var move :
          moves(
              lenient,
              List.of(node, nodes.get(node)),
              () -> system.moves(mover, nodes.get(mover)))) {
        options.add(new Option<>(node, -1, 0, move));
      }
    }
    for (int link = 0; link < links.size(); link++) {
      var channel = system.links().get(link);
      for (int index : channels.offered(channel, links.get(link))) {
        var message = links.get(link).get(index).message();
        int place = Channels.place(channel, index);
        for (var move : receipts(lenient, link, nodes.get(channel.to()), message, place)) {
          options.add(new Option<>(channel.to(), link, index, move));
        }
      }
    }
    return options.stream().filter(option -> canBePaid(option.move())).toList();
  }

  private List<Move<N, M, E>> receipts(boolean lenient, int link, N value, M message, int place) {
    return moves(
        lenient,
        List.of(link, value, message, place),
        () -> system.receive(link, value, message, place));
  }

  private List<Move<N, M, E>> moves(
      boolean lenient, Object key, Supplier<List<Move<N, M, E>>> call) {
    var cache = known;
    return results(
        lenient,
        cache == null ? call : () -> cache.computeIfAbsent(Details.key(key), unused -> call.get()));
  }

  private boolean canBePaid(Move<N, M, E> move) {
    return move.cost() == Move.FREE || budget.get(move.cost()) > 0;
  }

  private Happening take(Option<N, M, E> option, int number) {
    var move = option.move();
    var before = nodes.get(option.node());
    var received = received(option.link(), option.index());
    Sent<M> taken = null;
    if (option.link() >= 0) {
      taken = links.get(option.link()).get(option.index());
      change(option.link(), (link, all) -> channels.deliver(link, all, option.index()));
    }
    nodes = with(nodes, option.node(), move.next());
    var changes =
        new ArrayList<String>(known == null ? Differences.between(before, move.next()) : List.of());
    if (move.cost() != Move.FREE) {
      budget = with(budget, move.cost(), budget.get(move.cost()) - 1);
      var name = system.budgetName(move.cost());
      if (!name.isEmpty()) {
        changes.add("uses one of the %s (%s left)".formatted(name, budget.get(move.cost())));
      }
    }
    var sent = new ArrayList<String>();
    for (var effect : move.effects()) {
      take(effect, option.link(), taken, number).ifPresent(sent::add);
    }
    var fate = move.effects().contains(new Effect.Lose<M>()) ? Fate.LOST : Fate.DELIVERED;
    return new Happening(
        known == null ? StableText.labelled(move.event()) : "",
        option.node(),
        received,
        changes,
        sent,
        move.effects().contains(new Effect.Duplicate<M>()) ? Fate.DUPLICATED : fate);
  }

  /// Applies an effect of a step that has `taken` a message from the channel `source`, if any.
  /// Returns a description, unless the step's [Fate] is one.
  private Optional<String> take(Effect<M> effect, int source, @Nullable Sent<M> taken, int number) {
    switch (effect) {
      case Effect.Send<M>(int on, M message) -> {
        change(on, (link, all) -> channels.send(link, all, new Sent<>(message, number)));
        return Optional.of("sends " + text(message) + " to " + receiver(on));
      }
      case Effect.Empty<M>(int on) -> {
        return discard(on, (link, all) -> List.of());
      }
      case Effect.Disconnect<M>(int on, int sender) -> {
        return discard(on, (link, all) -> channels.disconnect(link, all, sender));
      }
      case Effect.Tell<M>(int node, Object note) -> {
        var before = nodes.get(node);
        nodes = with(nodes, node, system.told(node, before, note));
        if (note instanceof HistoryVariable.Observation) {
          var changes = Differences.between(system.name(node), before, nodes.get(node));
          return changes.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", changes));
        }
        var whom = system.isHiddenInDiagrams(node) ? "" : "tells " + system.name(node) + " ";
        return Optional.of(whom + ValueFormat.labelled(note));
      }
      case Effect.Lose<M>() ->
          change(source, (link, all) -> channels.lose(link, all, requireNonNull(taken)));
      case Effect.Duplicate<M>() ->
          change(source, (link, all) -> channels.duplicate(link, all, requireNonNull(taken)));
    }
    return Optional.empty();
  }

  private void change(int link, BiFunction<Link, List<Sent<M>>, List<Sent<M>>> change) {
    links = with(links, link, change.apply(system.links().get(link), links.get(link)));
  }

  private Optional<String> discard(
      int link, BiFunction<Link, List<Sent<M>>, List<Sent<M>>> change) {
    int before = links.get(link).size();
    change(link, change);
    int lost = before - links.get(link).size();
    return Optional.of("loses %s to %s".formatted(Text.count(lost, "message"), receiver(link)));
  }

  private String receiver(int link) {
    return system.name(system.links().get(link).to());
  }

  private String text(Object message) {
    return known == null ? StateLines.message(message) : "";
  }

  private static <T> List<T> with(List<T> list, int place, T value) {
    var copy = new ArrayList<>(list);
    copy.set(place, requireNonNull(value));
    return List.copyOf(copy);
  }
}
