package tern.tools;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the launcher with the real JDK on a tiny clone, and compares its classes after each edit
/// with those of a clean build. A script stands in for Maven.
@Tag("exhaustive")
final class RecompileTest {
  private static final Path TERN = Path.of(System.getProperty("tern.home", ".."));
  private static final String RULE = "kernel/src/main/java/k/Rule.java";
  private static final String SPARE = "kernel/src/main/java/k/Spare.java";
  private static final String MAIN = "checker/cli/src/main/java/tern/cli/Main.java";
  private static final String MAVEN = "building Tern (sources changed) ...\n";

  private final Path home;

  RecompileTest(@TempDir Path directory) throws IOException {
    home = directory.resolve("a clone");
    for (var module :
        List.of(
            "../kernel",
            "runtime",
            "engine",
            "tla",
            "examples",
            "binding",
            "ceph",
            "lab",
            "cli",
            "tools")) {
      write("checker/" + module + "/pom.xml", "");
      write("checker/" + module + "/src/main/.keep", "");
    }
    for (var file : List.of("pom.xml", "checker/tern", "checker/build.sh")) {
      Files.copy(TERN.resolve(file), home.resolve(file));
    }
    write(
        RULE,
        "package k; public class Rule { public static final int MAX = 1; public static int get() { return 10; } }");
    write(SPARE, "package k; class Spare {}");
    write(
        MAIN,
        "package tern.cli; class Main { void main() { IO.print(k.Rule.MAX + k.Rule.get()); } }");
    var maven =
        """
        #!/bin/sh
        own=checker/tools/target/classes/tern/tools
        mkdir -p checker/target/lib checker/target/processors $own && cp "$TERN/$own"/Recompile*.class $own
        for module in kernel checker/cli; do
          "$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 -g -parameters -cp kernel/target/classes \\
            -d $module/target/classes $(find $module/src -name '*.java') || exit
        done
        """;
    assertTrue(write("bin/mvn", maven).toFile().setExecutable(true));
  }

  @Test
  void aSeriesOfEditsGivesTheClassesOfACleanBuild() throws Exception {
    assertBuilds("building Tern (first use) ...\n11");
    edit("return 10;", "return new Object() { int n = 20; }.n; /* a comment */");
    assertBuilds("21");
    edit("new Object() { int n = 20; }.n", "thirty");
    assertTrue(launch("").matches("tern: the build failed.*Rule.java:1: error: .*\n"));
    edit("thirty", "30");
    assertBuilds("31");
    edit("MAX = 1", "MAX = 2");
    assertBuilds(MAVEN + "32");
    edit("int get", "long get");
    assertBuilds(MAVEN + "32");
    Files.delete(home.resolve(SPARE));
    assertBuilds(MAVEN + "32");

    var older = write("older", Files.readString(home.resolve(RULE)).replace("30", "40"));
    Files.move(
        Files.setLastModifiedTime(older, FileTime.fromMillis(0)),
        home.resolve(RULE),
        REPLACE_EXISTING);
    assertBuilds("42");

    edit("MAX = 2", "MAX = 3");
    compile(home.resolve("kernel/target/classes"), Stream.of(RULE)); // as an IDE would
    assertBuilds(MAVEN + "43");

    edit("40", "50");
    assertEquals("", launch("mv() { kill -9 $$; }; export -f mv;"));
    edit("50", "40");
    assertBuilds("building Tern (the last build is not whole) ...\n43");
  }

  private Path write(String name, String text) throws IOException {
    var file = home.resolve(name).normalize();
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  private void edit(String from, String to) throws IOException {
    write(RULE, Files.readString(home.resolve(RULE)).replace(from, to));
  }

  private String launch(String before) throws Exception {
    var builder =
        new ProcessBuilder(
            "bash", "-c", before + "PATH=$PWD/bin:$PATH exec bash checker/tern version");
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("TERN", TERN.toAbsolutePath().toString());
    builder.environment().remove("JAVA_TOOL_OPTIONS");
    try (var out =
        builder.directory(home.toFile()).redirectErrorStream(true).start().inputReader()) {
      return out.readAllAsString();
    }
  }

  private void assertBuilds(String output) throws Exception {
    assertEquals(output, launch(""));
    var clean = Files.createTempDirectory(home, "clean");
    compile(clean, Stream.of(RULE, SPARE, MAIN));
    var built = classes(home.resolve("kernel/target/classes"));
    built.putAll(classes(home.resolve("checker/cli/target/classes")));
    assertEquals(classes(clean), built);
  }

  private void compile(Path into, Stream<String> sources) {
    var files = sources.map(home::resolve).filter(Files::exists).map(Path::toString);
    var options = Stream.concat(Stream.of("-g", "-parameters", "-d", into.toString()), files);
    var javac = ToolProvider.findFirst("javac").orElseThrow();
    assertEquals(0, javac.run(System.out, System.err, options.toArray(String[]::new)));
  }

  private static Map<Path, String> classes(Path directory) throws IOException {
    var classes = new TreeMap<Path, String>();
    try (var files = Files.walk(directory)) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        classes.put(directory.relativize(file), HexFormat.of().formatHex(Files.readAllBytes(file)));
      }
    }
    return classes;
  }
}
