package tern.spark;

import java.io.Serializable;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.spark.TaskContext;
import org.apache.spark.TaskKilledException;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.util.SerializableConfiguration;
import org.jspecify.annotations.Nullable;
import scala.Tuple2;
import tern.engine.explore.DistributedSystem.Value;
import tern.engine.explore.DistributedWorker;
import tern.engine.explore.SharedCounts;
import tern.support.UserError;

/// The two kinds of task that compute one level of a search on the executors. The first sends the
/// successors of the previous level to the partitions that own them. The second keeps, checks and
/// stores the states that are new.
///
/// @param directory the address of the [WorkDirectory]
/// @param previous the id of the level before `depth`
record LevelTasks(
    ShippedBinding binding,
    String directory,
    Broadcast<SerializableConfiguration> hadoop,
    int depth,
    UUID previous)
    implements Serializable {
  private static final int BLOCK_BYTES = 1 << 16;

  private static @Nullable Cache cache;

  /// The data that an executor keeps between tasks. All of it can be rebuilt from the stored
  /// levels.
  ///
  /// @param sets the visited sets that no task is using, by partition
  private record Cache(UUID run, StoredSearch<?, ?> search, Map<Integer, Visited> sets) {}

  /// The states of a partition in the levels up to `depth`.
  private record Visited(VisitedSet set, int depth) {}

  /// The result of [#absorb]: the stored states, the new values in them, and the counts.
  record Result(Level.Part part, List<Value> values, SharedCounts counts) implements Serializable {}

  /// Returns this executor's cache, with all levels before `depth` loaded.
  private Cache prepare() {
    Cache cached;
    synchronized (LevelTasks.class) {
      if (cache == null || !cache.run.equals(binding.id())) {
        var stored = new WorkDirectory(directory, hadoop.value().value());
        var search = new StoredSearch<>(binding.get(), stored);
        cache = new Cache(binding.id(), search, new ConcurrentHashMap<>());
      }
      cached = cache;
    }
    cached.search.readUpTo(depth);
    if (cached.search.levels().size() < depth) {
      throw new UserError(
          "an executor does not see the files in %s; name a --work-dir that all machines share"
              .formatted(directory));
    }
    if (!cached.search.levels().get(depth - 1).id().equals(previous)) {
      throw cached.search.directory.inUseError();
    }
    cached.sets.values().removeIf(it -> it.depth < depth - 1); // their partitions have moved
    return cached;
  }

  /// Returns the successors of one partition of the previous level, in blocks for their owners.
  Iterator<Tuple2<Integer, byte[]>> expand(int partition) {
    return binding.apply(_ -> new Expansion(prepare().search, partition));
  }

  /// Expands one stored block at a time, so that a level need not fit into memory.
  private final class Expansion implements Iterator<Tuple2<Integer, byte[]>> {
    private final DistributedWorker<?, ?, ?, ?> worker;
    private final Iterator<byte[]> input;
    private final int[] state;
    private final Block successor = new Block();
    private final List<Block> pending;
    private final Queue<Tuple2<Integer, byte[]>> ready = new ArrayDeque<>();

    Expansion(StoredSearch<?, ?> search, int partition) {
      worker = search.system.worker();
      input = search.blocks(depth - 1, partition);
      state = new int[search.system.places()];
      pending = Stream.generate(Block::new).limit(search.partitions()).toList();
      if (depth == 1 && partition == 0) {
        search.system.initialStates().forEach(initial -> send(initial, /* predecessor= */ 0));
      }
    }

    private void send(int[] next, int predecessor) {
      successor.set(next, predecessor);
      int owner = Block.partition(Block.fingerprint(successor.bytes(), 0), pending.size());
      pending.get(owner).add(successor.bytes(), 0);
      if (pending.get(owner).size() >= BLOCK_BYTES) {
        ready.add(new Tuple2<>(owner, pending.get(owner).take()));
      }
    }

    /// Expands states until a block is ready to be sent, and returns whether one is. At the end of
    /// the input, the blocks that are not full are sent too.
    private boolean fill() {
      while (ready.isEmpty() && input.hasNext()) {
        byte[] block = input.next();
        for (int at = 0; at < block.length; at = Block.next(block, at)) {
          int fingerprint = Block.fingerprint(block, at);
          worker.expand(Block.read(block, at, state), next -> send(next, fingerprint));
        }
      }
      for (int owner = 0; ready.isEmpty() && owner < pending.size(); owner++) {
        if (pending.get(owner).size() > 0) {
          ready.add(new Tuple2<>(owner, pending.get(owner).take()));
        }
      }
      return !ready.isEmpty();
    }

    @Override
    public boolean hasNext() {
      if (TaskContext.get().isInterrupted()) { // Spark does not stop a cancelled task by itself
        throw new TaskKilledException();
      }
      return binding.apply(_ -> fill());
    }

    @Override
    public Tuple2<Integer, byte[]> next() {
      var _ = hasNext();
      return ready.remove();
    }
  }

  /// Adds the received states to a partition, and checks and stores those that are new.
  Result absorb(int partition, Iterator<Tuple2<Integer, byte[]>> received) {
    return binding.apply(_ -> absorb(prepare(), partition, received));
  }

  private Result absorb(Cache cached, int partition, Iterator<Tuple2<Integer, byte[]>> received) {
    // The set leaves the cache, so that a task that fails leaves no half-changed set behind.
    var set =
        Optional.ofNullable(cached.sets.remove(partition))
            .filter(it -> it.depth == depth - 1)
            .map(Visited::set)
            .orElseGet(() -> readVisited(cached.search, partition));
    var worker = cached.search.system.worker();
    var state = new int[cached.search.system.places()];
    var found = new Block();
    var file = partition + "-" + UUID.randomUUID();
    try (var writer = cached.search.directory.stateWriter(depth, file)) {
      while (received.hasNext()) {
        byte[] block = received.next()._2();
        set.addAll(
            block,
            at -> {
              worker.check(Block.read(block, at, state), depth);
              found.add(block, at);
            });
        boolean isLast = !received.hasNext();
        if (found.size() >= BLOCK_BYTES || (isLast && found.size() > 0)) {
          writer.write(found.take());
        }
      }
      var counts = worker.counts();
      var values = worker.newValues();
      var part =
          new Level.Part(file, counts.states(), writer.finish(), set.keyBytes(), set.indexBytes());
      cached.sets.put(partition, new Visited(set, depth));
      return new Result(part, values, counts);
    }
  }

  private VisitedSet readVisited(StoredSearch<?, ?> search, int partition) {
    var set = new VisitedSet();
    for (int earlier = 1; earlier < depth; earlier++) {
      search.blocks(earlier, partition).forEachRemaining(block -> set.addAll(block, _ -> {}));
    }
    return set;
  }
}
