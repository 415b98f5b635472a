package tern.spark;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.spark.HashPartitioner;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.util.SerializableConfiguration;
import org.jspecify.annotations.Nullable;
import scala.Tuple2;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;
import scala.reflect.ClassTag;
import tern.binding.Binding;
import tern.engine.explore.DistributedSystem.Value;
import tern.engine.explore.Limits;
import tern.engine.explore.SharedCounts;
import tern.engine.explore.StateGraph;
import tern.engine.explore.Stop;
import tern.engine.store.Footprint;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.support.StatusLine;

/// The driver of an exact breadth-first search. Each level is one Spark job with one shuffle; see
/// [LevelTasks]. A job reads only stored levels, so it has no lineage, and Spark can repeat any of
/// its tasks on any executor.
final class DistributedSearch<S, E> {
  private final SparkConnection session;
  private final String name;
  private final StoredSearch<S, E> stored;
  private final ShippedBinding shipped;
  private final Broadcast<SerializableConfiguration> hadoop;

  /// Starts a search in a work directory, or reads the levels that it has. The caller closes the
  /// directory.
  DistributedSearch(
      SparkConnection session,
      Binding<S, ?, E> binding,
      WorkDirectory directory,
      Consumer<String> notes) {
    var configuration = session.context().hadoopConfiguration();
    this.session = session;
    this.name = binding.name();
    this.stored = new StoredSearch<>(binding, directory);
    var initial = stored.system.initialValues(); // refuses a class before anything is written
    stored.directory.open(Identity.of(binding), notes);
    stored.readUpTo(Integer.MAX_VALUE);
    if (stored.levels().isEmpty()) {
      var parts = Collections.nCopies(session.cores(), Level.Part.EMPTY);
      if (!Master.knowsCores(session.context().getConf())) {
        notes.accept(
            Warning.note(
                    "this search keeps %s partitions, however many executors join later; to choose their number, set spark.default.parallelism and name a new --work-dir"
                        .formatted(parts.size()))
                .line());
      }
      stored.finish(parts, initial, SharedCounts.NONE);
    }
    this.shipped = session.ship(binding);
    this.hadoop = session.context().broadcast(new SerializableConfiguration(configuration));
  }

  /// Adds levels until one is empty or a limit is passed, and returns the result.
  StateGraph<S, E> run(Limits limits, StatusLine progress) {
    long begin = System.nanoTime();
    long resumed = last().counts().states();
    Stop stop = null;
    while (!isComplete() && stop == null) {
      session.run(this::addLevel);
      long states = last().counts().states();
      progress.show(() ->
          Text.format(
              "%s: %,d states, %,d of them at depth %d",
              name, states, last().sum(Level.Part::states), stored.levels().size() - 1));
      if (states > limits.states() && limits.states() != Limits.NONE.states()) {
        stop = Stop.STATES;
      } else if (System.nanoTime() - begin > limits.time().toNanos()) {
        stop = Stop.TIME;
      }
    }
    return stored.system.excerpt(overall(resumed, isComplete() ? null : stop), stored::path);
  }

  private Level last() {
    return stored.levels().getLast();
  }

  private boolean isComplete() {
    return stored.levels().size() > 1 && last().sum(Level.Part::states) == 0;
  }

  private Level addLevel() throws ExecutionException, InterruptedException {
    var results = runLevel(executors().stream().limit(stored.partitions()).toList());
    var counts = last().counts();
    var values = new ArrayList<Value>();
    for (var result : results) {
      counts = counts.plus(result.counts());
      values.addAll(result.values());
    }
    stored.finish(results.stream().map(LevelTasks.Result::part).toList(), values, counts);
    return last();
  }

  /// Runs the next level's job on the given executors, or on any if none is given.
  ///
  /// Spark lets a task wait even for an executor that is lost, and cannot change a task's
  /// preference. So a loss cancels the job, and a second job runs on any executors. Spark itself
  /// handles the losses during that one, and limits the attempts of each task.
  private List<LevelTasks.Result> runLevel(List<String> executors)
      throws ExecutionException, InterruptedException {
    var tasks =
        new LevelTasks(
            shipped, stored.directory.address(), hadoop, stored.levels().size(), last().id());
    var partitions = partitions(executors);
    var successors =
        partitions
            .flatMapToPair(tasks::expand)
            .partitionBy(new HashPartitioner(stored.partitions()));
    var job =
        partitions
            .zipPartitions(
                successors,
                (own, received) -> List.of(tasks.absorb(own.next(), received)).iterator())
            .collectAsync();
    while (true) {
      try {
        var results = job.get(1, SECONDS);
        successors.rdd().cleanShuffleDependencies(false);
        return results;
      } catch (TimeoutException _) {
        if (!executors().containsAll(executors)) {
          job.cancel(/* mayInterruptIfRunning= */ true);
          return runLevel(List.of());
        }
      }
    }
  }

  /// Returns the live executors, in the form of Spark's preferred locations.
  private List<String> executors() {
    var managers = session.context().env().blockManager().master().getMemoryStatus().keySet();
    return CollectionConverters.asJava(managers).stream()
        .filter(it -> !it.isDriver())
        .map(it -> "executor_" + it.host() + "_" + it.executorId())
        .sorted()
        .toList();
  }

  /// Returns the numbers of the partitions. Each prefers one executor for as long as the executors
  /// stay the same, so that it finds its visited set in memory.
  private JavaRDD<Integer> partitions(List<String> executors) {
    var spark = session.context().sc();
    var placed =
        IntStream.range(0, stored.partitions())
            .mapToObj(partition ->
                new Tuple2<>(
                    partition,
                    seq(
                        executors.isEmpty()
                            ? List.<String>of()
                            : List.of(executors.get(partition % executors.size())))))
            .toList();
    return spark.makeRDD(seq(placed), ClassTag.<Integer>apply(Integer.class)).toJavaRDD();
  }

  private static <T> Seq<T> seq(List<T> list) {
    return CollectionConverters.asScala(list).toSeq();
  }

  private StateGraph.Overall overall(long resumed, @Nullable Stop stop) {
    var levels = stored.levels();
    long states = last().counts().states();
    long files = levels.stream().mapToLong(it -> it.sum(Level.Part::fileBytes)).sum();
    var footprints =
        List.of(
            new Footprint("visited set", states, last().sum(Level.Part::keyBytes)),
            new Footprint("index", states, last().sum(Level.Part::indexBytes)),
            new Footprint("paths", states, 0), // they are in the stored levels
            new Footprint("stored levels", states, files));
    int depth = levels.size() - (isComplete() ? 2 : 1);
    return new StateGraph.Overall(
        last().counts(), depth, last().sum(Level.Part::states), resumed, stop, footprints);
  }
}
