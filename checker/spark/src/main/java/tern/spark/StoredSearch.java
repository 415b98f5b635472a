package tern.spark;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import tern.binding.Binding;
import tern.checker.engine.NodeSystem;
import tern.engine.explore.DistributedSystem;
import tern.engine.explore.DistributedSystem.Value;
import tern.engine.explore.SharedCounts;
import tern.engine.explore.SharedCounts.Witness;
import tern.engine.run.SearchSpace;
import tern.engine.system.Encoding;

/// One process's view of a search: the finished levels that it has read, and a system that has the
/// ids of their values.
final class StoredSearch<S, E> {
  final DistributedSystem<S, ?, ?, E> system;
  final WorkDirectory directory;
  private final List<Level> levels = new CopyOnWriteArrayList<>();

  StoredSearch(Binding<S, ?, E> binding, WorkDirectory directory) {
    Encoding<?, ?, ?> encoding =
        binding
            .checkpointing()
            .<Encoding<?, ?, ?>>map(it -> it.encoding())
            .orElseGet(() -> new SerialEncoding(binding.system().getClass().getClassLoader()));
    this.system = distributed(binding.check().space(), encoding);
    this.directory = directory;
  }

  @SuppressWarnings("unchecked") // each encoding is for the values of its binding
  private static <S, N, E> DistributedSystem<S, N, ?, E> distributed(
      SearchSpace<S, N, E> space, Encoding<?, ?, ?> encoding) {
    return new DistributedSystem<>(
        (NodeSystem<S, N, Object, E>) space.system(),
        space.questions(),
        (Encoding<N, Object, E>) encoding);
  }

  /// Returns the levels from 0 on.
  List<Level> levels() {
    return levels;
  }

  /// Reads the stored levels below `end` that this process has not read yet.
  synchronized void readUpTo(int end) {
    while (levels.size() < end && directory.hasLevel(levels.size())) {
      var level = directory.readLevel(levels.size());
      if (!levels.isEmpty() && !level.previous().equals(levels.getLast().id())) {
        throw directory.inUseError();
      }
      if (!level.values().stream().allMatch(system::add)) {
        throw DistributedSystem.differs();
      }
      levels.add(level);
    }
  }

  /// Stores the next level. `values` may have duplicates.
  void finish(List<Level.Part> parts, List<Value> values, SharedCounts counts) {
    var id = UUID.randomUUID();
    var previous = levels.isEmpty() ? id : levels.getLast().id();
    var level =
        new Level(id, previous, parts, values.stream().filter(system::add).toList(), counts);
    directory.finishLevel(levels.size(), level);
    levels.add(level);
  }

  int partitions() {
    return levels.getFirst().parts().size();
  }

  /// Returns the blocks of one partition of a level.
  Iterator<byte[]> blocks(int depth, int partition) {
    return directory.readStates(depth, levels.get(depth).parts().get(partition));
  }

  /// A stored state, with the fingerprint of a predecessor.
  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  private record Entry(int[] state, int predecessor) {}

  /// Returns the states of a shortest path to a witness. It reads one partition of each level.
  List<int[]> path(Witness witness) {
    var packed = new Block();
    packed.set(witness.state(), 0);
    int fingerprint = Block.fingerprint(packed.bytes(), 0);
    var entry = find(witness.depth(), fingerprint, it -> Arrays.equals(it, witness.state()));
    var path = new ArrayList<>(List.of(entry.state));
    var worker = system.worker();
    for (int depth = witness.depth() - 1; depth > 0; depth--) {
      Predicate<int[]> leadsOn =
          state -> {
            var matches = new ArrayList<Boolean>();
            worker.expand(state, next -> matches.add(Arrays.equals(next, path.getLast())));
            return matches.contains(true);
          };
      entry = find(depth, entry.predecessor, leadsOn);
      path.add(entry.state);
    }
    return path.reversed();
  }

  /// Returns a state of a level that has a fingerprint and passes a test.
  private Entry find(int depth, int fingerprint, Predicate<int[]> test) {
    var found = new ArrayList<Entry>();
    blocks(depth, Block.partition(fingerprint, partitions()))
        .forEachRemaining(block -> {
          for (int at = 0; at < block.length; at = Block.next(block, at)) {
            if (Block.fingerprint(block, at) == fingerprint) {
              int[] state = Block.read(block, at, new int[system.places()]);
              found.add(new Entry(state, Block.predecessor(block, at)));
            }
          }
        });
    return found.stream()
        .filter(it -> test.test(it.state))
        .findFirst()
        .orElseThrow(DistributedSystem::differs);
  }
}
