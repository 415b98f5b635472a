package tern.spark;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.spark.SparkEnv;
import org.apache.spark.TaskContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.engine.Step;
import tern.cli.Main;
import tern.harness.Promises;
import tern.harness.Property;
import tern.harness.StateMachine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Tests that a command keeps its result when an executor's process ends in the middle of a task.
/// The driver is a process of its own, since a JVM has only one connection to Spark.
final class LostExecutorTest {
  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
  private static final int LIMIT_SECONDS = 90;

  /// The property that gives the executors the port on which the test listens.
  private static final String PORT = "tern.test.port";

  @TempDir private Path directory = Path.of("");

  /// A row of switches. Every step can be undone, so a search that forgot a visited state would
  /// count it again.
  public record Switches(int count) implements StateMachine<Integer, String>, Promises<Integer> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, String>> steps(Integer on) {
      if (Integer.bitCount(on) >= 2) {
        awaitEndOfFirstExecutor();
      }
      return IntStream.range(0, count)
          .mapToObj(it -> new Step<>("Flip" + it, on ^ (1 << it)))
          .toList();
    }

    @Override
    public List<Property<Integer>> properties() {
      return List.of(Property.always("OneOff", on -> Integer.bitCount(on) < count));
    }
  }

  /// In executor 0, sends the process's id to the test and blocks. A replacement has a new number.
  ///
  /// Only the executor's first task of a stage blocks. In a search, which has four partitions, its
  /// second task is then still waiting for it.
  private static void awaitEndOfFirstExecutor() {
    var port = Integer.getInteger(PORT);
    if (port != null
        && SparkEnv.get().executorId().equals("0")
        && TaskContext.getPartitionId() < 2) {
      try (var test = new Socket(LOOPBACK, port)) {
        new DataOutputStream(test.getOutputStream()).writeLong(ProcessHandle.current().pid());
        var _ = test.getInputStream().read();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Test
  void aSearchHasTheResultOfAnUndisturbedOne() throws Exception {
    var command = "explore " + Switches.class.getName() + " --json --set count=4";
    var expected = report(Cli.run(command.split(" ")));
    var actual = report(runAndEndAnExecutor(command));
    assertEquals(16, actual.at("/kernel/distinct").asInt());
    for (var field :
        List.of(
            "/kernel/transitions",
            "/kernel/depth",
            "/violations/0/property",
            "/violations/0/steps")) {
      assertEquals(expected.requiredAt(field), actual.requiredAt(field), field);
    }
  }

  @Test
  void aCampaignHasTheResultOfAnUndisturbedOne() throws Exception {
    var command =
        "fuzz %s --json --set count=8 --events 10000 --threads 2 --random-seed 1"
            .formatted(Switches.class.getName());
    var expected = report(Cli.run((command + " --spark local[2]").split(" ")));
    assertEquals(expected, report(runAndEndAnExecutor(command)));
  }

  private static JsonNode report(Cli run) {
    assertEquals(1, run.status(), run.err());
    return JsonMapper.shared().readTree(run.out());
  }

  /// Runs a command on two executors, and ends one as soon as it has blocked.
  private Cli runAndEndAnExecutor(String command) throws IOException, InterruptedException {
    var out = directory.resolve("out");
    var err = directory.resolve("err");
    try (var server = new ServerSocket(0, 1, LOOPBACK)) {
      server.setSoTimeout((int) SECONDS.toMillis(LIMIT_SECONDS));
      var driver =
          driver(command, server.getLocalPort())
              .redirectOutput(out.toFile())
              .redirectError(err.toFile())
              .start();
      try (var blocked = server.accept()) {
        long pid = new DataInputStream(blocked.getInputStream()).readLong();
        var executor = driver.descendants().filter(it -> it.pid() == pid).findAny().orElseThrow();
        assertTrue(executor.destroyForcibly());
        assertTrue(driver.waitFor(LIMIT_SECONDS, SECONDS), "the command stalled after the loss");
        return new Cli(driver.exitValue(), Files.readString(out), Files.readString(err));
      } catch (SocketTimeoutException e) {
        throw new AssertionError("no executor blocked: " + Files.readString(err), e);
      } finally {
        var executors = driver.descendants().toList();
        driver.destroyForcibly().waitFor();
        executors.forEach(ProcessHandle::destroyForcibly);
      }
    }
  }

  /// Prepares a driver whose cluster uses the test's class path and directory.
  private ProcessBuilder driver(String command, int port) throws IOException {
    Files.createDirectory(directory.resolve("jars")); // Spark requires it in its home
    var classPath = System.getProperty("java.class.path");
    var quickStart = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";
    var words = new ArrayList<String>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    words.addAll(List.of(quickStart.split(" ")));
    words.addAll(
        List.of(
            "-Djava.io.tmpdir=" + directory,
            "-Dtern.home=" + System.getProperty("tern.home"),
            "-Dspark.default.parallelism=4",
            "-Dspark.executor.extraClassPath=" + classPath,
            "-Dspark.executor.extraJavaOptions=%s -D%s=%s".formatted(quickStart, PORT, port),
            "-cp",
            classPath,
            Main.class.getName()));
    words.addAll(List.of((command + " --spark local-cluster[2,1,512]").split(" ")));
    var builder = new ProcessBuilder(words).directory(directory.toFile());
    builder.environment().put("SPARK_HOME", directory.toString());
    builder.environment().put("SPARK_SCALA_VERSION", "2.13");
    builder.environment().put("SPARK_LOCAL_IP", LOOPBACK.getHostAddress());
    return builder;
  }
}
