package tern.tla.tlc;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tern.engine.Internal;

/// A pool of reusable child JVMs that run TLC. A JVM that has already read a spec and compiled its
/// hot code is several times faster than a new one.
///
/// TLC can read the same spec again with another configuration, but cannot read a different spec,
/// so each JVM serves one root module. A JVM is reused only after a run that ended in
/// [Verdict.Holds].
public final class TlcPool implements AutoCloseable {
  private final TlcJar jar;
  private final boolean shortRun;
  private final List<Idle> idle = new ArrayList<>();
  private int spare = Integer.MAX_VALUE;
  private boolean closed;

  /// An idle child, with the root module that it has read, its library, and the options of its JVM.
  private record Idle(Path module, List<Path> library, JvmOptions jvm, ChildProcess child) {}

  /// Creates a pool whose JVMs are tuned for long runs.
  public TlcPool(TlcJar jar) {
    this(jar, Long.MAX_VALUE);
  }

  /// Creates a pool whose JVMs are tuned to the expected amount of work.
  ///
  /// @param states the approximate number of states that each JVM will search over all its runs
  public TlcPool(TlcJar jar, long states) {
    this.jar = jar;
    this.shortRun = JvmOptions.isShortRun(states);
  }

  /// Makes the pool close all but `spare` of its idle JVMs before it starts another.
  @Internal
  public synchronized TlcPool keeping(int spare) {
    this.spare = spare;
    return this;
  }

  /// Starts TLC like [TlcRun#start], but in a pooled JVM with Java's default heap.
  public TlcRun start(TlcSpec spec, int workers, Consumer<Progress> listener) {
    return startPooled(spec, TlcOptions.workers(workers), listener, null);
  }

  /// Starts TLC with one worker in a pooled JVM, and streams the state graph to `graph`.
  public TlcRun start(TlcSpec spec, GraphListener graph) {
    return startPooled(spec, TlcOptions.workers(1), _ -> {}, graph);
  }

  /// Starts TLC with one worker in a pooled JVM, whose heap is sized for a model with `states`
  /// states.
  ///
  /// @param graph receives the state graph; null if the graph is not needed
  public TlcRun startSized(TlcSpec spec, long states, @Nullable GraphListener graph) {
    var options =
        new TlcOptions(/* workers= */ 1, /* deadlocks= */ false, JvmOptions.heapFor(states));
    return startPooled(spec, options, _ -> {}, graph);
  }

  private TlcRun startPooled(
      TlcSpec spec,
      TlcOptions options,
      Consumer<Progress> listener,
      @Nullable GraphListener graph) {
    var jvm = new JvmOptions(options.workers(), options.megabytes(), shortRun);
    return TlcRun.startIn(take(spec, jvm), release(spec, jvm), spec, options, listener, graph);
  }

  private ChildProcess take(TlcSpec spec, JvmOptions jvm) {
    synchronized (this) {
      for (Idle known : idle) {
        if (known.module().equals(spec.module())
            && known.library().equals(spec.library())
            && known.jvm().equals(jvm)) {
          idle.remove(known);
          known.child().configure(spec.config());
          return known.child();
        }
      }
      while (idle.size() > spare) {
        idle.removeFirst().child().close();
      }
    }
    return ChildProcess.start(jar, spec, jvm);
  }

  /// Returns a callback that puts a child JVM back into the pool after a successful run. If the
  /// pool uses a jar other than the bundled TLC, the callback closes the child instead, because
  /// only the bundled version is known to be safe to reuse.
  private Consumer<ChildProcess> release(TlcSpec spec, JvmOptions jvm) {
    return jar.isBundledVersion()
        ? child -> giveBack(new Idle(spec.module(), spec.library(), jvm, child))
        : ChildProcess::close;
  }

  private synchronized void giveBack(Idle again) {
    if (closed) {
      again.child().close();
    } else {
      idle.add(again);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    idle.forEach(known -> known.child().close());
    idle.clear();
  }
}
