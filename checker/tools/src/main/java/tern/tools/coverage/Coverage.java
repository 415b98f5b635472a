package tern.tools.coverage;

import static java.util.stream.Collectors.toCollection;

import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.ceph.model.phases.CoverageCell;
import tern.ceph.model.phases.Edge;
import tern.ceph.verify.check.Futures;
import tern.checker.explore.ClusterSystem;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.kernel.cluster.Model;

/// The protocol coverage of a set of models, for both the unrepaired (`seed`) and the repaired
/// (`sound`) protocol. For each model it records the phase transitions taken, and the pairs of
/// phase and received message ([CoverageCell]).
public record Coverage(Map<Protocol, Map<String, Reached>> reached) {
  public Coverage {
    var copy = new EnumMap<Protocol, Map<String, Reached>>(Protocol.class);
    reached.forEach((protocol, models) ->
        copy.put(protocol, Collections.unmodifiableMap(new LinkedHashMap<>(models))));
    reached = Collections.unmodifiableMap(copy);
  }

  /// A factory of progress listeners. Measuring coverage explores each model under each protocol,
  /// and asks for one listener for each exploration.
  @FunctionalInterface
  public interface Watch {
    /// Returns the progress listener for the exploration of this model under this protocol.
    ExploreProgress watch(Protocol protocol, String model);
  }

  /// Explores the models under both the unrepaired and the repaired protocol, and returns their
  /// coverage. Each thread explores one model at a time, because a single model is too small to
  /// keep several threads busy.
  public static Coverage of(List<ModelFile> models, int threads, Watch watch) {
    var workers =
        Executors.newFixedThreadPool(
            threads, Thread.ofPlatform().daemon().name("coverage-", 1).factory());
    try {
      var pending = new EnumMap<Protocol, Map<String, Future<Reached>>>(Protocol.class);
      for (var protocol : Protocol.USUAL) {
        var each = pending.computeIfAbsent(protocol, _ -> new LinkedHashMap<>());
        for (var file : models) {
          var model = file.model(protocol);
          var progress = watch.watch(protocol, file.name());
          each.put(file.name(), workers.submit(() -> reached(model, progress)));
        }
      }
      return await(pending);
    } finally {
      workers.shutdownNow();
    }
  }

  private static Reached reached(Model model, ExploreProgress progress) {
    var system = new ClusterSystem(model);
    var graph = new Explorer(1).explore(system, List.of(), Limits.NONE, progress);
    return Reached.in(graph, model.rules());
  }

  private static Coverage await(Map<Protocol, Map<String, Future<Reached>>> pending) {
    var reached = new EnumMap<Protocol, Map<String, Reached>>(Protocol.class);
    pending.forEach((protocol, models) -> {
      var each = new LinkedHashMap<String, Reached>();
      models.forEach((model, found) -> each.put(model, Futures.await(found)));
      reached.put(protocol, each);
    });
    return new Coverage(reached);
  }

  /// Returns the name of the smallest model, by number of states, that reaches `cell`. A cell is
  /// the arrival of one type of message in one phase of its receiver.
  public Optional<String> smallest(Protocol protocol, CoverageCell cell) {
    return smallest(protocol, model -> model.cells().contains(cell));
  }

  /// Returns the name of the smallest model, by number of states, that takes this phase transition.
  public Optional<String> smallest(Protocol protocol, Edge edge) {
    return smallest(protocol, model -> model.edges().contains(edge));
  }

  private Optional<String> smallest(Protocol protocol, Predicate<Reached> reaches) {
    return models(protocol).entrySet().stream()
        .filter(entry -> reaches.test(entry.getValue()))
        .min(
            Comparator.comparingInt((Map.Entry<String, Reached> entry) -> entry.getValue().states())
                .thenComparing(Map.Entry::getKey))
        .map(Map.Entry::getKey);
  }

  /// Returns the pairs of phase and received message that occur in at least one model.
  public SortedSet<CoverageCell> cells(Protocol protocol) {
    return union(protocol, Reached::cells);
  }

  /// Returns the phase transitions that at least one model takes.
  public SortedSet<Edge> edges(Protocol protocol) {
    return union(protocol, Reached::edges);
  }

  private <T> SortedSet<T> union(Protocol protocol, Function<Reached, SortedSet<T>> part) {
    return models(protocol).values().stream()
        .flatMap(model -> part.apply(model).stream())
        .collect(toCollection(TreeSet::new));
  }

  private Map<String, Reached> models(Protocol protocol) {
    return reached.getOrDefault(protocol, Map.of());
  }
}
