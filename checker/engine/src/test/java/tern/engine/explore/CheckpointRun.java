package tern.engine.explore;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import tern.engine.store.CheckpointFile;

/// A process for tests to kill. It explores a system of counters and writes checkpoints
/// continuously.
final class CheckpointRun {
  static final Counters SYSTEM = Counters.of(4, 24);
  static final int STATES = 25 * 25 * 25 * 25;
  static final int TRANSITIONS = 4 * 24 * 25 * 25 * 25;

  private CheckpointRun() {}

  /// Explores, then prints the numbers of resumed states, of all states and of transitions. The
  /// arguments are the checkpoint, and its size at which the search waits to be killed.
  public static void main(String[] args) {
    var path = Path.of(args[0]);
    long bytes = Long.parseLong(args[1]);
    ExploreProgress waitToBeKilled =
        (states, waiting, transitions, depth) -> {
          while (path.toFile().length() >= bytes) {
            LockSupport.park();
          }
        };
    var graph = explore(path, Duration.ZERO, waitToBeKilled);
    waitToBeKilled.at(0, 0, 0, 0); // a slow disk may reach the size only with the last checkpoint
    System.out.println(graph.resumed() + " " + graph.size() + " " + graph.transitions());
  }

  static StateGraph<List<Integer>, Integer> explore(Path path, Duration interval) {
    return explore(path, interval, ExploreProgress.NONE);
  }

  private static StateGraph<List<Integer>, Integer> explore(
      Path path, Duration interval, ExploreProgress progress) {
    var file =
        Files.exists(path)
            ? CheckpointFile.open(path)
            : CheckpointFile.create(path, new TreeMap<>());
    var checkpoints = new Checkpoints<>(file, TextEncoding.COUNTERS, interval, System.err::println);
    return new Explorer(2).explore(SYSTEM, List.of(), Limits.NONE, progress, checkpoints);
  }
}
