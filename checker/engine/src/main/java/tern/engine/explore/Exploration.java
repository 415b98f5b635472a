package tern.engine.explore;

import java.util.Collections;
import java.util.Comparator;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.engine.moves.PropertyEvaluator;
import tern.engine.moves.TransitionCache;
import tern.engine.store.TooLargeException;
import tern.engine.system.ExplorationException;
import tern.engine.usercode.HangException;
import tern.engine.usercode.Watchdog;

/// One run of an [Explorer]. Worker threads expand chunks of states in parallel. The results are
/// merged in chunk order, by whichever worker is free, so that state numbers, parents and counts do
/// not depend on thread timing.
final class Exploration<S, N, M, E> {
  private static final int MAX_CHUNK_STATES = 512;

  /// The number of chunks for each thread that may be claimed but not yet merged.
  private static final int CHUNKS_AHEAD = 8;

  private final TransitionCache<S, N, M, E> cache;
  private final PropertyEvaluator<S, N> evaluator;
  private final StateGraph<S, E> graph;
  private final ExploreProgress progress;
  private final int threads;
  private final SearchTask.Until until;
  private final LimitMonitor limitMonitor;
  private final Watchdog watchdog;
  private final EarlyStop earlyStop;
  private final ViolationWatch violations;
  private final @Nullable Checkpoints<N, M, E> checkpoints;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  // Guarded by `lock`. The chunks from `nextToMerge` up to `nextSequence` are claimed but not
  // merged. There are at most `expandedChunks.length`, and each waits in `expandedChunks` once it
  // is expanded.
  private final @Nullable Chunk[] expandedChunks;
  private int nextSequence;
  private int nextToMerge;
  private int nextState; // the first state that no chunk has claimed; at most `mergedSize`
  private int mergedSize; // the graph's size after the latest merge
  private boolean isMerging; // one worker merges, without the lock; only it may change the graph
  private boolean isOver;
  private @Nullable Throwable firstError;

  Exploration(
      TransitionCache<S, N, M, E> cache,
      PropertyEvaluator<S, N> evaluator,
      StateGraph<S, E> graph,
      SearchTask<S, N, M, E> task,
      EarlyStop earlyStop,
      int threads) {
    this.cache = cache;
    this.evaluator = evaluator;
    this.graph = graph;
    this.limitMonitor = new LimitMonitor(task.limits(), cache.tree);
    this.watchdog = new Watchdog(task.limits().time());
    this.earlyStop = earlyStop;
    this.violations = new ViolationWatch(graph.questions());
    this.progress = task.progress();
    this.threads = threads;
    this.until = task.until();
    this.checkpoints = task.checkpoints();
    this.expandedChunks = new Chunk[CHUNKS_AHEAD * threads];
    this.nextState = graph.expanded();
    this.mergedSize = graph.size();
  }

  void run() {
    // A graph that has paused, or was restored from a checkpoint, may already have violations.
    violations.scan(graph.totals().resultCounts, graph.failures(), graph.caught());
    reportViolations();
    var early = reasonToStop();
    if (early != null) {
      graph.stop(early);
      return;
    }
    try {
      watchdog.runAll(Collections.nCopies(threads, this::work));
    } catch (HangException e) {
      abort(e);
      stopAtHang(e);
      return;
    } catch (IllegalStateException interrupted) { // the watchdog reports an interrupt in this way
      abort(interrupted);
    }
    if (firstError != null) {
      rethrow(firstError);
    }
    cache.requireUnchanged();
  }

  private void rethrow(Throwable ofWorker) {
    switch (ofWorker) {
      case ExplorationException e -> {
        progress.failedIn(e.state(), graph);
        throw e.after(graph.eventsTo(e.state()));
      }
      case TooLargeException e -> throw e;
      case Error e -> throw e;
      default -> throw new IllegalStateException(ofWorker);
    }
  }

  /// Ends a search in which a call hangs, and throws unless the graph has a violation to show.
  private void stopAtHang(HangException first) {
    var hang =
        Stream.concat(Stream.of(first), Stream.of(first.getSuppressed()))
            .map(HangException.class::cast)
            .min(Comparator.comparingInt(it -> chunkOf(it).sequence))
            .orElseThrow();
    var chunk = chunkOf(hang);
    // Naming the steps runs the user's code, which may need a lock that the hanging call holds.
    graph.setHang(hang.after("unknown")); // stands if the attempt hangs before it has the steps
    boolean ended =
        Watchdog.attempt(() -> {
          int hangingState = chunk.from + chunk.expanded();
          graph.setHang(hang.after(graph.eventsTo(hangingState)));
          // The states before it may have a violation, if all earlier chunks have been merged.
          if (chunk.sequence == nextToMerge) {
            var _ = merge(expandPrefix(chunk, chunk.expanded()));
          }
        });
    if (!ended || !violations.anyBelow(graph.expanded())) {
      throw graph.hang().orElseThrow();
    }
    graph.stop(Stop.TIME);
  }

  /// Returns the chunk in which a call hangs, which a [Worker] reports to the watchdog.
  private static Chunk chunkOf(HangException hang) {
    return (Chunk) hang.position;
  }

  /// Runs one worker thread.
  private void work() {
    try {
      Watchdog.inOwnCode();
      var worker = new Worker<>(cache, evaluator);
      for (var chunk = claim(); chunk != null; chunk = claim()) {
        expand(worker, chunk);
        deliver(chunk);
      }
    } catch (InterruptedException | RuntimeException | Error e) {
      abort(e);
    }
  }

