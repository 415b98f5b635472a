package tern.tla.tlc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tern.support.JavaLauncher;
import tern.tla.child.ChildMain;
import tern.tla.wire.Fault.Kind;

@Isolated // takes any new child JVM for its own
final class ChildProcessTest {
  private static final TlcSpec LARGE = Specs.grid(3000, "INIT Init\nNEXT Next");
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /// The processes that other tests have left running.
  private final List<ProcessHandle> earlier = ProcessHandle.current().descendants().toList();

  private static boolean isChild(ProcessHandle process) {
    return process
        .info()
        .arguments()
        .map(arguments -> List.of(arguments).contains(ChildMain.class.getName()))
        .orElse(false);
  }

  private ProcessHandle child(ProcessHandle parent) {
    return parent
        .descendants()
        .filter(it -> isChild(it) && !earlier.contains(it))
        .findFirst()
        .orElseThrow();
  }

  private static Path directory(ProcessHandle child) {
    return Stream.of(child.info().arguments().orElseThrow())
        .filter(argument -> argument.startsWith("-Djava.io.tmpdir="))
        .map(argument -> Path.of(argument.substring(argument.indexOf('=') + 1)))
        .findFirst()
        .orElseThrow();
  }

  private static TlcRun running() throws InterruptedException {
    CountDownLatch progress = new CountDownLatch(1);
    TlcRun run = TlcRun.start(Specs.TLC, LARGE, TlcOptions.workers(1), _ -> progress.countDown());
    progress.await();
    return run;
  }

  @Test
  @Tag("exhaustive")
  void aCancelledRunLeavesNoProcessOrFile() throws InterruptedException {
    try (TlcRun run = running()) {
      ProcessHandle child = child(ProcessHandle.current());
      Path directory = directory(child);
      assertTrue(Files.exists(directory));
      run.cancel();
      assertEquals(new Verdict.Cancelled(), run.await().verdict());
      assertFalse(child.isAlive());
      assertFalse(Files.exists(directory));
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aChildListensOnLoopbackOnly() throws InterruptedException, IOException {
    try (TlcRun run = running()) {
      var addresses = listeningAddresses(child(ProcessHandle.current()));
      run.cancel();
      assertFalse(addresses.isEmpty());
      // Linux prints 127.0.0.1 in the machine's byte order, for IPv6 sockets after a prefix.
      assertTrue(
          addresses.stream().allMatch(it -> it.matches(".*(0100007F|7F000001):.*")),
          addresses.toString());
    }
  }

  private static List<String> listeningAddresses(ProcessHandle process) throws IOException {
    var proc = Path.of("/proc", String.valueOf(process.pid()));
    var open = new HashSet<String>();
    try (var descriptors = Files.newDirectoryStream(proc.resolve("fd"))) {
      for (var descriptor : descriptors) {
        try {
          open.add(Files.readSymbolicLink(descriptor).toString());
        } catch (NoSuchFileException closed) {
          // TLC opens and closes files as it runs.
        }
      }
    }
    var sockets = new ArrayList<>(Files.readAllLines(proc.resolve("net/tcp")));
    if (Files.exists(proc.resolve("net/tcp6"))) {
      sockets.addAll(Files.readAllLines(proc.resolve("net/tcp6")));
    }
    return sockets.stream()
        .map(line -> line.strip().split(" +", -1))
        .filter(row -> row[3].equals("0A") && open.contains("socket:[" + row[9] + "]"))
        .map(row -> row[1])
        .toList();
  }

  @Test
  @Tag("exhaustive")
  void aKilledRunIsReportedAndLeavesNoProcessOrFile() throws InterruptedException {
    try (TlcRun run = running()) {
      ProcessHandle child = child(ProcessHandle.current());
      Path directory = directory(child);
      assertTrue(child.destroyForcibly());
      var failed = assertInstanceOf(Verdict.Failed.class, run.await().verdict());
      assertEquals(Kind.SYSTEM, failed.fault().kind());
      run.cancel();
      assertFalse(Files.exists(directory));
    }
  }

  @Test
  @Tag("exhaustive")
  void aSignalledChildDeletesItsDirectory() throws InterruptedException {
    try (TlcRun run = running()) {
      ProcessHandle child = child(ProcessHandle.current());
      Path directory = directory(child);
      assertTrue(child.destroy());
      assertInstanceOf(Verdict.Failed.class, run.await().verdict());
      assertFalse(Files.exists(directory));
    }
  }

  @Test
  void aKilledServiceAnswersWithAnErrorAndLeavesNoProcessOrFile() {
    SpecService service = SpecService.open(Specs.TLC, LARGE, 1);
    ProcessHandle child = child(ProcessHandle.current());
    Path directory = directory(child);
    assertTrue(child.destroyForcibly());
    assertTimeoutPreemptively(
        PATIENCE, () -> assertThrows(TlcException.class, () -> service.initialStates().size()));
    service.close();
    assertFalse(Files.exists(directory));
  }

  @Test
  @Tag("exhaustive")
  void aChildEndsWithItsParent(@TempDir Path temporary) throws IOException {
    // As on macOS, the temporary directory is behind a symbolic link.
    Path link =
        Files.createSymbolicLink(
            temporary.resolve("link"), Files.createDirectory(temporary.resolve("real")));
    Process parent =
        new ProcessBuilder(
                JavaLauncher.PATH,
                "-Djava.io.tmpdir=" + link,
                "-cp",
                System.getProperty("java.class.path"),
                Parent.class.getName())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (BufferedReader said = parent.inputReader()) {
      assertEquals("ready", said.readLine());
      ProcessHandle child = child(parent.toHandle());
      Path directory = directory(child);
      assertTrue(Files.exists(directory));
      parent.destroyForcibly();
      assertTimeoutPreemptively(PATIENCE, () -> child.onExit().join());
      assertFalse(Files.exists(directory));
    }
  }

  /// A process that starts a long TLC run, so that the test can kill it.
  static final class Parent {
    private Parent() {}

    public static void main(String[] args) throws InterruptedException {
      try (TlcRun run = running()) {
        System.out.println("ready");
        System.out.println(run.await());
      }
    }
  }

  @Test
  @Tag("exhaustive")
  void nothingIsWrittenNextToTheSpec() throws IOException {
    List<Path> before = files();
    assertEquals(
        new Verdict.Holds(),
        TlcRun.run(Specs.TLC, Specs.couriers(true, "SPECIFICATION Spec"), TlcOptions.workers(1))
            .verdict());
    assertEquals(before, files());
  }

  private static List<Path> files() throws IOException {
    try (Stream<Path> files = Files.walk(LARGE.directory())) {
      return files.sorted().toList();
    }
  }
}
