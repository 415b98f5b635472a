package tern.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.function.VoidFunction;
import org.apache.spark.serializer.JavaSerializer;
import org.apache.spark.serializer.KryoSerializer;
import org.junit.jupiter.api.Test;
import tern.support.UserError;

/// Tests the settings of a session, and its messages for bad input and failed jobs.
final class SparkConnectionTest {
  private static void assertRefused(String message, String... args) {
    var result = Cli.run(args);
    assertEquals(2, result.status());
    assertEquals("", result.out());
    assertEquals(1, result.err().lines().count(), result.err());
    assertTrue(result.err().startsWith("tern: " + message), result.err());
  }

  private static String failure(VoidFunction<Integer> task) {
    var session = SparkConnection.of("local[2]");
    var numbers = session.context().parallelize(List.of(1), 1);
    return String.valueOf(
        assertThrows(
                UserError.class,
                () ->
                    session.run(() -> {
                      numbers.foreach(task);
                      return "done";
                    }))
            .getMessage());
  }

  @Test
  void theLongWaitForAnExecutorGivesWayToTheUsersWait() {
    assertEquals("1h", Master.settings("local[1]").get("spark.locality.wait.process"));
    var own = settings("local[1]", Map.of("spark.locality.wait", "3s"));
    assertFalse(own.contains("spark.locality.wait.process"));
  }

  @Test
  void aMalformedMasterIsRefused() {
    for (var master : List.of("", "local[0]", "local[2", "local-cluster[2]", "spark://", "yarn")) {
      assertRefused("--spark " + master + ": expected", "fuzz", "cancel", "--spark", master);
    }
  }

  @Test
  void anAddressWithoutAMasterIsRefused() throws IOException {
    String master;
    try (var socket = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      master = "spark://127.0.0.1:" + socket.getLocalPort();
    }
    assertRefused("no Spark master answers at " + master, "fuzz", "cancel", "--spark", master);
  }

  @Test
  void workThatDoesNotRunOnSparkIsRefused() {
    assertRefused("--findings does not run on Spark", "fuzz", "--findings", "--spark", "local[2]");
    assertRefused("--ranks does not run on Spark", "fuzz", "--ranks", "8", "--spark", "local[2]");
    assertRefused(
        "only explore and fuzz run on Spark; to divide a check, use tern check --shard",
        "check",
        "cancel",
        "--spark",
        "local[2]");
  }

  @Test
  void aLocalSessionListensOnLoopbackWithoutAUi() {
    var context = SparkConnection.of("local[2]").context();
    assertEquals("127.0.0.1", context.getConf().get("spark.driver.bindAddress"));
    assertTrue(context.sc().uiWebUrl().isEmpty());
  }

  @Test
  void aMasterThatTernStartsHasARandomSecret() {
    var security = SparkConnection.of("local[2]").context().env().securityManager();
    assertTrue(security.isAuthenticationEnabled());
    var secret = "spark.authenticate.secret";
    assertNotEquals(Master.settings("local").get(secret), Master.settings("local").get(secret));
  }

  /// Returns the settings for a master, as if `spark-submit` had set these properties.
  private static SparkConf settings(String master, Map<String, String> properties) {
    properties.forEach(System::setProperty);
    try {
      return Master.settings(master);
    } finally {
      properties.keySet().forEach(System::clearProperty);
    }
  }

  @Test
  void theSerializerOfAClusterIsOverridden() {
    var kryo = Map.of("spark.serializer", KryoSerializer.class.getName());
    assertEquals(
        JavaSerializer.class.getName(), settings("local[2]", kryo).get("spark.serializer"));
  }

  @Test
  void theClusterModeOfYarnIsRefused() {
    var mode = "spark.submit.deployMode";
    assertEquals(
        "yarn",
        settings("yarn", Map.of("spark.master", "yarn", mode, "client")).get("spark.master"));
    var cluster = Map.of("spark.master", "yarn", mode, "cluster");
    assertEquals(
        "YARN's cluster mode treats Tern's exit as a failure, and runs it again; use --deploy-mode client",
        assertThrows(UserError.class, () -> settings("yarn", cluster)).getMessage());
  }

  @Test
  void onlyALocalMasterOrASettingFixesTheParallelism() {
    var conf = new SparkConf(false);
    assertTrue(Master.knowsCores(conf.setMaster("local[2]")));
    assertTrue(Master.knowsCores(conf.setMaster("local-cluster[2,1,1024]")));
    assertFalse(Master.knowsCores(conf.setMaster("spark://127.0.0.1:7077")));
    assertFalse(Master.knowsCores(conf.setMaster("yarn")));
    assertTrue(Master.knowsCores(conf.set("spark.default.parallelism", "64")));
  }

  @Test
  void aFailedTaskGivesOneLine() {
    assertEquals(
        "the disk is full",
        failure(_ -> {
          throw new UserError("the disk is full");
        }));
    assertEquals(
        "an executor ran out of memory; raise spark.executor.memory",
        failure(_ -> {
          throw new OutOfMemoryError();
        }));
    assertEquals(
        "the executors lack the class a.B; name its directory or jar in --class-path",
        failure(_ -> Class.forName("a.B")));
    assertEquals(
        "a Spark job failed: java.lang.IllegalStateException: one",
        failure(_ -> {
          throw new IllegalStateException("one\ntwo");
        }));
  }
}