  private void expand(Worker<S, N, M, E> worker, Chunk chunk) {
    Runnable expansion = () -> worker.expand(chunk, graph.sleepSets(), until, Watchdog::isOverdue);
    if (cache.numbered != null) {
      Watchdog.interruptIfOverdue(expansion);
    } else {
      expansion.run();
    }
  }

  /// Claims the next chunk of unexpanded states, waiting if necessary. Returns null when the run is
  /// over.
  private @Nullable Chunk claim() throws InterruptedException {
    lock.lock();
    try {
      while (!isOver) {
        int available = mergedSize - nextState;
        if (available > 0 && nextSequence - nextToMerge < expandedChunks.length) {
          // Chunks are small while few states are available, so that every thread gets some.
          int count = Math.clamp(available / (2 * threads), 1, MAX_CHUNK_STATES);
          var chunk = new Chunk(nextSequence++, nextState, count);
          nextState += count;
          if (graph.recordedSteps != null) {
            chunk.recordSteps();
          }
          return chunk;
        }
        if (available == 0 && nextSequence == nextToMerge) {
          isOver = true;
          changed.signalAll();
        } else {
          changed.await();
        }
      }
      return null;
    } finally {
      lock.unlock();
    }
  }

  /// Queues a finished chunk, then merges all chunks that are next in order, unless another thread
  /// is already merging.
  private void deliver(Chunk chunk) {
    lock.lock();
    try {
      expandedChunks[chunk.sequence % expandedChunks.length] = chunk;
      for (var next = nextInOrder(); next != null && !isMerging && !isOver; next = nextInOrder()) {
        isMerging = true;
        lock.unlock();
        boolean mustStop;
        try {
          mustStop = merge(next);
        } finally {
          lock.lock();
          isMerging = false;
        }
        expandedChunks[nextToMerge % expandedChunks.length] = null;
        nextToMerge++;
        mergedSize = graph.size();
        isOver |= mustStop;
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  /// Returns the chunk that must be merged next, or null if it is still being expanded.
  private @Nullable Chunk nextInOrder() {
    return expandedChunks[nextToMerge % expandedChunks.length];
  }

  /// Adds the results of an expanded chunk to the state graph. Returns true if the exploration must
  /// stop, because it has reached a limit or found the state that it searches for.
  private boolean merge(Chunk chunk) {
    violations.scan(chunk.resultCounts, chunk.failures, chunk.caught.values());
    for (int index = 0; index < chunk.expanded(); index++) {
      graph.addSteps(chunk, index);
      var reason = reasonToStop();
      if (reason != null) {
        int merged = index + 1;
        addCounts(merged == chunk.expanded() ? chunk : expandPrefix(chunk, merged));
        graph.stop(reason);
        return true;
      }
    }
    addCounts(chunk);
    progress.at(graph.size(), graph.size() - graph.expanded(), graph.transitions(), graph.depth());
    limitMonitor.check().ifPresent(graph::stop);
    if (checkpoints != null) {
      checkpoints.afterChunk();
    }
    return chunk.goalState != Chunk.NONE || graph.stopped().isPresent();
  }

  private void addCounts(Chunk chunk) {
    graph.addCounts(chunk);
    reportViolations();
  }

  private void reportViolations() {
    violations.report(graph.expanded(), this::reportViolation);
  }

  /// Reports a violation. If equal but distinguishable values have been merged, the protocol may be
  /// unable to take its path. The search that keeps them apart then reports it.
  private void reportViolation(String violation) {
    try {
      if (cache.round != null || graph.hasOnlyRealViolations()) {
        progress.found(violation, graph);
      }
    } catch (RuntimeException e) {
      if (!cache.hasMerged()) {
        throw e;
      }
    }
  }

  /// Returns the reason to stop after the states expanded so far, or null. Unlike the limits on
  /// time and memory, these reasons give the same graph in every run.
  private @Nullable Stop reasonToStop() {
    int expanded = graph.expanded();
    boolean endsAtViolation = expanded >= earlyStop.afterViolation();
    if (endsAtViolation && (violations.anyBelow(expanded) || progress.knowsViolation())) {
      return Stop.VIOLATION;
    }
    if (earlyStop.whenAllViolated() && violations.allBelow(expanded)) {
      return Stop.VIOLATION;
    }
    if (limitMonitor.isTooMany(graph.size())) {
      return Stop.STATES;
    }
    return graph.completeDepth() >= earlyStop.depth() ? Stop.DEPTH : null;
  }

  /// Expands the beginning of a chunk again, and returns it as a shorter chunk. This gives exact
  /// counts when the search stops in the middle of a chunk.
  ///
  /// @param states the number of states to expand
  private Chunk expandPrefix(Chunk chunk, int states) {
    var shorter = new Chunk(chunk.sequence, chunk.from, states);
    new Worker<>(cache, evaluator)
        .expand(shorter, graph.sleepSets(), until, /* isOverdue= */ () -> false);
    return shorter;
  }

  /// Makes all workers stop, and keeps the first reason for [#run] to throw.
  private void abort(Throwable why) {
    lock.lock();
    try {
      firstError = firstError == null ? why : firstError;
      isOver = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }
}
