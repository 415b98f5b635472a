package tern.spark;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.apache.hadoop.util.ShutdownHookManager;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.core.config.Configurator;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkException;
import org.apache.spark.api.java.JavaSparkContext;
import org.jspecify.annotations.Nullable;
import tern.binding.Binding;
import tern.support.Cleanup;
import tern.support.UserError;

/// The connection to Spark. A JVM has one, which lasts until it exits.
final class SparkConnection {
  /// The oldest release of Java that runs Tern.
  static final int JAVA = 25;

  /// The system property that leaves Spark's logging on.
  static final String DEBUG = "tern.spark.debug";

  private static final Pattern OLD_JAVA = Pattern.compile("class file versions up to (\\d+)");
  private static final Pattern NO_CLASS =
      Pattern.compile("(?:ClassNotFoundException|NoClassDefFoundError): (\\S+)");
  private static final Pattern NO_MEMORY = Pattern.compile("OutOfMemoryError|with code 52");

  private static @Nullable SparkConnection current;

  private final JavaSparkContext context;

  private SparkConnection(JavaSparkContext context) {
    this.context = context;
  }

  /// Returns the session. The first call starts Spark, and waits for an executor.
  static synchronized SparkConnection of(String master) {
    if (current != null && current.context.master().equals(master)) {
      return current;
    }
    if (!Boolean.getBoolean(DEBUG)) {
      // Without this call, Spark would reset the levels.
      new SparkConf(/* loadDefaults= */ false)
          .initializeLogIfNecessary(/* isInterpreter= */ false, /* silent= */ true);
      Configurator.setAllLevels("", Level.OFF);
    }
    var conf = Master.settings(master);
    long seconds = conf.getTimeAsSeconds(Master.PATIENCE);
    // Spark stops in a shutdown hook of its own, which has a higher priority than this one.
    var stopped = new CompletableFuture<Boolean>();
    ShutdownHookManager.get().addShutdownHook(() -> stopped.complete(true), 0);
    Cleanup.atExit(() -> stopped.completeOnTimeout(false, 20, SECONDS).join());
    try {
      var session = new SparkConnection(new JavaSparkContext(conf));
      session.deleteWorkAtExit();
      session.context.parallelize(List.of(0), 1).foreachAsync(_ -> {}).get(seconds, SECONDS);
      current = session;
      return session;
    } catch (TimeoutException e) {
      throw new UserError(
          "%s gave no executor within %s s; check that a worker has a free core and %s of memory, and can reach this host"
              .formatted(master, seconds, conf.get("spark.executor.memory", "1g")),
          e);
    } catch (Exception e) {
      throw explain("cannot start on " + master, e);
    }
  }

  /// Arranges to delete the copies of the jar and the logs that the workers of `local-cluster`
  /// keep.
  private void deleteWorkAtExit() {
    var home = System.getenv("SPARK_HOME");
    if (home != null && context.master().startsWith("local-") && !Boolean.getBoolean(DEBUG)) {
      Cleanup.atExit(() -> Cleanup.delete(Path.of(home, "work", context.sc().applicationId())));
    }
  }

  JavaSparkContext context() {
    return context;
  }

  /// Returns the number of the executors' cores, unless `spark.default.parallelism` overrides it.
  int cores() {
    return context.defaultParallelism();
  }

  /// Sends a model or a class to the executors, and checks that one of them can load it.
  ShippedBinding ship(Binding<?, ?, ?> binding) {
    var shipped = ShippedBinding.of(binding, context);
    run(() -> context.parallelize(List.of(shipped), 1).map(it -> it.get().name()).collect());
    return shipped;
  }

  /// Runs Spark jobs, and turns the failure of one into a [UserError].
  <T> T run(Callable<T> jobs) {
    try {
      return jobs.call();
    } catch (SparkException | ExecutionException e) {
      throw explain("a Spark job failed", e);
    } catch (Exception e) {
      if (e instanceof RuntimeException own && !context.sc().isStopped()) {
        throw own;
      }
      throw explain("Spark has stopped", e);
    }
  }

  private static UserError explain(String otherwise, Exception failure) {
    var all = new StringBuilder();
    Throwable last = failure;
    for (Throwable e = failure; e != null; e = e.getCause()) {
      if (e instanceof UserError) {
        return new UserError(String.valueOf(e.getMessage()), failure);
      }
      all.append(e).append('\n');
      last = e;
    }
    var java = OLD_JAVA.matcher(all);
    var missing = NO_CLASS.matcher(all);
    String message;
    if (java.find()) {
      message =
          "the executors run Java %s; set JAVA_HOME to a JDK %s or later on the workers"
              .formatted(Integer.parseInt(java.group(1)) - 44, JAVA);
    } else if (missing.find()) {
      message = ShippedBinding.lacks("the class " + missing.group(1).replace('/', '.'));
    } else if (NO_MEMORY.matcher(all).find()) {
      message = "an executor ran out of memory; raise spark.executor.memory";
    } else {
      var reason = last instanceof SparkException ? last.getMessage() : last.toString();
      message = otherwise + ": " + String.valueOf(reason).lines().findFirst().orElse("");
    }
    return new UserError(message, failure);
  }
}
