package tern.harness;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Effect;
import tern.checker.engine.Internal;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Move;
import tern.checker.engine.Text;
import tern.checker.engine.Thrown;
import tern.harness.ActorState.Status;

/// One run of an actor's handler, which collects the handler's effects. A handler that makes
/// choices is run again for each combination of them.
@Internal
public final class HandlerContext<M> implements Actor.Context<M> {
  /// The most choices in one run, and the most runs of one handler.
  private static final int MOST_CHOICES = 1_000;

  static final int MOST_RUNS = 100_000;

  private final Actors<M> actors;
  private final Address self;
  private final ActorState before;

  /// The choices of this run. Those that are given at its start repeat an earlier run.
  private final List<Choice> choices;

  private int chosen;
  private Set<String> timers;
  private boolean pending;
  private final List<Effect<Envelope<M>>> effects = new ArrayList<>();
  private int cost = Move.FREE;
  private @Nullable End end;

  private record Choice(int taken, int options) {}

  /// The ways to end a handler early.
  private enum End {
    IGNORED,
    DISABLED
  }

  /// The result of a run.
  ///
  /// @param ignored whether the handler ended in [#ignore]
  record Outcome<M>(
      ActorState next, List<Effect<Envelope<M>>> effects, int cost, boolean ignored) {}

