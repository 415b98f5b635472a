package tern.tla.child.patch;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import tla2sany.semantic.SymbolNode;
import tlc2.TLCGlobals;
import tlc2.util.Context;
import tlc2.util.IdThread;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.Value;
import util.Assert;

/// The [repairs][TlcPatches] of the data that TLC's threads share.
public final class WorkerRepairs {
  private WorkerRepairs() {}

  /// Issue 1445: a parameter of an action that several workers share is sorted first. TLC would
  /// sort it in place, while another worker reads it.
  public static Context bind(Context bound, SymbolNode name, Object value) {
    if (isShared() && value instanceof Value it) {
      try {
        it.deepNormalize();
      } catch (RuntimeException _) {
        // Its elements cannot be compared, so no worker can sort it either.
      }
    }
    return bound.cons(name, value);
  }

  /// Whether this thread prepares the actions of several workers.
  private static boolean isShared() {
    return TLCGlobals.getNumWorkers() > 1 && !(Thread.currentThread() instanceof IdThread);
  }

  /// Issue 597: two threads must not read the file of the behaviour graph at once.
  public static <T> Future<T> runNow(ExecutorService threads, Callable<T> work) {
    var task = new FutureTask<>(work);
    task.run();
    return task;
  }

  /// Issue 1500: the queue of states on disk has 16 bits for the number of a model value.
  public static Value storable(Value modelValue) {
    if (((ModelValue) modelValue).index > Short.MAX_VALUE) {
      Assert.fail("TLC cannot handle more than 32,768 model values");
    }
    return modelValue;
  }
}
