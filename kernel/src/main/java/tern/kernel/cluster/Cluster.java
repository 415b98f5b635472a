package tern.kernel.cluster;

import io.vavr.Tuple;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import lombok.With;
import org.jspecify.annotations.Nullable;
import tern.kernel.Assertion;
import tern.kernel.Effect;
import tern.kernel.Event;
import tern.kernel.Input;
import tern.kernel.Internal;
import tern.kernel.Kernel;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Transition;
import tern.kernel.client.ClientState;
import tern.kernel.client.Clients;
import tern.kernel.client.Reaction;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.session.Call;
import tern.kernel.session.Client;

/// The state of the whole system. Its components are the spec's variables.
///
/// TLA+: `vars`.
///
/// @param mds the state of each rank
/// @param net the messages in flight, by sender and receiver, in FIFO order
/// @param maps for each rank, the published MDS maps that it has not received yet
/// @param monitor the current MDS map, and the states that ranks have asked for
/// @param clients the state of each client
/// @param calls the messages in flight between clients and ranks
/// @param budget how often each optional action may still happen
public record Cluster(
    @With TreeMap<Rank, Mds> mds,
    @With TreeMap<Rank, TreeMap<Rank, Vector<Message>>> net,
    @With TreeMap<Rank, Vector<MdsMap>> maps,
    Monitor monitor,
    @With TreeMap<Client, ClientState> clients,
    @With TreeMap<Client, TreeMap<Rank, Calls.Line>> calls,
    @With Budget budget) {

  /// The outcome of an event in a cluster.
  public sealed interface Outcome {
    /// The event happened and led to the state `next`.
    record Happened(Cluster next) implements Outcome {}

    /// The event cannot happen in this state. `guard` quotes the conjunct of the spec that is
    /// false.
    record Disabled(String guard) implements Outcome {}
  }

  /// Returns the initial state of a model. TLA+: `Init`.
  public static Cluster initial(Model model) {
    return InitialState.cluster(model);
  }

  /// Returns the state of one rank. TLA+: `mds[r]`.
  ///
  /// @throws java.util.NoSuchElementException if the cluster has no such rank
  public Mds rank(Rank r) {
    return mds.get(r).get();
  }

  /// Returns the messages in flight from one rank to another, oldest first. TLA+: `net[from][to]`.
  public Vector<Message> channel(Rank from, Rank to) {
    return Network.channel(net, from, to);
  }

  /// Whether no rank and no client has failed an assertion. TLA+: `Alive`.
  public boolean isAlive() {
    return mds.forAll(m -> m._2.assertion() == null)
        && clients.forAll(k -> k._2.assertion() == null);
  }

  /// An enabled event, and the state that it leads to.
  public record Step(Event event, Cluster next) {}

  /// Returns the enabled events, ordered by rank. TLA+: `ENABLED` of each disjunct of `Next`.
  public Vector<Event> enabled(Model model) {
    return steps(model).map(Step::event);
  }

  /// Returns the enabled events, each with the state that it leads to. TLA+: `Next`.
  public Vector<Step> steps(Model model) {
    return isAlive()
        ? Enabled.candidates(model.rules(), this).flatMap(event -> step(model, event))
        : Vector.empty();
  }

  private Vector<Step> step(Model model, Event event) {
    return switch (apply(model, event)) {
      case Outcome.Happened(var next) -> Vector.of(new Step(event, next));
      case Outcome.Disabled _ -> Vector.empty();
    };
  }

  /// Applies an event to this state. TLA+: the action of the event's name.
  public Outcome apply(Model model, Event event) {
    return isAlive() ? applyAlive(model, event) : new Outcome.Disabled("Alive");
  }

  /// Applies an event to a state for which [#isAlive] is known to hold. This saves a check of every
  /// rank and client.
  public Outcome applyAlive(Model model, Event event) {
    if (!affords(event)) {
      return new Outcome.Disabled("Spend(\"" + spentBy(event) + "\")");
    }
    return switch (event) {
      case Event.AtRank at -> atRank(model, at);
      case Event.AtMonitor at -> atMonitor(model, at);
      case Event.AtClient at -> atClient(model, at);
    };
  }

  /// Whether the budget allows an event. TLA+: the guard of `Spend`.
  public boolean affords(Event event) {
    return budget.affords(spentBy(event));
  }

  /// Returns the assertion that the event's rank or client has failed, or null.
  public @Nullable Assertion assertionAt(Event event) {
    return switch (event) {
      case Event.AtRank at -> mds.get(at.r()).get().assertion();
      case Event.AtClient at -> clients.get(at.c()).get().assertion();
      case Event.AtMonitor _ -> null;
    };
  }

  /// Returns the kind of budget that an event uses in this state, or null if it is free. TLA+: the
  /// `Spend` of an action.
  private @Nullable Kind spentBy(Event event) {
    return Budget.spentBy(event, isFailing(event));
  }

  /// Whether an enabled event must happen eventually, rather than being optional. TLA+: `Owing`.
  public boolean isOwed(Event event) {
    return Enabled.isOwed(event, isFailing(event));
  }

  private boolean isFailing(Event event) {
    return event instanceof Event.Failing half && isFailing(half.r());
  }

  /// Whether a failure of rank `r` is half complete. A failure consists of two events: the rank
  /// crashes, and the monitor marks it as failed.
  private boolean isFailing(Rank r) {
    return mds.get(r).get().halted() || monitor.map().stateOf(r) == MdsMap.State.FAILED;
  }

  /// Whether every rank is running or has stopped, and none has failed or is recovering. TLA+:
  /// `Whole`.
  public boolean isWhole() {
    return !monitor.map().isDegraded()
        && instances()
            .forAll(it ->
                switch (it._2) {
                  case RUNS, STOPPED -> true;
                  case HALTED -> hasHaltedInStop(it._1);
                  case UNBOOTED -> false;
                });
  }

  /// Whether a rank has crashed at the end of its stop. It counts as stopped, since no standby
  /// replaces it, and it reads no more messages or maps. TLA+: `HaltedInStop`.
  @Internal
  public boolean hasHaltedInStop(Rank r) {
    return rank(r).halted() && monitor.map().stateOf(r) == MdsMap.State.STOPPED;
  }

  /// Returns the blacklisted clients, including those whose blacklisting no rank has learnt of yet.
  public TreeSet<Client> blacklisted() {
    return clients.foldLeft(TreeSet.empty(), (all, k) -> k._2.blacklisted() ? all.add(k._1) : all);
  }

  /// Returns the status of each rank's daemon.
  public TreeMap<Rank, Instance> instances() {
    return mds.mapValues(m -> Instance.of(m, monitor.map()));
  }

  /// Returns the running ranks that have yet to see the monitor's newest map.
  public TreeSet<Rank> behind() {
    return TreeSet.ofAll(mds.keysIterator().filter(this::isBehind));
  }

  /// Whether a rank runs, and has yet to see the monitor's newest map. TLA+: `Behind`.
  private boolean isBehind(Rank r) {
    var m = mds.get(r).get();
    return Instance.of(m) == Instance.RUNS && m.map().epoch() < monitor.map().epoch();
  }

  private Outcome atRank(Model model, Event.AtRank event) {
    var r = event.r();
    var before = mds.get(r).get();
    return switch (Kernel.step(model.rules(), before, event, input(event))) {
      case Transition.Disabled(var guard) -> new Outcome.Disabled(guard);
      case Transition.Died(var assertion) ->
          new Outcome.Happened(after(event, before.withAssertion(assertion), Vector.empty()));
      case Transition.Taken(var next, var effects) ->
          new Outcome.Happened(after(event, next, effects));
    };
  }

  /// Returns the input that a rank receives with an event in this state.
  public Input input(Event.AtRank event) {
    return switch (event) {
      case Event.Delivery delivery ->
          Network.channel(net, delivery.p(), delivery.r())
              .headOption()
              .<Input>map(Input.Mail::new)
              .getOrElse(Input.NOTHING);
      case Event.Seeing seeing ->
          unseen(seeing.r())
              .drop(seeing.k() - 1)
              .headOption()
              .<Input>map(Input.Published::new)
              .getOrElse(Input.NOTHING);
      case Event.ReconnectTick(_, var c) when clients.get(c).get().gone() -> new Input.Lease(true);
      case Event.Hearing hearing ->
          Calls.line(calls, hearing.c(), hearing.r())
              .up()
              .headOption()
              .<Input>map(Input.Said::new)
              .getOrElse(Input.NOTHING);
      case Event.FindIdleSessions(var r, var c) -> lease(r, c);
      case Event.KillSession(var r, var c) -> lease(r, c);
      case Event.ApplyBlacklist(_, var c) when clients.get(c).get().blacklisted() ->
          new Input.Blacklisted();
      case Event.Halt(var r) -> new Input.Standing(monitor.map().stateOf(r));
      case Event.AtRank _ -> Input.NOTHING;
    };
  }

  private Input lease(Rank r, Client c) {
    var k = clients.get(c).get();
    return k.isUnawareOf(r) ? new Input.Unaware() : new Input.Lease(k.gone());
  }

  private Vector<MdsMap> unseen(Rank r) {
    return maps.get(r).get();
  }

  /// Returns the state after a rank's step: consumes the event's input, performs the effects and
  /// charges the budget. TLA+: `Apply`.
  public Cluster after(Event.AtRank event, Mds next, Vector<Effect> effects) {
    var r = event.r();
    var left = event instanceof Event.Delivery delivery ? Network.take(net, delivery.p(), r) : net;
    return new Cluster(
        mds.put(r, next),
        Network.post(left, r, effects),
        mapsAfter(event, effects),
        asked(r, effects),
        clients,
        Calls.post(withoutClientMessage(event), r, effects),
        budget.after(spentBy(event)));
  }

  /// Returns the connections between clients and ranks after an event. If the event consumed a
  /// client's message, that message is removed. A delayed release moves to the tail instead.
  private TreeMap<Client, TreeMap<Rank, Calls.Line>> withoutClientMessage(Event.AtRank event) {
    if (event instanceof Event.DelayCapRelease(var r, var c)) {
      return Calls.delayUp(calls, c, r);
    }
    return event instanceof Event.Hearing hearing && !clients.get(hearing.c()).get().gone()
        ? Calls.takeUp(calls, hearing.c(), hearing.r())
        : calls;
  }

  private Outcome atClient(Model model, Event.AtClient event) {
    var c = event.c();
    if (event instanceof Event.ClientHandleMdsMap(_, var r)
        && monitor.map().stateOf(r) != MdsMap.State.STOPPED) {
      return new Outcome.Disabled("monitor.map.state[r] = \"stopped\"");
    }
    var call =
        switch (event) {
          case Event.Listening at -> Calls.line(calls, c, at.r()).heard();
          case Event.ClientHandleMdsMap at -> Calls.line(calls, c, at.r()).heard();
          default -> null;
        };
    var k = clients.get(c).get();
    // Only the export of a cap makes a client look up a rank, so other events skip this scan.
    var down = call instanceof Call.CapExport ? monitor.map().down() : TreeSet.<Rank>empty();
    return switch (Clients.step(model.rules(), k, event, call, down)) {
      case Reaction.Disabled(var guard) -> new Outcome.Disabled(guard);
      case Reaction.Died(var next) -> client(event, next, withoutConsumedCalls(event));
      case Reaction.Gone(var next) -> client(event, next, Calls.disconnect(calls, c));
      case Reaction.Taken(var next, var said) ->
          client(event, next, Calls.say(withoutConsumedCalls(event), c, said));
    };
  }

  private TreeMap<Client, TreeMap<Rank, Calls.Line>> withoutConsumedCalls(Event.AtClient event) {
    return switch (event) {
      case Event.Listening at -> Calls.takeDown(calls, at.c(), at.r());
      case Event.ClientHandleMdsMap(var c, var r) -> Calls.disconnect(calls, c, r);
      default -> calls;
    };
  }

  private Outcome client(
      Event.AtClient event, ClientState next, TreeMap<Client, TreeMap<Rank, Calls.Line>> said) {
    return new Outcome.Happened(
        new Cluster(
            mds,
            net,
            maps,
            monitor,
            clients.put(event.c(), next),
            said,
            budget.after(spentBy(event))));
  }

  private Monitor asked(Rank r, Vector<Effect> effects) {
    return effects.foldLeft(
        monitor,
        (now, effect) ->
            switch (effect) {
              case Effect.Ask(var wanted) -> now.ask(r, wanted);
              case Effect.LoseMail _ when isBehind(r) -> now.loseBeacon(r);
              default -> now;
            });
  }

  private TreeMap<Rank, Vector<MdsMap>> mapsAfter(Event.AtRank event, Vector<Effect> effects) {
    var r = event.r();
    if (unseen(r).isEmpty()) {
      return maps;
    }
    if (effects.exists(Effect.LoseMail.class::isInstance)) {
      return maps.put(r, Vector.empty());
    }
    return event instanceof Event.Seeing seeing ? maps.put(r, unseen(r).drop(seeing.k())) : maps;
  }

  private Outcome atMonitor(Model model, Event.AtMonitor event) {
    boolean holds = model.rules().repairs(Repair.HoldStarting);
    return switch (monitor.step(event, instances(), behind(), holds)) {
      case Monitor.Publication.Disabled(var guard) -> new Outcome.Disabled(guard);
      case Monitor.Publication.Published(var next, var readers) ->
          new Outcome.Happened(
              new Cluster(
                  mds,
                  net,
                  publish(next.map(), readers),
                  next,
                  clients,
                  calls,
                  budget.after(spentBy(event))));
    };
  }

  /// Returns each rank's pending MDS maps, with `map` appended for the ranks in `readers`. TLA+:
  /// `Publish`.
  private TreeMap<Rank, Vector<MdsMap>> publish(MdsMap map, TreeSet<Rank> readers) {
    return maps.map((r, unseen) -> Tuple.of(r, readers.contains(r) ? unseen.append(map) : unseen));
  }
}
