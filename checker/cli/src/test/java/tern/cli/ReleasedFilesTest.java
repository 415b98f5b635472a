package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.ceph.trace.format.TraceFile;
import tern.cli.MainTest.Outcome;
import tern.kernel.Rank;
import tern.runtime.Names;
import tern.runtime.Node;
import tern.runtime.daemon.Setup;
import tern.runtime.daemon.StepLog;
import tern.runtime.local.Disk;
import tern.runtime.local.FileJournal;
import tern.runtime.local.FileStorage;
import tern.runtime.local.Site;
import tern.runtime.wire.Bytes;
import tern.runtime.wire.Wire;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Checks that files written by released versions still open, with the same result. The files of
/// commit ae8c1ad are directly in `src/test/resources/released`; those of any other commit are in a
/// subdirectory named after it.
final class ReleasedFilesTest {
  private static final Path RELEASED = Path.of("src/test/resources/released");

  /// A copy of the released files, since several commands write to the files that they open.
  @TempDir private Path copy = Path.of("");

  @BeforeEach
  void copyTheFiles() throws IOException {
    try (var files = Files.walk(RELEASED)) {
      for (var file : files.skip(1).toList()) {
        Files.copy(file, copy.resolve(RELEASED.relativize(file)));
      }
    }
  }

  /// Runs a command line in which `@` stands for the directory [#copy], and checks the exit code.
  private Outcome tern(int status, String line) {
    var words = Arrays.stream(line.split(" ", -1)).map(it -> it.replace("@", copy + "/"));
    var outcome = MainTest.tern(words.toArray(String[]::new));
    assertEquals(status, outcome.status(), outcome.toString());
    return outcome;
  }

  private JsonNode json(int status, String line) {
    return JsonMapper.shared().readTree(tern(status, line + " --json").out());
  }

  private static void assertContains(String text, String part) {
    assertTrue(text.contains(part), text);
  }

  private List<String> list(String directory) {
    return Arrays.stream(copy.resolve(directory).toFile().listFiles()).map(File::getName).toList();
  }

  /// Compiles a source file into the subdirectory `classes` of [#copy], and returns a class loader
  /// for it.
  private URLClassLoader compile(String source) throws IOException {
    var classes = copy.resolve("classes");
    var messages = new StringWriter();
    var compiler = ToolProvider.getSystemJavaCompiler();
    var sources =
        compiler.getStandardFileManager(null, null, null).getJavaFileObjects(copy.resolve(source));
    var options = List.of("-proc:none", "-d", classes.toString());
    assertTrue(
        compiler.getTask(messages, null, null, options, null, sources).call(), messages.toString());
    return new URLClassLoader(new URL[] {classes.toUri().toURL()});
  }

  @ParameterizedTest
  @CsvSource({
    "cancel.ndjson, 7, HandleExportCancelUnknown",
    "cancel.itf.json, 7, HandleExportCancelUnknown",
    "cancel.tlc.txt, 3, FindStaleExportFreeze",
  })
  void aTraceReplaysAndIsExplained(String file, int steps, String explained) {
    assertContains(
        tern(0, "replay --model cancel @" + file).out(),
        "cancel (seed), %d steps".formatted(steps));
    assertContains(tern(0, "explain --model cancel @" + file).out(), explained);
  }

  @Test
  @Tag("exhaustive")
  void aTraceThatALaterRepairForbidsIsReadWithoutThatRepair() {
    assertContains(tern(0, "replay @client-back.ndjson").err(), "sound-FlushUnconnected");
    assertContains(tern(0, "explain @client-back.ndjson").out(), "FlushUnconnected");
    assertContains(
        tern(1, "replay --protocol sound @client-back.ndjson").out(),
        "HandleExportPrep(r0, r1) is not allowed");
  }

  @Test
  void aReleasedModelKeepsItsStates() {
    assertContains(tern(1, "explore @own.cfg").out(), "2,032 states");
  }

  @Test
  @Tag("exhaustive")
  void aModelWithItsOwnTreeReplaysItsTrace() {
    var replayed =
        tern(0, "replay --model @cd61b71b/own-tree/Home.cfg @cd61b71b/own-tree/home.ndjson");
    assertContains(replayed.out(), "18 steps");
    assertContains(replayed.out(), "OneFreezeInv is violated after step 13");
  }

