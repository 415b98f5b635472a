package tern.cli;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the launcher script `checker/tern` and its `build.sh` in a temporary clone, with stub
/// scripts in place of the JDK and Maven. Both scripts must also run on macOS, which has bash 3.2
/// and no `flock`.
final class LauncherTest {
  private static final Path SCRIPT =
      Path.of(System.getProperty("tern.home", ".."), "checker", "tern");

  private static final List<String> PARTS =
      List.of(
          "kernel",
          "checker/runtime",
          "checker/engine",
          "checker/tla",
          "checker/examples",
          "checker/binding",
          "checker/ceph",
          "checker/lab",
          "checker/cli",
          "checker/tools");

  /// The programs that the scripts and the stubs may use on a system without `flock`.
  private static final String PROGRAMS =
      "bash cat cksum cut env find grep mkdir mv readlink rm sh sleep sort tail touch uniq wc";

  @TempDir private Path directory = Path.of("");

  /// The launcher's `PATH`, after the directory of the stubs.
  private String path = System.getenv().getOrDefault("PATH", "");

  private record Outcome(int status, String out, String err) {}

  @BeforeEach
  void prepare() throws IOException {
    directory = directory.toRealPath(); // the launcher follows symbolic links
    for (var module : PARTS) {
      Files.createDirectories(home().resolve(module).resolve("src/main"));
      Files.createFile(home().resolve(module).resolve("pom.xml"));
    }
    Files.createFile(home().resolve("pom.xml"));
    Files.copy(SCRIPT, home().resolve("checker/tern"));
    Files.copy(SCRIPT.resolveSibling("build.sh"), home().resolve("checker/build.sh"));
    script("jdk/bin/javac", "");
    script("jdk/bin/java", "echo \"$LC_ALL\"; echo \"${@: -1}\"");
    Files.writeString(directory.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
    script(
        "bin/mvn",
        "mkdir -p '%1$s/kernel/target/classes' '%1$s/checker/target/lib'".formatted(home()));
  }

  /// Returns the root of the temporary clone. Its name has a space and a non-ASCII letter, as many
  /// home directories do.
  private Path home() {
    return directory.resolve("a höme");
  }

  private void script(String name, String text) throws IOException {
    var file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/usr/bin/env bash\n" + text + "\n");
    assertTrue(file.toFile().setExecutable(true));
  }

  private Process start(String... words) throws IOException {
    return launcher(words).start();
  }

  private ProcessBuilder launcher(String... words) {
    var command = new ArrayList<>(List.of("bash", home().resolve("checker/tern").toString()));
    command.addAll(List.of(words));
    var builder = new ProcessBuilder(command);
    var environment = builder.environment();
    environment.put("JAVA_HOME", directory.resolve("jdk").toString());
    environment.put("PATH", directory.resolve("bin") + ":" + path);
    environment.put("BASH_COMPAT", "3.2");
    environment.put("LC_ALL", "C");
    environment.remove("TERN_OPTS");
    return builder;
  }

  private Outcome run() throws Exception {
    return outcome(start("version"));
  }

  private static Outcome outcome(Process process) throws Exception {
    try (var out = process.inputReader();
        var err = process.errorReader()) {
      assertTrue(process.waitFor(20, SECONDS));
      return new Outcome(process.exitValue(), out.readAllAsString(), err.readAllAsString());
    }
  }

  private String failed(String complaint) {
    return "building Tern (first use) ...\ntern: the build failed, see %s: %s\n"
        .formatted(home().resolve("checker/target/build.log"), complaint);
  }

  @Test
  void theFirstUseBuildsAndTheSecondDoesNot() throws Exception {
    assertEquals(new Outcome(0, "C.UTF-8\nversion\n", "building Tern (first use) ...\n"), run());
    assertEquals(new Outcome(0, "C.UTF-8\nversion\n", ""), run());
  }

  /// Truncates and then deletes each file that a build produces.
  @Test
  @Tag("exhaustive")
  void anIncompleteBuildIsRepeated() throws Exception {
    var made = new ArrayList<>(List.of("checker/target/lib/c.jar"));
    PARTS.forEach(part -> made.add(part + "/target/classes/A.class"));
    script(
        "bin/mvn",
        "cd '%s' && for file in %s; do mkdir -p ${file%%/*} && [ -e $file ] || echo whole >$file; done"
            .formatted(home(), String.join(" ", made)));
    assertEquals("building Tern (first use) ...\n", run().err());
    for (var name : made) {
      var file = home().resolve(name);
      Files.writeString(file, "who");
      assertEquals("building Tern (the last build is not whole) ...\n", run().err(), name);
      assertEquals("whole\n", Files.readString(file));
      Files.delete(file);
      assertEquals("building Tern (the last build is not whole) ...\n", run().err(), name);
      assertEquals("", run().err());
    }
  }

  @Test
  @Tag("exhaustive")
  void aChangedSourceInAnyArtifactTriggersABuild() throws Exception {
    run();
    for (var part : PARTS) {
      var source = home().resolve(part).resolve("src/main/A.java");
      Files.writeString(source, "");
      Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(1)));
      assertEquals("building Tern (sources changed) ...\n", run().err(), part);
      Files.delete(source);
    }
  }

  /// Changes a file but not its time, as `cp -p` may do.
  private static void replaceKeepingTime(Path file) throws IOException {
    var time = Files.getLastModifiedTime(file);
    Files.setLastModifiedTime(Files.writeString(file, Files.readString(file) + "edited"), time);
  }

  @Test
  void aReplacedSourceWithAnOldTimeTriggersABuild() throws Exception {
    var source = Files.createFile(home().resolve("kernel/src/main/A.java"));
    run();
    replaceKeepingTime(source);
    assertEquals("building Tern (sources changed) ...\n", run().err());
    assertEquals("", run().err());
  }

  @Test
  void aSourceThatIsRestoredAfterMavenHasCompiledAnEditTriggersABuild() throws Exception {
    var source = Files.createFile(home().resolve("kernel/src/main/A.java"));
    var compiled = home().resolve("kernel/target/classes/A.class");
    script(
        "bin/mvn",
        "mkdir -p '%s' '%s/checker/target/lib'; touch '%s'"
            .formatted(compiled.getParent(), home(), compiled));
    run();
    Files.setLastModifiedTime(compiled, FileTime.from(Instant.now().plusSeconds(1)));
    assertEquals("", run().err());
    Files.setLastModifiedTime(Files.writeString(source, ""), FileTime.from(Instant.EPOCH));
    assertEquals("building Tern (sources changed) ...\n", run().err());
  }

  @Test
  void theJarForSparkIsBuiltOnlyForExploreAndFuzzOnSpark() throws Exception {
    for (var name : List.of("spec/a.tla", "checker/spark/pom.xml", "checker/spark/src/main/A")) {
      script(home().resolve(name).toString(), "");
    }
    run();
    var target = home().resolve("checker/spark/target");
    script("bin/mvn", "mkdir -p '%s/home/jars'; touch '%1$s/tern-spark.jar'".formatted(target));
    script("jdk/bin/java", "[[ $* == *SparkSubmit* ]] && echo Spark || echo plain");
    assertEquals(new Outcome(0, "plain\n", ""), outcome(start("fuzz", "cancel")));
    assertEquals(new Outcome(0, "plain\n", ""), outcome(start("check", "--spark", "local")));
    assertEquals(
        new Outcome(
            0, "Spark\n", "building Tern for Spark (the first build downloads 220 MB) ...\n"),
        outcome(start("fuzz", "cancel", "--spark", "local")));
    assertEquals(
        new Outcome(0, "Spark\n", ""), outcome(start("--debug", "explore", "--spark=local")));
  }

  @Test
  void thePageIsBuiltWhenItIsAskedForAndOutOfDate() throws Exception {
    for (var name :
        List.of(
            "spec/findings.json",
            "docs/glossary.md",
            "checker/page/pom.xml",
            "checker/page/src/main/a.js")) {
      script(home().resolve(name).toString(), "");
    }
    run();
    var page = home().resolve("checker/page/target/page/tern.html");
    script("bin/mvn", "mkdir -p '%s'; echo \"$*\" >'%s'".formatted(page.getParent(), page));
    var built = new Outcome(0, "", "building the page (this can take minutes) ...\n");
    assertEquals(built, outcome(start("--build-page")));
    assertTrue(Files.readString(page).contains(" -Dpage.minify=false "));
    assertEquals(new Outcome(0, "", ""), outcome(start("--build-page")));
    replaceKeepingTime(home().resolve("spec/findings.json"));
    assertEquals(built, outcome(start("--build-page")));
    Files.setLastModifiedTime(
        home().resolve("checker/page/src/main/a.js"), FileTime.from(Instant.now().plusSeconds(1)));
    assertEquals("", run().err(), "no other command waits for it");
    assertEquals(built, outcome(start("--build-page")));
  }

  @Test
  void aDistributionRunsWithoutTheBuildScript() throws Exception {
    var unpack = "mkdir bin lib spec; touch lib/tla-1.jar; mv checker/tern bin; rm -r checker; ";
    assertEquals(
        new Outcome(0, "C.UTF-8\nversion\n", ""),
        shell(unpack + "bin/tern --build-page && bin/tern version"));
  }

  /// Replaces the `PATH` by a directory that has only the `PROGRAMS`. They are scripts, because
  /// JUnit warns about links that lead out of a temporary directory.
  private void hideFlock() throws IOException {
    var programs = Files.createDirectory(directory.resolve("programs"));
    for (var name : PROGRAMS.split(" ", -1)) {
      var program =
          Stream.of(path.split(":", -1))
              .map(folder -> Path.of(folder, name).toAbsolutePath())
              .filter(Files::isExecutable)
              .findFirst();
      if (program.isPresent()) {
        var text = "#!/bin/sh\nexec '%s' \"$@\"\n".formatted(program.get());
        assertTrue(Files.writeString(programs.resolve(name), text).toFile().setExecutable(true));
      }
    }
    path = programs.toString();
  }

  /// `BASH_COMPAT` restores old behaviour, but does not switch off newer features.
  @ParameterizedTest
  @ValueSource(strings = {"tern", "build.sh"})
  void theScriptsUseNoCommonFeatureOfBash4(String name) throws IOException {
    var newer =
        Pattern.compile(
            String.join(
                "|",
                "\\b(mapfile|readarray|coproc|globstar|lastpipe|BASHPID|EPOCH\\w+|SRANDOM)\\b",
                "\\b(declare|local|typeset) -\\w*[Aglnu]",
                "\\bwait -[fnp]|\\[\\[ (! )?-v |\\|&|&>>|;&|\\{\\w+}[<>]",
                "\\$\\{\\w+(\\[[^]]*])?[,^@]|\\$\\{\\w+\\[-"));
    var lines = Files.readAllLines(SCRIPT.resolveSibling(name));
    assertEquals(List.of(), lines.stream().filter(newer.asPredicate()).toList());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aKilledBuildIsRepeated(boolean withoutFlock) throws Exception {
    if (withoutFlock) {
      hideFlock();
    }
    var half = home().resolve("kernel/target/classes/A.class");
    script(
        "bin/mvn",
        "mkdir -p '%s' '%s/checker/target/lib'; echo who >'%s'; kill -9 $PPID"
            .formatted(half.getParent(), home(), half));
    assertEquals(137, run().status());
    script("bin/mvn", "mkdir -p '%s' '%s/checker/target/lib'".formatted(half.getParent(), home()));
    assertEquals(
        new Outcome(0, "C.UTF-8\nversion\n", "building Tern (the last build is not whole) ...\n"),
        run());
    assertFalse(Files.exists(half));
  }

  @Test
  void theBuildWritesJarsAndDiscardsThoseOfAKilledBuild() throws Exception {
    script(
        "bin/mvn",
        """
        [[ ${@: -1} == package ]] || exit 1
        cd '%s' && mkdir -p checker/{cli,jqwik}/target && touch checker/{cli,jqwik}/target/half.jar
        kill -9 $PPID\
        """
            .formatted(home()));
    assertEquals(137, run().status());
    Files.delete(directory.resolve("bin/mvn")); // the running stub keeps its text
    script("bin/mvn", "");
    assertEquals(0, run().status());
    assertFalse(Files.exists(home().resolve("checker/cli/target/half.jar")));
    assertFalse(Files.exists(home().resolve("checker/jqwik/target/half.jar")));
  }

  @Test
  void requestingMoreMemoryThanTheMachineHasIsBadInput() throws Exception {
    script(
        "jdk/bin/java",
        "echo 'Error occurred'; echo 'Could not reserve enough space for object heap'; exit 1");
    assertEquals(
        new Outcome(
            2,
            "",
            "building Tern (first use) ...\n"
                + "tern: --max-memory is more than this machine gives:"
                + " Could not reserve enough space for object heap\n"),
        outcome(start("explore", "late", "--max-memory", "900000g")));
  }

  @Test
  void aFailedBuildReportsTheCompilerError() throws Exception {
    script(
        "bin/mvn",
        "echo '[ERROR] COMPILATION ERROR :'; echo '[ERROR] /x/Y.java:[1,2] error'; exit 1");
    assertEquals(new Outcome(2, "", failed("[ERROR] /x/Y.java:[1,2] error")), run());
  }

  @Test
  void aBuildThatCannotStartReportsTheFatalError() throws Exception {
    script("bin/mvn", "echo '[ERROR] Some problems:'; echo '[FATAL] Non-parseable POM'; exit 1");
    assertEquals(new Outcome(2, "", failed("[FATAL] Non-parseable POM")), run());
  }

  @Test
  void anEmptyBuildLogSuggestsAFullDisk() throws Exception {
    script("bin/mvn", "exit 1");
    assertEquals(new Outcome(2, "", failed("it is empty, is the disk full?")), run());
  }

  @Test
  void anUnwritableBuildDirectoryIsReported() throws Exception {
    var target = Files.createFile(home().resolve("checker/target"));
    assertEquals(
        new Outcome(
            2, "", "tern: cannot write to %s, where Tern is to be built\n".formatted(target)),
        run());
  }

  @Test
  void aJdkWithoutJavaIsSkipped() throws Exception {
    Files.delete(directory.resolve("jdk/bin/java"));
    // The launcher falls back to the JDK that runs this test, which finds no classes.
    var outcome = run();
    assertTrue(outcome.err().contains("tern.cli.Main"), outcome.toString());
    assertEquals(2, outcome.status());
  }

  @Test
  void anOptionThatJavaDoesNotKnowIsBadInput() throws Exception {
    script("jdk/bin/java", "[[ $* == -Xfoo* ]] && echo 'Unrecognized option: -Xfoo' && exit 1");
    assertEquals(
        new Outcome(
            2,
            "",
            "building Tern (first use) ...\ntern: TERN_OPTS=-Xfoo: Unrecognized option: -Xfoo\n"),
        withOptions("-Xfoo"));
  }

  @Test
  void theUsersCollectorReplacesTheDefault() throws Exception {
    script("jdk/bin/java", "printf '%s\\n' \"$@\" | grep 'GC$' || true");
    assertEquals("-XX:+UseParallelGC\n", withOptions("-Xss8m").out());
    assertEquals("-XX:+UseSerialGC\n", withOptions("-XX:+UseSerialGC -Xss8m").out());
  }

  private Outcome withOptions(String options) throws Exception {
    var builder = launcher("version");
    builder.environment().put("TERN_OPTS", options);
    return outcome(builder.start());
  }

  @Test
  void theHeapSizeIsDerivedFromMaxMemory() throws Exception {
    script(
        "jdk/bin/java", "printf '%s ' \"$@\" | grep -o -e '-X[mX][^ ]*[0-9]m\\?\\b' | tail -n 1");
    assertEquals("-XX:MaxRAMPercentage=70\n", heap("explore", "late"));
    assertEquals("-Xmx7520m\n", heap("explore", "--max-memory", "8g", "late"));
    assertEquals("-Xmx320m\n", heap("explore", "late", "--max-memory=512M"));
    assertEquals("-XX:MaxRAMPercentage=70\n", heap("explore", "late", "--max-memory", "12"));
  }

  private String heap(String... words) throws Exception {
    return outcome(start(words)).out();
  }

  @Test
  void aSignalStopsTheBuildAndMavenImmediately() throws Exception {
    script("bin/mvn", "echo $$ >'%s'; exec sleep 60".formatted(directory.resolve("pid")));
    var process = start("version");
    var pid = directory.resolve("pid");
    while (!Files.exists(pid) || Files.size(pid) == 0) {
      assertTrue(process.isAlive());
      Thread.sleep(20);
    }
    assertTrue(process.toHandle().destroy());
    assertEquals(
        new Outcome(2, "", "building Tern (first use) ...\ntern: interrupted\n"), outcome(process));
    var maven = ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()));
    assertFalse(maven.map(ProcessHandle::isAlive).orElse(false));
  }

  /// Runs a shell command in the temporary clone, after its first build.
  private Outcome shell(String command) throws Exception {
    run();
    return outcome(launcher().command("bash", "-c", command).directory(home().toFile()).start());
  }

  @ParameterizedTest
  @Tag("exhaustive")
  @ValueSource(
      strings = {
        "CDPATH=.:/usr checker/tern",
        "cd checker; bash tern",
        "sh checker/tern",
        "ln -s checker/tern link; bash link",
        "ln -s checker other; other/tern",
        "cp checker/tern checker/renamed; checker/renamed",
        "PATH=checker:$PATH tern",
        "env -u HOME checker/tern",
        "set -Cf; export SHELLOPTS; checker/tern",
        "env POSIXLY_CORRECT=1 checker/tern",
      })
  void theLauncherFindsItsHomeHoweverItIsCalled(String call) throws Exception {
    script("jdk/bin/java", "printf '%s\\n' \"$@\" | grep tern.home");
    assertEquals(new Outcome(0, "-Dtern.home=" + home() + "\n", ""), shell(call + " version"));
  }

  @ParameterizedTest
  @CsvSource({
    "checker/tern, checker/tern",
    "cd checker; bash tern, ./tern",
    "PATH=$PWD/checker:$PATH tern, tern",
    "mv checker/tern 'checker/my tern'; checker/my*, checker/my\\ tern",
  })
  void suggestedCommandsNameTheLauncherAsItWasCalled(String call, String name) throws Exception {
    script("jdk/bin/java", "printf '%s\\n' \"$@\" | grep tern.command");
    assertEquals("-Dtern.command=" + name + "\n", shell(call + " version").out());
  }

  @ParameterizedTest
  @CsvSource({
    "cp checker/tern ../bin; tern, link to the launcher instead of copying it",
    "cp -r . ../a:b; ../a:b/checker/tern, the path has a colon",
    "echo exit 1 >../jdk/bin/java; checker/tern, cannot start Tern",
    "rm checker/target/.built; mv() { false; }; export -f mv; checker/tern, the launcher failed",
  })
  void aFailureOfTheLauncherIsOneLineAndExitsWithTwo(String call, String reason) throws Exception {
    var outcome = shell(call + " version");
    assertEquals(2, outcome.status(), outcome.toString());
    assertTrue(outcome.err().matches("(building.*\n)?tern: .*" + reason + ".*\n"), outcome.err());
  }

  @Test
  void theNewestOfSeveralOldJdksIsNamed() throws Exception {
    // The launcher must not be content with the JDK that runs this test.
    Files.writeString(
        home().resolve("checker/tern"), Files.readString(SCRIPT).replace(">= 25", ">= 999"));
    Files.writeString(directory.resolve("jdk/release"), "JAVA_VERSION=\"998\"\n");
    assertTrue(run().err().contains("the newest found is 998"), run().err());
  }

  @ParameterizedTest
  @Tag("exhaustive")
  @CsvSource({
    "--help, true",
    "findings unknown-cancel, true",
    "ceph crash pom.xml, true",
    "findings, false",
    "findings --json, false",
    "findings unknown-cancel --write, false",
    "ceph crash large, false",
    "ceph log checker, false",
    "explain pom.xml, true",
    "explain pom.xml --waiting, false",
    "explain large, false",
    "validate pom.xml --spec pom.xml, true",
    "validate large, false",
    "validate -, false",
    "explore cancel, true",
    "explore late, false",
    "explore cancel --set MaxExports=9, false",
  })
  void onlyQuickCommandsRunWithoutTheOptimisingCompiler(String words, boolean quick)
      throws Exception {
    script(
        home().resolve("spec/models/manifest.json").toString(),
        "\"name\": \"cancel\",\n\"set\": \"default\"");
    Files.write(home().resolve("large"), new byte[2 << 20]);
    script("jdk/bin/java", "[[ $* == *TieredStopAtLevel=1* ]] && echo true || echo false");
    assertEquals(quick + "\n", shell("checker/tern " + words).out());
  }

  @ParameterizedTest
  @Tag("exhaustive")
  @CsvSource({
    "validate pom.xml, -Dtern.tlc.options=-XX:TieredStopAtLevel=1, true",
    "replay pom.xml, -Dtern.tlc.options, false",
    "explore Lock.java, -XX:Tier4InvocationThreshold, true",
    "fuzz Lock.java --time 1m, -XX:Tier4InvocationThreshold, true",
    "explore my.cfg, -XX:Tier4InvocationThreshold, true",
    "explore late, -XX:Tier4InvocationThreshold, false",
  })
  void aCommandGetsTheCompilerOptionsThatSuitIt(String words, String option, boolean gets)
      throws Exception {
    script("jdk/bin/java", "[[ $* == *" + option + "* ]] && echo true || echo false");
    assertEquals(gets + "\n", shell("checker/tern " + words).out());
  }
}
