package tern.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.ceph.codec.ClusterCodec;
import tern.cli.MainTest.Outcome;
import tern.engine.explore.Explorer;
import tern.support.ClassOrigin;
import tern.support.JavaLauncher;

class ExploreCheckpointTest {
  /// The arguments that select a model with millions of states.
  private static final List<String> LARGE =
      List.of(
          "bound-all",
          "--protocol",
          "sound",
          "--set",
          "MaxExports=3",
          "--set",
          "MaxPins=3",
          "--set",
          "MaxTrims=2",
          "--set",
          "MaxLocks=1");

  @TempDir private Path directory = Path.of("");

  private String file() {
    return directory.resolve("a checkpoint").toString();
  }

  private static void assertFails(String message, Outcome outcome) {
    assertEquals(2, outcome.status());
    assertEquals("tern: " + message + "\n", outcome.err());
    assertEquals("", outcome.out());
  }

  /// Returns the output of `tern explore` without the lines that vary between runs, such as speed
  /// and memory.
  private static String findings(Outcome outcome) {
    return outcome
        .out()
        .replaceFirst("(?s)Memory\n.*?heap in use[^\n]*\n", "")
        .lines()
        .filter(line ->
            !line.contains(" states per second")
                && !line.contains(" states resumed from the checkpoint and "))
        .collect(joining("\n"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"cancel", "stopping-bystander", "late", "stopping-importer"})
  @Tag("exhaustive")
  void aResumedExplorationMatchesAnUninterruptedOne(String model) {
    var stopped = MainTest.tern("explore", model, "--max-states", "400", "--checkpoint", file());
    assertTrue(
        stopped
            .out()
            .matches(
                "(?s).*\nStopped by --max-states\\. \\S+a checkpoint holds 40\\d states\\."
                    + " To continue: checker/tern explore --resume '\\S+a checkpoint'\n"
                    + "The search is INCOMPLETE .*"),
        stopped.out());
    var resumed = MainTest.tern("explore", "--resume", file(), "--verbose");
    assertTrue(resumed.out().contains(" s, 40"), resumed.out());
    var whole = MainTest.tern("explore", model, "--verbose");
    assertEquals(findings(whole), findings(resumed));
    assertEquals(whole.status(), resumed.status());
  }

  @Test
  void resumingWithAnotherModelIsRefused() {
    var advice = "; resume with the original model and options";
    var words = new String[] {"explore", "cancel", "--max-states", "9", "--checkpoint", file()};
    assertEquals(2, MainTest.tern(words).status());
    assertFails(
        file() + " already exists; continue from it with --resume, or delete it",
        MainTest.tern(words));
    assertFails(
        file() + " belongs to a different model: MaxPins is 0 in the checkpoint, not 2" + advice,
        MainTest.tern("explore", "--resume", file(), "--set", "MaxPins=2"));
    assertFails(
        file()
            + " belongs to a different model: Repairs is {} in the checkpoint, not {\"MatchCancel\"}"
            + advice,
        MainTest.tern("explore", "cancel", "--resume", file(), "--repair", "MatchCancel"));
    assertTrue(
        MainTest.tern("explore", "--resume", file(), "--protocol", "sound")
            .err()
            .startsWith(
                "tern: "
                    + file()
                    + " belongs to a different model: Repairs is {} in the checkpoint, not {\""));
    assertTrue(
        MainTest.tern("explore", "late", "--resume", file())
            .err()
            .matches(
                "tern: .* belongs to a different model: Max\\w+ is \\d in the checkpoint, not \\d"
                    + advice
                    + "\n"));
    assertFails(
        "--resume keeps saving to the checkpoint that it reads; remove --checkpoint",
        MainTest.tern("explore", "--resume", file(), "--checkpoint", file() + "2"));
    assertFails(
        "no model given; name a model (see tern models), or a checkpoint with --resume",
        MainTest.tern("explore"));
  }

  /// The checkpoint in this test was written by the first release.
  @Test
  @Tag("exhaustive")
  void aCheckpointOfAnotherVersionIsKeptAndExplorationRestarts() throws Exception {
    var released = Path.of("src/test/resources/released/restarts-twice.ckpt");
    Files.copy(released, Path.of(file()));
    var anew = MainTest.tern("explore", "--resume", file());
    assertEquals(
        "tern: %s was written by another version of Tern, so the exploration starts again; the old checkpoint is kept as %1$s.old\n"
            .formatted(file()),
        anew.err());
    var whole = MainTest.tern("explore", "restarts-twice");
    assertEquals(findings(whole), findings(anew));
    assertEquals(-1, Files.mismatch(released, Path.of(file() + ".old")));
    var again = MainTest.tern("explore", "--resume", file());
    assertEquals("", again.err());
    assertEquals(findings(whole), findings(again));
  }

  @ParameterizedTest
  @ValueSource(classes = {Explorer.class, ClusterCodec.class})
  @Tag("exhaustive")
  void aChangeToTheExplorerOrACodecRestartsACheckpoint(Class<?> changed) throws Exception {
    var classes = copyOf(ClassOrigin.of(changed));
    MainTest.tern("explore", "cancel", "--checkpoint", file());
    assertFalse(resumeWith(classes).contains("another version"));
    var classFile = classes.resolve(changed.getName().replace('.', '/') + ".class");
    var code = Files.readString(classFile, ISO_8859_1);
    var name = changed.getSimpleName();
    Files.writeString(classFile, code.replace(name + ".java", name + ".JAVA"), ISO_8859_1);
    assertTrue(resumeWith(classes).contains("written by another version of Tern"));
  }

  private Path copyOf(Path place) throws IOException {
    var copy = directory.resolve("classes");
    try (var jar = Files.isDirectory(place) ? null : FileSystems.newFileSystem(place)) {
      var root = jar == null ? place : jar.getPath("/");
      try (var files = Files.walk(root)) {
        for (var it : files.toList()) {
          Files.copy(it, copy.resolve(root.relativize(it).toString()));
        }
      }
    }
    return copy;
  }

  /// Resumes the checkpoint in a JVM that prefers these classes to Tern's, and returns its output.
  private String resumeWith(Path classes) throws IOException {
    var classPath = classes + File.pathSeparator + System.getProperty("java.class.path");
    var home = "-Dtern.home=" + Path.of("../..").toAbsolutePath();
    var main = Main.class.getName();
    var process =
        new ProcessBuilder(
                JavaLauncher.PATH, home, "-cp", classPath, main, "explore", "--resume", file())
            .redirectErrorStream(true)
            .start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertTrue(output.contains("2,032"), output);
    return output;
  }

  @Test
  void anInvalidCheckpointFileOrOptionIsRejected() throws Exception {
    assertFails(
        "cannot resume from " + file() + ": no such file or directory",
        MainTest.tern("explore", "--resume", file()));
    assertFails(
        "cannot resume from " + directory + ": it is a directory",
        MainTest.tern("explore", "--resume", directory.toString()));
    assertFails(
        "cannot write " + file() + "/none: no such file or directory",
        MainTest.tern("explore", "cancel", "--checkpoint", file() + "/none"));
    assertEquals(
        2,
        MainTest.tern(
                "explore",
                "bound",
                "--dot",
                directory.resolve("dot").toString(),
                "--checkpoint",
                file())
            .status());
    assertFails(
        "cannot write " + directory + ": it is a directory",
        MainTest.tern("explore", "cancel", "--checkpoint", directory.toString()));
    assertFails(
        "cannot resume from /dev/null: it is not a regular file",
        MainTest.tern("explore", "--resume", "/dev/null"));
    assertFails(
        "--checkpoint-interval requires --checkpoint or --resume",
        MainTest.tern("explore", "cancel", "--checkpoint-interval", "1m"));
    Files.createFile(Path.of(file()));
    assertFails(file() + " is not a Tern checkpoint", MainTest.tern("explore", "--resume", file()));
    Files.writeString(Path.of(file()), "# a text of some other kind, such as a README\n");
    assertFails(file() + " is not a Tern checkpoint", MainTest.tern("explore", "--resume", file()));
  }

  private static Process start(List<String> options, List<String> words) throws Exception {
    var command = new ArrayList<>(List.of("explore"));
    command.addAll(words);
    return TernProcess.start(options, command);
  }

  private static List<String> with(List<String> words, String... more) {
    var all = new ArrayList<>(words);
    all.addAll(List.of(more));
    return all;
  }

  private long savedBytes() throws IOException {
    return Files.exists(Path.of(file())) ? Files.size(Path.of(file())) : 0;
  }

  @Test
  @Tag("exhaustive")
  void aSignalSavesACheckpointAndPrintsTheResumeCommand() throws Exception {
    var run = start(List.of(), with(LARGE, "--checkpoint", file(), "--checkpoint-interval", "1s"));
    while (run.isAlive() && savedBytes() < 100_000) {
      Thread.sleep(5);
    }
    assertTrue(run.toHandle().destroy());
    try (var out = run.inputReader();
        var err = run.errorReader()) {
      var line = err.readAllAsString();
      assertTrue(run.waitFor(60, SECONDS));
      assertEquals(2, run.exitValue());
      assertEquals("", out.readAllAsString());
      var form =
          "tern: interrupted\\. \\S+a checkpoint holds [\\d,]+ states\\."
              + " To continue: checker/tern explore --resume '\\S+a checkpoint'\n";
      assertTrue(line.matches(form), line);
      var states = line.replaceFirst("(?s).* holds ([\\d,]+) states.*", "$1");
      var resumed = MainTest.tern("explore", "--resume", file(), "--max-states", "1", "--verbose");
      assertTrue(
          resumed.out().contains(" s, " + states + " states resumed from the checkpoint and "),
          resumed.out());
    }
  }

  @Test
  @Tag("exhaustive")
  void aFullHeapStopsTheExplorationCleanly() throws Exception {
    var run = start(List.of("-Xmx40m", "-XX:+UseParallelGC"), with(LARGE, "--checkpoint", file()));
    try (var out = run.inputReader();
        var err = run.errorReader()) {
      var text = out.readAllAsString();
      assertTrue(err.readAllAsString().startsWith("tern: the search was stopped by a full heap"));
      assertTrue(run.waitFor(60, SECONDS));
      assertEquals(2, run.exitValue());
      assertTrue(
          text.matches(
              "(?s)bound-all sound: [\\d,]+ states.* stopped: complete to depth \\d+, .*\n"
                  + "Stopped by a full heap\\. \\S+a checkpoint holds [\\d,]+ states\\."
                  + " To continue: checker/tern explore --resume '\\S+a checkpoint' --max-memory \\d+m\n"
                  + "The search is INCOMPLETE .*"),
          text);
      assertFalse(text.contains("holds 1 states"));
    }
    var smaller = start(List.of("-Xmx14m"), List.of("--resume", file()));
    try (var out = smaller.inputReader();
        var err = smaller.errorReader()) {
      var line = err.readAllAsString();
      assertTrue(smaller.waitFor(60, SECONDS));
      assertEquals(2, smaller.exitValue());
      assertEquals("", out.readAllAsString());
      assertTrue(
          line.matches(
              "tern: out of memory\\. \\S+a checkpoint is unchanged\\."
                  + " To continue: checker/tern explore --resume '\\S+a checkpoint' --max-memory \\d+m\n"),
          line);
    }
  }
}
