package tern.kernel;

import static lombok.AccessLevel.PRIVATE;

import io.vavr.collection.Seq;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import lombok.With;
import org.jspecify.annotations.Nullable;
import tern.kernel.cache.Tree;
import tern.kernel.journal.Entry;

/// An unfinished step of one rank: the state and the effects that an event's handler has produced
/// so far. It is immutable, so each operation returns a new value.
///
/// Once an assertion has failed, further operations do nothing and `mds` is meaningless. They also
/// do nothing once the rank has crashed at a [KillPoint], but earlier messages and journal writes
/// still take effect.
///
/// TLA+: the `t` of every operator: `[mds, out, ask, died, killed, running, trims]`.
///
/// @param rules the model's constants
/// @param mds the rank's state so far
/// @param effects the effects so far, in order (the spec's `out`)
/// @param died the assertion that has failed, or null (the spec's "")
/// @param killed whether the rank has crashed at a kill point during this step
/// @param running whether the step is already working through the export queue
/// @param trims whether the end of a migration trims the cache in this step
public record Step(
    Rules rules,
    @With(PRIVATE) Mds mds,
    @With(PRIVATE) Vector<Effect> effects,
    @With(PRIVATE) @Nullable Assertion died,
    @With(PRIVATE) boolean killed,
    @With boolean running,
    @With boolean trims) {

  /// Starts a step from the given state, with no effects. TLA+: `Begin`.
  public static Step begin(Rules rules, Mds m) {
    return new Step(
        rules,
        m,
        /* effects= */ Vector.empty(),
        /* died= */ null,
        /* killed= */ false,
        /* running= */ false,
        /* trims= */ false);
  }

  /// Returns the model's directory tree.
  public Tree tree() {
    return rules.tree();
  }

  /// Whether the step has ended early, by a failed assertion or at a kill point. TLA+: `Over`.
  private boolean isOver() {
    return died != null || killed;
  }

  /// Whether the step can continue: it has neither failed an assertion nor crashed at a
  /// [KillPoint].
  public boolean goesOn() {
    return !isOver();
  }

  /// Applies `next`, unless the step has ended early. TLA+: `Then`.
  public Step then(UnaryOperator<Step> next) {
    return isOver() ? this : next.apply(this);
  }

  /// Applies `next` to each dirfrag in name order, so that parents come first. TLA+: `FoldDown`.
  public Step foldDown(TreeSet<Dir> dirs, BiFunction<Step, Dir, Step> next) {
    var step = this;
    for (var d : dirs) {
      step = step.isOver() ? step : next.apply(step, d);
    }
    return step;
  }

  /// Fails the named assertion unless the condition holds. TLA+: `Check`.
  public Step check(boolean condition, Assertion name) {
    return isOver() || condition ? this : die(name);
  }

  /// Fails the named assertion unless the condition holds for the step so far. The condition is not
  /// evaluated if the step has ended early. TLA+: `Check`.
  public Step check(Predicate<Step> condition, Assertion name) {
    return isOver() || condition.test(this) ? this : die(name);
  }

  /// Fails the named assertion. TLA+: `Check(t, FALSE, name)`.
  public Step die(Assertion name) {
    return isOver() ? this : withDied(name);
  }

  /// Crashes the rank here if the model enables this kill point. Only a rank's first incarnation is
  /// affected. TLA+: `KillAt`.
  public Step killAt(KillPoint point) {
    return rules.kills().contains(point) && !isOver() && mds.incarnation() == 1
        ? withKilled(true)
        : this;
  }

  /// Ends the rank's daemon here, as a kill point would.
  @Internal
  public Step halt() {
    return isOver() ? this : withKilled(true);
  }

  /// Changes the rank's state. TLA+: `[t EXCEPT !.mds = ...]`.
  public Step with(UnaryOperator<Mds> change) {
    return isOver() ? this : withMds(change.apply(mds));
  }

  /// Sends a message, stamped with the epoch and the receiver's incarnation from this rank's MDS
  /// map. Does nothing if that map has the receiver down. Reef holds the message back if the
  /// receiver is starting or replaying. TLA+: `Send`. Ceph: `MDSRank::send_message_mds`.
  public Step send(Rank to, Message message) {
    var map = mds.map();
    if (rules.reef() && map.isBootstrapping(to)) {
      return with(m -> m.withRecovery(m.recovery().deferring(to, message)));
    }
    return map.isUp(to)
        ? owe(
            new Effect.Send(
                to, message.stamped(map.epoch(), mds.incarnation(), map.incarnationOf(to))))
        : this;
  }

  /// Sends a message to each of the given ranks. TLA+: `SendAll`.
  public Step sendAll(TreeSet<Rank> ranks, Message message) {
    return ranks.foldLeft(this, (step, to) -> step.send(to, message));
  }

  /// Sends a reply over the connection on which the request arrived. Unlike with [#send], the
  /// receiver can handle the message without having this rank's MDS map, and the message is sent
  /// even if the receiver is down. TLA+: `Reply`. Ceph: `MDSRank::send_message`.
  ///
  /// @param instance the incarnation that sent the request
  public Step reply(Rank to, int instance, Message message) {
    return owe(new Effect.Send(to, message.stamped(0, mds.incarnation(), instance)));
  }

  /// Adds an effect, such as sending a message, to those that the caller must perform after this
  /// step.
  public Step owe(Effect effect) {
    return isOver() ? this : withEffects(effects.append(effect));
  }

  /// Appends continuations to the rank's queue. TLA+: `Queue`. Ceph: `MDSRank::queue_waiters`.
  public Step queue(Seq<? extends Context> contexts) {
    return with(m -> m.withContexts(m.contexts().appendAll(contexts)));
  }

  /// Makes a continuation wait until the condition `on` has occurred at each of the dirfrags. TLA+:
  /// `WaitFor`.
  public Step waitFor(Waiter.On on, TreeSet<Dir> dirs, Context context) {
    return with(m -> m.withWaiting(m.waiting().append(new Waiter(on, dirs, context))));
  }

  /// Signals that the condition `on` has occurred at `d`, and queues the continuations that have
  /// nothing left to wait for. TLA+: `Wake`.
  public Step wake(Waiter.On on, Dir d) {
    return strike(w -> w.waits(on, d) ? TreeSet.of(d) : TreeSet.empty());
  }

  /// Queues all continuations that wait for the condition `on`, at whichever dirfrag. TLA+:
  /// `WakeAll`.
  public Step wakeAll(Waiter.On on) {
    return strike(w -> w.on() == on ? w.dirs() : TreeSet.empty());
  }

  /// Wakes the continuations that are waiting for dirfrag `d` or for one of its entries.
  /// Continuations that wait for an MDS map, for the rank to become active, or for a client to
  /// connect are not woken. TLA+: `TakeWaiting`. Ceph: `CDir::take_waiting`.
  public Step takeWaiting(Dir d) {
    return strike(w ->
        switch (w.on()) {
          case Map, Active, Connection -> TreeSet.empty();
          case Frozen, Unfreeze, SingleAuth, Dentry, Dir, Lock, Scatter, Created ->
              w.dirs().filter(x -> site(w.on(), x).equals(d));
        });
  }

  /// Postpones some waiting continuations until `d` unfreezes. This affects those that were waiting
  /// for a dentry in `d`, or for `d` to have a single authority. TLA+: `DeferToUnfreeze`. Ceph:
  /// `Migrator::decode_import_dir`.
  public Step deferToUnfreeze(Dir d) {
    return with(m -> m.withWaiting(m.waiting().map(w -> deferred(w, d))));
  }

  /// Records that a journal entry has become durable. TLA+: `Replay`.
  public Step replay(Entry entry) {
    return with(m -> m.replay(tree(), entry));
  }

  /// Submits an entry to the journal, and fails an assertion if the journal is closed. TLA+:
  /// `Submit`. Ceph: `MDLog::submit_entry`.
  public Step submit(Entry entry) {
    return check(!mds.isCapped(), Assertion.SubmitEntryCapped)
        .with(m -> m.withJournal(m.journal().append(entry)));
  }

  private Waiter deferred(Waiter w, Dir d) {
    return switch (w.on()) {
      case Dentry, SingleAuth ->
          w.dirs().exists(x -> site(w.on(), x).equals(d))
              ? new Waiter(Waiter.On.Unfreeze, TreeSet.of(d), w.context())
              : w;
      case Frozen, Unfreeze, Dir, Lock, Scatter, Map, Created, Active, Connection -> w;
    };
  }

  /// Queues the continuations whose wait is over. For each [Waiter], `met` returns the dirfrags at
  /// which the awaited condition has just occurred. These are removed from the waiter, whose wait
  /// is over once it has no dirfrag left. TLA+: `Signal`.
  private Step strike(Function<Waiter, TreeSet<Dir>> met) {
    if (mds.waiting().isEmpty()) {
      return this;
    }
    return with(m -> {
      var after = m.waiting().map(w -> w.withDirs(w.dirs().removeAll(met.apply(w))));
      var ready = after.filter(w -> w.dirs().isEmpty()).map(Waiter::context);
      return m.withWaiting(after.filter(w -> !w.dirs().isEmpty()))
          .withContexts(m.contexts().appendAll(ready));
    });
  }

  /// Returns the dirfrag to which a continuation is attached while it waits for the condition `on`
  /// at `d`. This is the parent of `d` if the condition concerns a dentry, an inode or an inode's
  /// lock, and otherwise `d` itself. TLA+: `Site`.
  private Dir site(Waiter.On on, Dir d) {
    return switch (on) {
      case Dentry, Dir, Lock, Scatter -> tree().parentOf(d);
      case Frozen, Unfreeze, SingleAuth, Map, Created, Active, Connection -> d;
    };
  }
}