  @ParameterizedTest
  @CsvSource({
    "attempts-complete.ckpt, attempts --protocol sound, 0",
    "cd61b71b/checkpoint/cancel.ckpt, cancel, 1",
    "3c3f7c36/checkpoint/cancel.ckpt, cancel, 1",
  })
  @Tag("exhaustive")
  void aCheckpointIsExploredAgainWithTheSameSettings(String file, String model, int status)
      throws IOException {
    var resumed = tern(status, "explore --json --resume @" + file);
    assertContains(resumed.err(), "another version of Tern");
    var actual = JsonMapper.shared().readTree(resumed.out());
    var expected = json(status, "explore " + model);
    for (var field :
        List.of("/protocol", "/kernel/distinct", "/kernel/transitions", "/violations")) {
      assertEquals(expected.requiredAt(field), actual.requiredAt(field));
    }
    assertEquals(-1, Files.mismatch(RELEASED.resolve(file), copy.resolve(file + ".old")));
  }

  @Test
  @Tag("exhaustive")
  void aCorpusReproducesItsViolationsImmediately() {
    var result = json(1, "fuzz cancel --events 1 --random-seed 1 --corpus @cd61b71b/corpus");
    assertEquals(
        List.of("HandleExportCancelUnknown 7", "ShutdownPassMigration 10", "StoppedReplicasInv 8"),
        result
            .required("violations")
            .valueStream()
            .map(it -> it.required("property").asString() + " " + it.required("steps"))
            .sorted()
            .toList());
    assertTrue(result.required("corpus").asInt() > 200, result.toString());
    assertEquals(List.of("cancel-606b5153"), list("cd61b71b/corpus"));
  }

  /// The protocol `sound` had 40 repairs at commit aee60e95, and 49 at cd61b71b, which also has
  /// three more bounds.
  @ParameterizedTest
  @CsvSource({"aee60e95, cancel-615bd90c", "cd61b71b, cancel-07b19a1a"})
  void aCorpusOfAnEarlierSoundIsUsed(String commit, String name) {
    var corpus = commit + "/sound-corpus";
    var result =
        json(0, "fuzz cancel --protocol sound --events 1 --random-seed 1 --corpus @" + corpus);
    assertTrue(result.required("corpus").asInt() > 100, result.toString());
    assertEquals(List.of(name), list(corpus));
  }

  @Test
  void aScheduleWithANetworkFaultReplays() {
    var steps = "@cd61b71b/steps/bystander-HandleExportPrepState-no-duplication.steps";
    assertContains(
        tern(1, "fuzz bystander --protocol sound --network duplication --replay " + steps).out(),
        "HandleExportPrepState");
  }

  @ParameterizedTest
  @CsvSource({
    "validate, cancel-walk, 'cancel (seed), 23 steps'",
    "validate --kernel-only, cancel-HandleExportCancelUnknown, 'cancel (seed), 7 steps'",
  })
  @Tag("exhaustive")
  void aLogIsAccepted(String command, String log, String summary) {
    assertContains(tern(0, "%s @cd61b71b/log/%s.ndjson".formatted(command, log)).out(), summary);
  }

  @Test
  @Tag("exhaustive")
  void theTraceOfARunReplaysUpToItsFirstRecovery() {
    var result = json(1, "replay @cd61b71b/log/client-gather-run.ndjson");
    assertEquals(38, result.required("steps").asInt());
    assertContains(result.required("correction").asString(), "snapshot-table");
  }

  @ParameterizedTest
  @CsvSource({"terminal", "mermaid"})
  @Tag("exhaustive")
  void everyStepOfAnOlderTraceIsShown(String format) {
    var name = "cd61b71b/log/client-gather-run.ndjson";
    var text = tern(1, "explain --format " + format + " @" + name).out();
    var steps = TraceFile.read(copy.resolve(name)).steps();
    assertEquals(188, steps.size());
    for (int i = 0; i < steps.size(); i++) {
      var call = String.valueOf(steps.get(i).call());
      assertContains(text, call);
      assertEquals(i >= 38, text.contains("step " + (i + 1) + " (unchecked): " + call), call);
    }
  }

  @Test
  void theTraceAndTheCorpusOfAClassOpen() throws IOException {
    compile("cd61b71b/own-class/org/example/LockServer.java").close();
    var trace = "@cd61b71b/own-class/LockServer-Exclusive.ndjson";
    assertContains(tern(0, "replay --class-path @classes " + trace).out(), "3 steps");
    var fuzz = "fuzz org.example.LockServer --set clients=2 --class-path @classes --events 1";
    assertContains(
        tern(1, fuzz + " --random-seed 1 --corpus @cd61b71b/own-class/corpus").out(), "Exclusive");
    assertEquals(List.of("org.example.LockServer-770753dd"), list("cd61b71b/own-class/corpus"));
  }

