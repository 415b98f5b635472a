package tern.spark;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.spark.SparkConf;
import org.apache.spark.serializer.JavaSerializer;
import tern.support.Cleanup;
import tern.support.UserError;

/// Checks the address of a Spark master, and chooses the settings for it.
final class Master {
  /// The setting for the time to wait for executors.
  static final String PATIENCE = "spark.scheduler.maxRegisteredResourcesWaitingTime";

  /// The options with which `checker/tern` starts its own JVM.
  private static final String TUNING = "-XX:+UseParallelGC -XX:NewRatio=4 -XX:InlineSmallCode=1000";

  private static final String LOOPBACK = "127.0.0.1";
  private static final int CONNECT_MILLIS = 5_000;
  private static final String COUNT = "\\s*([1-9]\\d{0,3})\\s*";
  private static final Pattern LOCAL =
      Pattern.compile("local(\\[(\\*|" + COUNT + ")(,\\s*\\d+)?])?");
  private static final Pattern LOCAL_CLUSTER =
      Pattern.compile("local-cluster\\[" + COUNT + "," + COUNT + ",\\s*(\\d{1,7})\\s*]");
  private static final Pattern STANDALONE = Pattern.compile("spark://([^,/]+:\\d{1,5}(,|$))+");

  private Master() {}

  /// Returns the settings from `spark-submit`, completed with Tern's defaults.
  static SparkConf settings(String master) {
    var conf = new SparkConf();
    var cluster = LOCAL_CLUSTER.matcher(master);
    if (STANDALONE.matcher(master).matches()) {
      if (Stream.of(master.substring("spark://".length()).split(",")).noneMatch(Master::answers)) {
        throw new UserError("no Spark master answers at " + master);
      }
    } else if (LOCAL.matcher(master).matches()) {
      conf.set("spark.executor.killOnFatalError.depth", "0"); // the executor is the driver
    } else if (cluster.matches()) {
      if (System.getenv("SPARK_LOCAL_IP") == null) {
        throw new UserError("local-cluster opens web UIs; set SPARK_LOCAL_IP=" + LOOPBACK);
      }
      int cores = Integer.parseInt(cluster.group(1)) * Integer.parseInt(cluster.group(2));
      conf.setIfMissing("spark.cores.max", String.valueOf(cores))
          .setIfMissing("spark.scheduler.minRegisteredResourcesRatio", "1")
          .setIfMissing("spark.executor.memory", cluster.group(3) + "m")
          .setIfMissing("spark.executorEnv.JAVA_HOME", System.getProperty("java.home"))
          .set("spark.master.rest.enabled", "false");
    } else if (!master.matches("yarn|k8s://.+") || !master.equals(conf.get("spark.master", ""))) {
      throw new UserError(
          "--spark %s: expected spark://HOST:PORT, local[THREADS] or local-cluster[WORKERS,CORES,MIB]; for YARN and Kubernetes, use spark-submit"
              .formatted(master));
    }
    if (master.equals("yarn") && conf.get("spark.submit.deployMode", "").equals("cluster")) {
      throw new UserError(
          "YARN's cluster mode treats Tern's exit as a failure, and runs it again; use --deploy-mode client");
    }
    if (master.matches("local.*|spark://(localhost|127\\.0\\.0\\.1):\\d+")) {
      conf.set("spark.driver.host", LOOPBACK).set("spark.driver.bindAddress", LOOPBACK);
    }
    if (master.startsWith("local")) {
      conf.setIfMissing("spark.local.dir", Cleanup.temporaryDirectory().toString());
      // Other users of the machine can reach the loopback interface.
      conf.setIfMissing("spark.authenticate", "true")
          .setIfMissing("spark.authenticate.secret", UUID.randomUUID().toString());
    }
    if (!conf.contains("spark.executor.defaultJavaOptions")) {
      conf.setIfMissing("spark.executor.extraJavaOptions", TUNING);
    }
    if (!conf.contains("spark.locality.wait")) {
      conf.setIfMissing("spark.locality.wait.process", "1h"); // a moved task rereads its states
    }
    return conf.setMaster(master)
        .set("spark.serializer", JavaSerializer.class.getName()) // Kryo cannot send Tern's values
        .setIfMissing("spark.app.name", "tern")
        .setIfMissing("spark.ui.enabled", "false")
        .setIfMissing(PATIENCE, master.startsWith("spark://") ? "30s" : "5min");
  }

  /// Whether Spark's default parallelism is final from the start. On a cluster, it counts only the
  /// executors that have registered so far.
  static boolean knowsCores(SparkConf conf) {
    return conf.get("spark.master").startsWith("local")
        || conf.contains("spark.default.parallelism");
  }

  /// Whether a server listens at `HOST:PORT`. Spark itself would retry for a minute.
  private static boolean answers(String address) {
    try (var socket = new Socket()) {
      var uri = URI.create("spark://" + address);
      socket.connect(new InetSocketAddress(uri.getHost(), uri.getPort()), CONNECT_MILLIS);
      return true;
    } catch (IOException | IllegalArgumentException _) {
      return false;
    }
  }
}
