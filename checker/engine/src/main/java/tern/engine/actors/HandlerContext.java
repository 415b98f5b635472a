package tern.engine.actors;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Effect;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Move;
import tern.engine.actors.ActorState.Status;
import tern.engine.history.HistoryValue;
import tern.engine.report.ValueFormat;
import tern.engine.system.Mistakes;
import tern.engine.system.Thrown;
import tern.harness.Actor;
import tern.harness.Address;
import tern.harness.Copy;
import tern.harness.Envelope;

/// One run of an actor's handler, which collects the handler's effects. A handler that makes
/// choices is run again for each combination of them.
public final class HandlerContext<M> implements Actor.Context<M> {
  private final ActorDeclarations<M> actors;
  private final Address self;
  private final ActorState before;
  private final HandlerChoices choices;

  private Set<String> timers;

  /// Whether the actor has [invoked][#invoke] an operation that has not ended.
  private boolean pending;

  private final List<Effect<Envelope<M>>> effects = new ArrayList<>();
  private int cost = Move.FREE;
  private End end = End.RETURNED;

  /// The way in which a handler ends.
  private enum End {
    RETURNED,
    /// The handler has called [HandlerContext#ignore].
    IGNORED,
    /// The handler has called [HandlerContext#later], or had no option to choose.
    DISABLED
  }

  /// The result of a run.
  ///
  /// @param cost the index of the budget that the handler has spent from, or [Move#FREE]
  /// @param ignored whether the handler ended in [#ignore]
  /// @param chosen the values that [#choose] has returned
  public record Outcome<M>(
      ActorState next,
      List<Effect<Envelope<M>>> effects,
      int cost,
      boolean ignored,
      List<@Nullable Object> chosen) {}

  /// Unwinds a handler. It is an error, so that it passes a handler's `catch (Exception e)`.
  private static final class Ended extends Error {
    private static final long serialVersionUID = 1;

    Ended() {
      super(
          /* message= */ null,
          /* cause= */ null,
          /* enableSuppression= */ false,
          /* writableStackTrace= */ false);
    }
  }

  private HandlerContext(
      ActorDeclarations<M> actors, Address self, ActorState before, HandlerChoices choices) {
    this.actors = actors;
    this.self = self;
    this.before = before;
    this.choices = choices;
    this.timers = before.timers();
    this.pending = before.pending();
  }

  /// Returns the outcomes of a handler for all combinations of its choices.
  public static <M> List<Outcome<M>> outcomes(
      ActorDeclarations<M> actors,
      Address self,
      ActorState before,
      HandlerChoices choices,
      Function<Actor.Context<M>, ?> handler) {
    var outcomes = new ArrayList<Outcome<M>>();
    do {
      new HandlerContext<>(actors, self, before, choices).run(handler).ifPresent(outcomes::add);
    } while (choices.advance());
    return outcomes;
  }

  /// Runs the handler once, and returns its outcome unless the step is not enabled.
  private Optional<Outcome<M>> run(Function<Actor.Context<M>, ?> handler) {
    Object returned = null;
    try {
      returned = handler.apply(this);
    } catch (Ended ignored) {
      // The field `end` says why.
    } catch (RuntimeException | Error e) {
      if (cost == Move.FREE || e instanceof OutOfMemoryError) {
        throw e;
      }
      return Optional.of(deferring(e));
    }
    return switch (end) {
      case RETURNED -> Optional.of(outcome(returned));
      case IGNORED -> Optional.of(outcome(before.state()));
      case DISABLED -> Optional.empty();
    };
  }

  private Outcome<M> outcome(@Nullable Object state) {
    if (state == null) {
      throw mistake(
          "returns null as its state",
          "return a constant such as 0 if the actor has no state, or Optional.empty() for a missing value");
    }
    var next = new ActorState(state, timers, Status.UP, pending);
    return new Outcome<>(next, effects, cost, end == End.IGNORED, choices.chosen());
  }

  /// Returns an outcome that throws `e` only if the budget lets the step be taken.
  private Outcome<M> deferring(Throwable e) {
    var failure = new DeferredFailure(Thrown.ofProtocol(e).description(), e);
    return new Outcome<>(
        before,
        List.of(new Effect.Tell<>(self.node(), failure)),
        cost,
        /* ignored= */ false,
        choices.chosen());
  }

  @Override
  public Address self() {
    return self;
  }

  @Override
  public Address address(String name) {
    return new ActorDirectory(actors.roster(), self).address(name);
  }

  @Override
  public List<Address> group(String name) {
    return new ActorDirectory(actors.roster(), self).group(name);
  }

  @Override
  public void send(Address to, M message) {
    if (message == null) {
      throw Mistakes.withoutRemedy("%s sends null to %s".formatted(self, to));
    }
    if (!actors.roster().contains(to)) {
      throw mistake(
          "sends %s to %s".formatted(ValueFormat.text(message), to), "no actor has that address");
    }
    var mail = new Envelope<>(self, to, message);
    effects.add(new Effect.Send<>(to.node(), mail));
    effects.addAll(actors.histories().notifying(new HistoryNode.Sent(mail)));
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
    return options.isEmpty() ? later() : choices.choose(options);
  }

  @Override
  public void spend(String budget) {
    if (cost != Move.FREE) {
      throw mistake("spends twice in one step", "spend in separate steps");
    }
    cost = actors.budgets().indexOf(budget);
  }

  @Override
  public void record(Object value) {
    List<Effect<Envelope<M>>> observers =
        actors.histories().notifying(new HistoryNode.Recorded(value));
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
    requireRecordable(operation);
    pending = true;
    effects.addAll(actors.histories().notifying(HistoryValue.Entry.invocation(self, operation)));
  }

  @Override
  public void complete(Object result) {
    requirePending("completes");
    requireRecordable(result);
    pending = false;
    effects.addAll(actors.histories().notifying(HistoryValue.Entry.completion(self, result)));
  }

  @Override
  public void fail() {
    requirePending("fails");
    pending = false;
    effects.addAll(actors.histories().notifying(new HistoryValue.Failed(self)));
  }

  private void requirePending(String verb) {
    if (!pending) {
      throw mistake(
          verb + " an operation, but has none pending",
          "call invoke first; a crash or abandon() ends an operation, so ignore a late reply");
    }
  }

  private void requireRecordable(@Nullable Object value) {
    if (!actors.histories().recordsOperations()) {
      throw mistake("invokes an operation", "declare linearizable(name, model) to record it");
    }
    if (value == null) {
      throw mistake("records null in the history", "use a value such as Optional.empty()");
    }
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