  /// A note to the actor itself that fails its step. It holds an exception that a handler has
  /// thrown after [spending][#spend], which counts only in a state in which the budget is not
  /// empty.
  public record Failure(String description, Throwable thrown) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Failure it && description.equals(it.description);
    }

    @Override
    public int hashCode() {
      return description.hashCode();
    }

    public RuntimeException rethrow() {
      if (thrown instanceof Error error) {
        throw error;
      }
      throw (RuntimeException) thrown;
    }
  }

  /// Unwinds a handler. It is an error, so that it passes a handler's `catch (Exception e)`.
  private static final class Ended extends Error {
    private static final long serialVersionUID = 1;

    Ended() {
      super(null, null, false, false);
    }
  }

  HandlerContext(Actors<M> actors, Address self, ActorState before) {
    this(actors, self, before, new ArrayList<>());
  }

  private HandlerContext(Actors<M> actors, Address self, ActorState before, List<Choice> choices) {
    this.actors = actors;
    this.self = self;
    this.before = before;
    this.choices = choices;
    this.timers = before.timers();
    this.pending = before.pending();
  }

  /// Returns the outcomes of a handler for all combinations of its choices.
  List<Outcome<M>> outcomes(Function<Actor.Context<M>, ?> handler) {
    var outcomes = new ArrayList<Outcome<M>>();
    var script = new ArrayList<Choice>();
    for (int runs = 0; runs < MOST_RUNS; runs++) {
      new HandlerContext<>(actors, self, before, script).run(handler, outcomes);
      while (!script.isEmpty() && script.getLast().taken + 1 == script.getLast().options) {
        script.removeLast();
      }
      if (script.isEmpty()) {
        return outcomes;
      }
      var last = script.removeLast();
      script.add(new Choice(last.taken + 1, last.options));
    }
    throw tooManyChoices();
  }

  private void run(Function<Actor.Context<M>, ?> handler, List<Outcome<M>> outcomes) {
    Object state = null;
    try {
      state = handler.apply(this);
    } catch (Ended ignored) {
      // The field `end` says why.
    } catch (RuntimeException | Error e) {
      if (cost == Move.FREE || e instanceof OutOfMemoryError) {
        throw e;
      }
      var failure = new Failure(Thrown.ofProtocol(e).description(), e);
      outcomes.add(
          new Outcome<>(before, List.of(new Effect.Tell<>(self.node(), failure)), cost, false));
      return;
    }
    if (end == End.DISABLED) {
      return;
    }
    if (end == End.IGNORED) {
      state = before.state();
    }
    if (state == null) {
      throw mistake("returns null as its state", "");
    }
    var next = new ActorState(state, timers, Status.UP, pending);
    outcomes.add(new Outcome<>(next, effects, cost, end == End.IGNORED));
  }

  @Override
  public Address self() {
    return self;
  }

  @Override
  public Address address(String name) {
    var address = actors.names.get(name);
    if (address == null) {
      throw unknown(
          "an actor", name, actors.groups.values().stream().flatMap(HandlerContext::inBrief));
    }
    return address;
  }

  @Override
  public List<Address> group(String name) {
    var group = actors.groups.get(name);
    if (group == null) {
      throw unknown("a group", name, actors.groups.keySet().stream());
    }
    return group.members();
  }

  private static Stream<String> inBrief(ActorGroup<?> group) {
    var all = group.members();
    return all.size() > 2
        ? Stream.of(all.getFirst() + " to " + all.getLast())
        : all.stream().map(Address::toString);
  }

  private InvalidProtocolException unknown(String kind, String name, Stream<String> known) {
    var names = String.join(", ", known.toList());
    return mistake("asks for %s named %s".formatted(kind, name), "the system has " + names);
  }

  @Override
  public void send(Address to, M message) {
    if (message == null || !actors.has(to)) {
      throw mistake(
          "sends %s to %s".formatted(message == null ? "null" : ValueFormat.text(message), to),
          message == null ? "" : "no actor has that address");
    }
    var mail = new Envelope<>(self, to, message);
    effects.add(new Effect.Send<>(to.node(), mail));
    effects.addAll(actors.observers(new HistoryVariable.Sent(mail)));
  }

  @Override
  public void setTimer(String name) {
    timers = Copy.with(timers, name);
  }

  @Override
  public void cancelTimer(String name) {
    timers = Copy.without(timers, name);
  }

  @Override
  public <T> T choose(Collection<T> options) {
    if (options.isEmpty()) {
      return later();
    }
    if (chosen == MOST_CHOICES) {
      throw tooManyChoices();
    }
    if (chosen == choices.size()) {
      choices.add(new Choice(0, options.size()));
    }
    var choice = choices.get(chosen++);
    if (choice.options != options.size()) {
      throw mistake("has other choices when its handler runs again", "keep handlers pure");
    }
    return (options instanceof List<T> list ? list : new ArrayList<>(options)).get(choice.taken);
  }

  private InvalidProtocolException tooManyChoices() {
    return mistake(
        Text.format(
            "makes over %,d choices in one step, or has over %,d outcomes",
            MOST_CHOICES, MOST_RUNS),
        "spread the choices over several steps");
  }

  @Override
  public void spend(String budget) {
    if (cost != Move.FREE) {
      throw mistake("spends twice in one step", "spend in separate steps");
    }
    cost = actors.budget(budget);
  }

  @Override
  public void record(Object value) {
    var observers = actors.observers(new HistoryVariable.Recorded(value));
    if (observers.isEmpty()) {
      throw mistake(
          "records %s, which no history variable observes".formatted(ValueFormat.text(value)),
          "declare history(name, initial).onRecord(type, update)");
    }
    effects.addAll(observers);
  }

  @Override
  public void invoke(Object operation) {
    if (pending) {
      throw mistake(
          "invokes " + ValueFormat.text(operation) + " while its last operation is pending",
          "call complete or abandon first");
    }
    addEntry(true, operation);
  }

  @Override
  public void complete(Object result) {
    requirePending("completes");
    addEntry(false, result);
  }

  @Override
  public void fail() {
    requirePending("fails");
    pending = false;
    effects.addAll(actors.observers(new HistoryValue.Failed(self)));
  }

  private void requirePending(String verb) {
    if (!pending) {
      throw mistake(
          verb + " an operation, but has none pending",
          "call invoke first; a crash or abandon() ends an operation, so ignore a late reply");
    }
  }

  private void addEntry(boolean invokes, @Nullable Object value) {
    if (actors.models.isEmpty()) {
      throw mistake("invokes an operation", "declare linearizable(name, model) to record it");
    }
    if (value == null) {
      throw mistake("records null in the history", "use a value such as Optional.empty()");
    }
    pending = invokes;
    effects.addAll(actors.observers(new HistoryValue.Entry(self, invokes, value)));
  }

  @Override
  public void abandon() {
    pending = false;
  }

  @Override
  @SuppressWarnings("TypeParameterUnusedInFormals") // the method never returns
  public <S> S ignore() {
    if (!effects.isEmpty() || !timers.equals(before.timers()) || pending != before.pending()) {
      throw mistake("calls ignore() after an effect", "return the unchanged state instead");
    }
    end = End.IGNORED;
    throw new Ended();
  }

  @Override
  @SuppressWarnings("TypeParameterUnusedInFormals") // the method never returns
  public <S> S later() {
    end = End.DISABLED;
    throw new Ended();
  }

  private InvalidProtocolException mistake(String what, String remedy) {
    return new InvalidProtocolException(self + " " + what, remedy);
  }
}
