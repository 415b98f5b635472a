package tern.checker.tlc;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// JVMs with TLC that are used again: one that has read a spec and compiled what it runs is several
/// times faster than a new one.
///
/// TLC can read the same spec again, with another configuration, but no other spec: each JVM stays
/// with the root module that it began with. One in which anything went wrong is not used again.
public final class TlcPool implements AutoCloseable {
  private final TlcJar jar;
  private final boolean shortRun;
  private final List<Idle> idle = new ArrayList<>();
  private boolean closed;

  /// A child without work, the root module that it has read, and the options of its JVM.
  private record Idle(Path module, JvmOptions jvm, ChildProcess child) {}

  public TlcPool(TlcJar jar) {
    this(jar, Long.MAX_VALUE);
  }

  /// A pool whose JVMs are tuned to the length of their work.
  ///
  /// @param states about how many states each JVM will search in all its runs
  public TlcPool(TlcJar jar, long states) {
    this.jar = jar;
    this.shortRun = JvmOptions.isShortRun(states);
  }

  /// As [TlcRun#start]; the heap is Java's choice.
  public TlcRun start(TlcSpec spec, int workers, Consumer<Progress> listener) {
    return start(spec, TlcOptions.workers(workers), listener, null);
  }

  /// The same with one worker; `graph` is told what TLC comes by.
  public TlcRun start(TlcSpec spec, GraphListener graph) {
    return start(spec, TlcOptions.workers(1), _ -> {}, graph);
  }

  /// Starts TLC with one worker, and a heap that is limited to what a model of this size needs.
  ///
  /// @param graph receives the graph; null if nobody needs it
  public TlcRun startSized(TlcSpec spec, long states, @Nullable GraphListener graph) {
    return start(spec, new TlcOptions(1, false, JvmOptions.heapFor(states)), _ -> {}, graph);
  }

  private TlcRun start(
      TlcSpec spec,
      TlcOptions options,
      Consumer<Progress> listener,
      @Nullable GraphListener graph) {
    var jvm = new JvmOptions(options.workers(), options.megabytes(), shortRun);
    return TlcRun.start(take(spec, jvm), release(spec, jvm), spec, options, listener, graph);
  }

  private ChildProcess take(TlcSpec spec, JvmOptions jvm) {
    synchronized (this) {
      for (Idle known : idle) {
        if (known.module().equals(spec.module()) && known.jvm().equals(jvm)) {
          idle.remove(known);
          known.child().configure(spec.config());
          return known.child();
        }
      }
    }
    return ChildProcess.start(jar, spec.config(), jvm);
  }

  /// Only the TLC that Tern comes with is known to stand being used again.
  private Consumer<ChildProcess> release(TlcSpec spec, JvmOptions jvm) {
    return jar.equals(TlcJar.bundled())
        ? child -> giveBack(new Idle(spec.module(), jvm, child))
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
