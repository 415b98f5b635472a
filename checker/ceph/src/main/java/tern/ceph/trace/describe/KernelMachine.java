package tern.ceph.trace.describe;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.ceph.codec.ClusterCodec;
import tern.ceph.codec.CodecException;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.checker.value.Value;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.tla.trace.NamedCall;
import tern.tla.trace.ReplayTarget;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.ValuePath;

/// An adapter that lets traces be replayed on a kernel model, through the interface [ReplayTarget].
/// It also converts between a `Path`, whose states are Java objects, and a `ValuePath`, whose
/// states are TLA+ values.
public class KernelMachine implements ReplayTarget {
  private static final ClusterCodec CLUSTERS = new ClusterCodec();

  private final Model model;

  public KernelMachine(Model model) {
    this.model = model;
  }

  @Override
  public Value initial() {
    return CLUSTERS.encode(Cluster.initial(model));
  }

  @Override
  public List<ValuePath.Move> moves(Value state) {
    return moves(state, null);
  }

  /// Returns the enabled steps that match `call`, or all enabled steps if `call` is null. Steps
  /// that do not match are discarded before their states are encoded as TLA+ values.
  @Override
  public List<ValuePath.Move> moves(Value state, @Nullable NamedCall call) {
    return CLUSTERS
        .decode(state)
        .steps(model)
        .filter(step -> call == null || call.matches(Actions.call(step.event())))
        .map(step -> move(step.event(), step.next()))
        .toJavaList();
  }

  /// Whether the named action really has a step that changes nothing.
  @Override
  public boolean mayStutter(Value state, NamedCall call) {
    return moves(state, call).stream().anyMatch(move -> move.next().equals(state));
  }

  @Override
  public Optional<String> whyDisabled(Value state, NamedCall call) {
    return SpentBudget.of(
            model, CLUSTERS.decode(state), it -> call.matches(Actions.call(it.event())))
        .map(budget -> "it exceeds " + budget);
  }

  /// Converts a finite path to a behaviour, whose states are TLA+ values.
  public ValuePath behaviour(Path<Cluster, Event> path) {
    return new ValuePath(CLUSTERS.encode(path.initial()), moves(path));
  }

  /// Converts an infinite trace to a behaviour: first the steps of `path`, then the steps of
  /// `repeated` in an endless loop. If `repeated` is empty, the behaviour stays in its last state
  /// forever.
  public ValuePath behaviour(Path<Cluster, Event> path, List<Step<Cluster, Event>> repeated) {
    var moves = moves(path.then(repeated));
    return new ValuePath(CLUSTERS.encode(path.initial()), moves, OptionalInt.of(repeated.size()));
  }

  private static List<ValuePath.Move> moves(Path<Cluster, Event> path) {
    return path.steps().stream().map(step -> move(step.event(), step.next())).toList();
  }

  private static ValuePath.Move move(Event event, Cluster next) {
    return new ValuePath.Move(Actions.call(event), CLUSTERS.encode(next));
  }

  /// Decodes a behaviour in which every step names its action with all parameters.
  public static Path<Cluster, Event> path(ValuePath behaviour) {
    var steps = new ArrayList<Step<Cluster, Event>>();
    for (var move : behaviour.moves()) {
      var event =
          Optional.ofNullable(move.call())
              .flatMap(Actions::event)
              .orElseThrow(() ->
                  new TraceFormatException(
                      "a step of the trace does not name an action with all its parameters"));
      steps.add(new Step<>(event, CLUSTERS.decode(move.next())));
    }
    return new Path<>(CLUSTERS.decode(behaviour.initial()), steps);
  }

  /// Decodes all states of a behaviour, the initial one first. Returns an empty list if some state
  /// is not a state of the kernel, or the states disagree on which ranks and clients exist.
  public static List<Cluster> states(ValuePath behaviour) {
    try {
      var states =
          IntStream.rangeClosed(0, behaviour.moves().size())
              .mapToObj(step -> CLUSTERS.decode(behaviour.state(step)))
              .toList();
      return states.stream().allMatch(it -> hasParticipantsOf(states.getFirst(), it))
          ? states
          : List.of();
    } catch (CodecException _) {
      return List.of();
    }
  }

  /// Whether every part of `state` that is indexed by rank or by client has the keys of `first`.
  private static boolean hasParticipantsOf(Cluster first, Cluster state) {
    var ranks = first.mds().keySet();
    var clients = first.clients().keySet();
    var maps =
        state
            .maps()
            .valuesIterator()
            .flatMap(it -> it)
            .concat(state.mds().valuesIterator().map(Mds::map))
            .toVector()
            .append(state.monitor().map());
    var byRank =
        Vector.<TreeMap<Rank, ?>>of(state.mds(), state.net(), state.maps())
            .appendAll(state.net().values())
            .appendAll(state.calls().values())
            .appendAll(maps.flatMap(it -> List.of(it.state(), it.incarnation(), it.targets())));
    return byRank.forAll(it -> it.keySet().equals(ranks))
        && state.mds().forAll(it -> it._2.rank().equals(it._1))
        && state.clients().keySet().equals(clients)
        && state.calls().keySet().equals(clients);
  }
}
