package tern.harness;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import tern.checker.engine.Link;

/// The steps of an actor system as the manual describes them, without any of the engine's code. The
/// system has a `hub` and two of the group `peer`. Only a peer can crash for good.
///
/// @param budgets the initial size of each budget
public record ReferenceActors(
    RandomActor hub, RandomActor peer, Link.Kind network, Map<String, Integer> budgets) {
  public static final List<Address> ADDRESSES =
      List.of(new Address("hub", 0, 0), new Address("peer", 1, 1), new Address("peer", 2, 2));

  public enum Status {
    UP,
    RESTARTING,
    CRASHED
  }

  public record Local(int value, Set<String> timers, Status status) {}

  public record Route(Address from, Address to) {}

  /// A state of the system.
  ///
  /// @param channels the messages on each route that has any; sorted unless the network is ordered
  public record State(
      List<Local> actors, Map<Route, List<Integer>> channels, Map<String, Integer> left) {
    public int inFlight() {
      return channels.values().stream().mapToInt(List::size).sum();
    }
  }

  public record Edge(ActorEvent event, boolean fair, State next) {}

  private RandomActor behaviour(Address actor) {
    return actor.node() == 0 ? hub : peer;
  }

  public List<State> starts() {
    var unborn = Collections.nCopies(ADDRESSES.size(), new Local(0, Set.of(), Status.UP));
    var states = List.of(new State(unborn, Map.of(), budgets));
    for (var actor : ADDRESSES) {
      var edges = new ArrayList<Edge>();
      var start = new ActorEvent.Own(actor, "Start");
      states.forEach(state -> new Steps(state, actor, edges).run(start, behaviour(actor)::start));
      states = edges.stream().map(Edge::next).toList();
    }
    return states;
  }

  public List<Edge> steps(State state) {
    var edges = new ArrayList<Edge>();
    ADDRESSES.forEach(actor -> new Steps(state, actor, edges).addAll());
    return edges;
  }

  /// Ends a handler that needs a further choice among `options`, or has no outcome if that is 0.
  private static final class Undecided extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final int options;

    Undecided(int options) {
      super(null, null, false, false);
      this.options = options;
    }
  }

  private abstract static class Directory implements Actor.Directory {
    final Address self;

    Directory(Address self) {
      this.self = self;
    }

    @Override
    public Address self() {
      return self;
    }

    @Override
    public Address address(String name) {
      return group(name).getFirst();
    }

    @Override
    public List<Address> group(String name) {
      return ADDRESSES.stream().filter(it -> it.group().equals(name)).toList();
    }
  }

  /// Lists the steps of one actor in one state.
  private final class Steps extends Directory implements Actor.Steps<Integer, Integer> {
    private final State state;
    private final Local local;
    private final RandomActor actor;
    private final List<Edge> edges;

    Steps(State state, Address self, List<Edge> edges) {
      super(self);
      this.state = state;
      this.local = state.actors.get(self.node());
      this.actor = behaviour(self);
      this.edges = edges;
    }

    void addAll() {
      for (var from : ADDRESSES) {
        var channel = state.channels.getOrDefault(new Route(from, self), List.of());
        var offered = channel.stream().limit(network == Link.Kind.FIFO ? 1 : channel.size());
        offered.distinct().forEach(message -> addArrival(from, message));
      }
      if (local.status == Status.RESTARTING) {
        run(new ActorEvent.Restart(self), me -> actor.restart(local.value, me));
      } else if (local.status == Status.UP) {
        actor.steps(local.value, this);
        local.timers.forEach(this::addTimeout);
        fault(new ActorEvent.Crash(self, true), "restarts", me -> me.stop(Status.RESTARTING));
        if (self.group().equals("peer")) {
          fault(new ActorEvent.Crash(self, false), "crashes", me -> me.stop(Status.CRASHED));
        }
      }
    }

    private void addTimeout(String timer) {
      run(
          new ActorEvent.Timeout(self, timer),
          me -> {
            me.cancelTimer(timer);
            return actor.timeout(local.value, timer, me);
          });
    }

    private void addArrival(Address from, Integer message) {
      var route = new Route(from, self);
      var lose = new ActorEvent.Lose(self, from, message);
      Consumer<Run> remove = me -> me.edit(route, it -> it.remove(/* element */ message));
      if (local.status == Status.UP) {
        run(
            new ActorEvent.Receive(self, from, message),
            me -> {
              if (network != Link.Kind.SET) {
                remove.accept(me);
              }
              return actor.receive(local.value, from, message, me);
            });
        fault(lose, "losses", remove);
        fault(
            new ActorEvent.Duplicate(self, from, message),
            "duplicates",
            me -> me.edit(route, it -> it.addFirst(message)));
      } else if (local.status == Status.RESTARTING && network != Link.Kind.SET) {
        var run = new Run(state, self, List.of());
        remove.accept(run);
        edges.add(new Edge(lose, false, run.end(local.value)));
      }
    }

    private void fault(ActorEvent event, String budget, Consumer<Run> effect) {
      run(
          event,
          me -> {
            me.spend(budget);
            effect.accept(me);
            return local.value;
          });
    }

    @Override
    public void add(Object label, Function<Actor.Context<Integer>, Integer> handler) {
      run(new ActorEvent.Own(self, label), handler::apply);
    }

    @Override
    public void addOptional(Object label, Function<Actor.Context<Integer>, Integer> handler) {
      run(new ActorEvent.Own(self, label), false, List.of(), handler::apply);
    }

    void run(ActorEvent event, Function<Run, Integer> handler) {
      run(event, true, List.of(), handler);
    }

    /// Adds each outcome of a handler whose first choices are `script`.
    private void run(
        ActorEvent event, boolean fair, List<Integer> script, Function<Run, Integer> handler) {
      var run = new Run(state, self, script);
      run.status = Status.UP;
      try {
        var next = run.end(handler.apply(run));
        if (!run.ignored || !next.equals(state)) {
          edges.add(new Edge(event, fair && next.left.equals(state.left), next));
        }
      } catch (Undecided e) {
        for (int choice = 0; choice < e.options; choice++) {
          run(event, fair, Copy.with(script, choice), handler);
        }
      }
    }
  }

  /// One run of a handler, which changes a copy of the state.
  private final class Run extends Directory implements Actor.Context<Integer> {
    private final List<Local> actors;
    private final Map<Route, List<Integer>> channels;
    private final Map<String, Integer> left;
    private final Set<String> timers;
    private final Iterator<Integer> script;
    private Status status;
    private boolean ignored;

    Run(State state, Address self, List<Integer> script) {
      super(self);
      this.actors = new ArrayList<>(state.actors);
      this.channels = new HashMap<>(state.channels);
      this.left = new HashMap<>(state.left);
      this.timers = new HashSet<>(actors.get(self.node()).timers);
      this.status = actors.get(self.node()).status;
      this.script = script.iterator();
    }

    void edit(Route route, Consumer<List<Integer>> change) {
      var messages = new ArrayList<>(channels.getOrDefault(route, List.of()));
      change.accept(messages);
      channels.put(
          route,
          switch (network) {
            case FIFO -> messages;
            case BAG -> messages.stream().sorted().toList();
            case SET -> messages.stream().sorted().distinct().toList();
          });
      channels.values().removeIf(List::isEmpty);
    }

    void stop(Status down) {
      status = down;
      timers.clear();
    }

    State end(int value) {
      actors.set(self.node(), new Local(value, timers, status));
      return new State(actors, channels, left);
    }

    @Override
    public void send(Address to, Integer message) {
      edit(new Route(self, to), it -> it.add(message));
    }

    @Override
    public void setTimer(String name) {
      timers.add(name);
    }

    @Override
    public void cancelTimer(String name) {
      timers.remove(name);
    }

    @Override
    public <T> T choose(Collection<T> options) {
      if (!script.hasNext()) {
        throw new Undecided(options.size());
      }
      return List.copyOf(options).get(script.next());
    }

    @Override
    public void spend(String budget) {
      if (left.merge(budget, -1, Integer::sum) < 0) {
        throw new Undecided(0);
      }
    }

    @Override
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // a state is an Integer
    public <S> S ignore() {
      ignored = true;
      return (S) (Integer) actors.get(self.node()).value;
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // the method never returns
    public <S> S later() {
      throw new Undecided(0);
    }

    @Override
    public void invoke(Object operation) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void complete(Object result) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void abandon() {
      throw new UnsupportedOperationException();
    }
  }
}
