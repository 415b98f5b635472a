package tern.tla.tlc;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;
import tern.engine.Internal;
import tern.engine.usercode.Watchdog;
import tern.tla.wire.Fault;
import tern.tla.wire.GraphRequest;
import tern.tla.wire.ReplyKind;
import tern.tla.wire.RequestKind;

/// One model-checking run of TLC, in a child JVM.
public final class TlcRun implements AutoCloseable {
  private static final Progress NO_PROGRESS =
      new Progress(
          /* distinct= */ 0, /* generated= */ 0, /* queue= */ 0, /* depth= */ 0, /* seconds= */ 0);

  private final ChildProcess child;
  private final Consumer<ChildProcess> release;
  private final Consumer<Progress> listener;
  private final @Nullable GraphListener graph;
  private final CompletableFuture<TlcResult> result = new CompletableFuture<>();
  private final SpecRemarks remarks;
  private volatile boolean cancelled;

  /// Whether the child has been passed to `release`, so that this run must no longer close it.
  private boolean released;

  private Progress lastProgress = NO_PROGRESS;

  private TlcRun(
      ChildProcess child,
      Consumer<ChildProcess> release,
      Consumer<Progress> listener,
      @Nullable GraphListener graph) {
    this.child = child;
    this.release = release;
    this.listener = listener;
    this.graph = graph;
    this.remarks = new SpecRemarks();
  }

  /// Starts TLC and returns without waiting.
  ///
  /// @param listener receives a progress report several times a second
  public static TlcRun start(
      TlcJar jar, TlcSpec spec, TlcOptions options, Consumer<Progress> listener) {
    ChildProcess child =
        ChildProcess.start(jar, spec, JvmOptions.ofLongRun(options.workers(), options.megabytes()));
    return startIn(child, ChildProcess::close, spec, options, listener, /* graph= */ null);
  }

  /// Starts TLC with one worker, and streams the state graph to `graph`.
  public static TlcRun start(TlcJar jar, TlcSpec spec, GraphListener graph) {
    return start(jar, spec, graph, /* deadlocks= */ false);
  }

  /// Starts TLC with one worker, and streams the state graph to `graph`.
  ///
  /// @param deadlocks whether a state without successors is an error
  public static TlcRun start(TlcJar jar, TlcSpec spec, GraphListener graph, boolean deadlocks) {
    var options = new TlcOptions(/* workers= */ 1, deadlocks, JvmOptions.DEFAULT_HEAP);
    ChildProcess child =
        ChildProcess.start(jar, spec, JvmOptions.ofLongRun(options.workers(), options.megabytes()));
    return startIn(child, ChildProcess::close, spec, options, _ -> {}, graph);
  }

  /// Starts TLC in a child JVM whose working directory already holds the spec's configuration. When
  /// the run ends, the child is passed to `release` if the verdict is [Verdict.Holds], and is
  /// closed otherwise.
  static TlcRun startIn(
      ChildProcess child,
      Consumer<ChildProcess> release,
      TlcSpec spec,
      TlcOptions options,
      Consumer<Progress> listener,
      @Nullable GraphListener graph) {
    if (graph != null && options.workers() != 1) {
      throw new IllegalArgumentException("a graph listener requires exactly one worker");
    }
    TlcRun run = new TlcRun(child, release, listener, graph);
    Thread.ofPlatform().daemon().name("tlc-run").start(() -> run.runToEnd(spec, options));
    return run;
  }

  /// Runs TLC to completion and returns its result.
  public static TlcResult run(TlcJar jar, TlcSpec spec, TlcOptions options) {
    try (TlcRun run = start(jar, spec, options, _ -> {})) {
      return run.await();
    }
  }

  /// Waits for the run to end and returns its result.
  public TlcResult await() {
    return Waiting.resultOf(result);
  }

  /// Returns the remarks on the spec that the run has raised so far.
  @Internal
  public SpecRemarks remarks() {
    return remarks;
  }

  /// Stops TLC. The verdict is [Verdict.Cancelled] unless the run already has one.
  public synchronized void cancel() {
    if (!released) {
      cancelled = true;
      child.close();
    }
  }

  @Override
  public void close() {
    cancel();
  }

  private void runToEnd(TlcSpec spec, TlcOptions options) {
    try {
      TlcResult found =
          graph == null
              ? exchangeFrames(spec, options)
              : new Watchdog(graph.timeLimit()).call(() -> exchangeFrames(spec, options));
      if (found.verdict() instanceof Verdict.Holds) {
        releaseChild();
      }
      result.complete(found);
    } catch (RuntimeException | Error failure) {
      result.completeExceptionally(failure);
    } finally {
      cancel();
    }
  }

  private synchronized void releaseChild() {
    if (!cancelled) {
      released = true;
      release.accept(child);
    }
  }

  private ByteWriter job(TlcSpec spec, TlcOptions options) {
    ByteWriter job = new ByteWriter();
    job.writeByte(RequestKind.CHECK);
    spec.location().write(job);
    job.writeCount(options.workers());
    job.writeBoolean(options.deadlocks());
    job.writeBoolean(graph != null);
    if (graph != null) {
      new GraphRequest(graph.predicates(), graph.skipsUndefined(), graph.nestsActions()).write(job);
    }
    return job;
  }

  /// Waits for TLC's next frame. The watchdog times only the calls of the graph listener, which run
  /// user code, so it is paused meanwhile.
  private @Nullable ByteReader receive() throws IOException {
    Watchdog.inOwnCode();
    ByteReader frame = child.frames().receive();
    Watchdog.atStart(); // resumes the watchdog, with no position to report
    return frame;
  }

  private TlcResult exchangeFrames(TlcSpec spec, TlcOptions options) {
    GraphReader reader = graph == null ? null : new GraphReader(graph);
    try {
      child.frames().send(job(spec, options));
      for (ByteReader next = receive(); next != null; next = receive()) {
        int kind = next.readByte();
        if (kind == ReplyKind.RESULT) {
          return CheckReplies.readResult(next);
        }
        if (kind == ReplyKind.FAILED) {
          return partialResult(new Verdict.Failed(Fault.read(next), Behaviour.NONE));
        }
        if (kind == ReplyKind.PROGRESS) {
          lastProgress = CheckReplies.readProgress(next);
          listener.accept(lastProgress);
        } else if (kind == ReplyKind.REMARKS) {
          remarks.read(next);
        } else if (reader != null && !reader.read(kind, next)) {
          return partialResult(new Verdict.Cancelled());
        }
      }
    } catch (IOException ignored) {
      // The child exited in the middle of a frame.
    }
    return partialResult(
        cancelled
            ? new Verdict.Cancelled()
            : new Verdict.Failed(child.exitFault(), Behaviour.NONE));
  }

  private TlcResult partialResult(Verdict verdict) {
    return new TlcResult(
        verdict,
        lastProgress.distinct(),
        lastProgress.generated(),
        /* initial= */ 0, // TLC reports this number only with its result
        lastProgress.depth(),
        lastProgress.seconds());
  }
}