  @ParameterizedTest
  @Tag("exhaustive")
  @CsvSource({
    "replay @3c3f7c36/trace/recovery.ndjson, 0, 47 steps",
    "replay @3c3f7c36/trace/reef.ndjson, 0, '(reef), 7 steps'",
    "replay @3c3f7c36/trace/real-log.ndjson, 0, 93 steps",
    "fuzz --replay @3c3f7c36/steps/duplication.steps, 1, ExportSucceedsProp",
    "fuzz cancel --events 1 --random-seed 1 --corpus @3c3f7c36/corpus, 1, at event 0",
  })
  void aFileOfRevisionOneGivesItsResult(String command, int status, String result) {
    assertContains(tern(status, command).out(), result);
  }

  /// The files name their models by relative paths, so each command runs in their directory.
  @ParameterizedTest
  @CsvSource({
    "replay trace/swarm.ndjson trace/no-owner.ndjson, 0, 38 steps.*94 steps",
    "replay trace/spec.ndjson trace/spec.itf.json, 0, 3 steps.*2 steps",
    "replay trace/source.ndjson trace/source.itf.json, 0, 4 steps.*4 steps",
    "fuzz --replay steps/ceph.steps, 1, ExportSucceedsProp",
    "fuzz --replay steps/source.steps, 1, Once",
    "validate log/rejected.ndjson --spec program/Slots.tla --ignore-key time, 1, rejected.ndjson:5:",
    "fuzz drain --events 1 --random-seed 1 --corpus corpus, 1, StoppedReplicasInv: [^:]*at event 0",
    "fuzz program/Payments.java --events 1 --corpus corpus, 1, Once: [^:]*at event 0",
    "fuzz program/Slots.tla --set Size=3 --events 1 --corpus corpus, 1, Roomy: [^:]*at event 0",
    "explore --resume checkpoint/drain.ckpt, 1, 621 states",
  })
  @Tag("exhaustive")
  void aFileOfVersionOneOneGivesItsResult(String command, int status, String pattern)
      throws Exception {
    var process =
        TernProcess.start(
            copy.resolve("8bbea781"),
            List.of("-XX:TieredStopAtLevel=1"),
            List.of(command.split(" ", -1)));
    var out = process.inputReader().readAllAsString();
    assertEquals(status, process.waitFor(), out);
    assertTrue(out.matches("(?s).*" + pattern + ".*"), out);
  }

  @Test
  void theTraceAndTheCorpusOfActorsOpen() throws IOException {
    compile("3c3f7c36/program/Tally.java").close();
    assertContains(
        tern(0, "replay --class-path @classes @3c3f7c36/trace/actors.ndjson").out(), "4 steps");
    var fuzz = "fuzz Tally --set duplicates=1 --class-path @classes --events 1 --random-seed 1";
    assertContains(tern(1, fuzz + " --corpus @3c3f7c36/corpus").out(), "Honest");
  }

  @ParameterizedTest
  @CsvSource({"abd-numbers.itf.json", "abd-letters.itf.json"})
  void theStatesOfTheAbdRegisterKeepTheirForm(String file) {
    assertContains(tern(0, "replay @d3fd62b1/" + file).out(), "14 steps");
  }

  @Test
  void aGeneratedTestCompilesAndPasses() throws Exception {
    try (var loader = compile("UnknownCancelTest.java")) {
      var type = loader.loadClass("UnknownCancelTest");
      var constructor = type.getDeclaredConstructor();
      constructor.setAccessible(true);
      var tests =
          Arrays.stream(type.getDeclaredMethods())
              .filter(it -> it.isAnnotationPresent(Test.class))
              .toList();
      assertEquals(1, tests.size());
      tests.getFirst().setAccessible(true);
      tests.getFirst().invoke(constructor.newInstance());
    }
  }

  @Test
  void theRanksAndTheMonitorRecoverFromTheDirectoryOfARun() throws IOException {
    var home = copy.resolve("cd61b71b/run");
    var setup = Wire.read(Setup.class, Bytes.of(Files.readAllBytes(home.resolve("setup"))));
    assertEquals("monitor, r0, r1, c1", setup.names().mkString(", "));
    assertEquals(505, StepLog.merged(home).size());
    assertEquals(
        List.of("49 records: / /a", "10 records: /b /b/n /c"),
        setup.shape().allRanks().toJavaList().stream()
            .map(it -> recover(setup, home, it))
            .toList());
    try (var monitor = new Site(setup.model(), home).monitor(_ -> {})) {
      assertEquals(25, monitor.node().last().number());
    }
  }

  private static String recover(Setup setup, Path home, Rank rank) {
    var file = home.resolve(Names.of(rank) + ".journal");
    try (var journal = new FileJournal(file, Disk.PLAIN, () -> {})) {
      var records = journal.read();
      var node = new Node(setup.model(), rank, records, new FileStorage(Setup.files(home)));
      return records.size() + " records: " + node.mds().durable().keySet().mkString(" ");
    }
  }
}
