package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.cli.MainTest.tern;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceFileTest {
  private static final String COUNTER =
      """
      /* package wrong; */
      package school.lab;

      import java.util.List;
      import tern.checker.engine.Step;
      import tern.harness.*;

      public record Counter() implements StateMachine<Integer, String> {
        public Integer initial() { return 0; }

        public List<Step<Integer, String>> steps(Integer n) {
          return n < 5 ? List.of(new Step<>("Add", n + 1)) : List.of();
        }

        public List<Property<Integer>> properties() {
          return List.of(Property.always("Small", n -> n < Limit.VALUE));
        }
      }
      """;

  @TempDir private Path directory;

  private String write(String name, String text) throws IOException {
    var file = directory.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    return Files.writeString(file, text).toString();
  }

  private static String limit(String value) {
    return "package school.lab; class Limit { static final int VALUE = " + value + "; }";
  }

  @Test
  void aSourceIsCompiledWithItsPackageTreeAndItsTraceReplays() throws IOException {
    var counter = write("school/lab/Counter.java", "\uFEFF" + COUNTER.replace("\n", "\r\n"));
    write("school/lab/Limit.java", "\uFEFF" + limit("school.Sizes.SMALL"));
    write("school/Sizes.java", "package school; public interface Sizes { int SMALL = 3; }");
    write("school/lab/Unused.java", "not Java");
    var trace = directory.resolve("trace.ndjson").toString();

    var found = tern("explore", counter, "--format", "ndjson", "--output", trace);
    var explained = tern("explain", trace);

    assertEquals(1, found.status(), found.err());
    assertTrue(explained.out().contains("Small does not hold"), explained.toString());
  }

  @Test
  void theOneProtocolOfACompactSourceFileIsChecked() throws IOException {
    var source = COUNTER.replace("package school.lab;", "").replace("Limit.VALUE", "3");
    var found = tern("explore", write("Compact.java", source + "void main() {}"));
    assertTrue(found.out().contains("Small does not hold after 3 steps"), found.toString());
  }

  @Test
  void aClassWithPreviewFeaturesGetsTheOptionThatItNeeds() throws IOException {
    var source =
        write(
            "Preview.java",
            "class Preview { boolean small(long n) { return n instanceof int _; } }");
    var release = String.valueOf(Runtime.version().feature());
    var quiet = OutputStream.nullOutputStream();
    ToolProvider.getSystemJavaCompiler()
        .run(null, quiet, quiet, "-proc:none", "--enable-preview", "--source", release, source);
    var refused = tern("explore", "Preview", "--class-path", directory.toString());
    assertTrue(refused.err().contains("set TERN_OPTS=--enable-preview"), refused.toString());
  }

  @Test
  void anErrorInASourceBesideTheFileIsShownAsJavacWritesIt() throws IOException {
    var counter = write("Counter.java", COUNTER);
    var limit = write("Limit.java", limit("\"three\""));

    var outcome = tern("check", counter);

    assertEquals(2, outcome.status());
    assertTrue(outcome.err().startsWith(limit + ":1: error: incompatible types"), outcome.err());
    assertTrue(outcome.err().endsWith("tern: " + counter + " does not compile\n"), outcome.err());
  }

  @Test
  void aFileMustBeNamedAfterItsClass() throws IOException {
    var outcome = tern("explore", write("Draft.java", limit("3")));

    assertEquals(2, outcome.status());
    assertTrue(outcome.err().contains("declares no class school.lab.Draft"), outcome.err());
  }

  /// Returns the source of a protocol with one state, whose only invariant is `test`.
  private static String idle(String test) {
    return COUNTER.replace("n < 5", "false").replace("n < Limit.VALUE", test);
  }

  @Test
  void aResourceBesideTheSourceIsFound() throws IOException {
    write("school/lab/limit.txt", "");
    var counter =
        write("school/lab/Counter.java", idle("Counter.class.getResource(\"limit.txt\") != null"));

    assertEquals(0, tern("explore", counter).status());
  }

  @Test
  void aTraceReopensIfThePathOfItsModelHasAQuotationMarkAndABackslash() throws IOException {
    var counter = write("the \"l\\ab\"/Counter.java", COUNTER.replace("Limit.VALUE", "1"));
    var trace = directory.resolve("trace.ndjson").toString();
    tern("explore", counter, "--format", "ndjson", "--output", trace);

    assertTrue(tern("explain", trace).out().contains("Small does not hold"));
  }

  @Test
  void aTraceFromWindowsFindsItsSource() throws IOException {
    var counter = write("lab/Counter.java", COUNTER.replace("Limit.VALUE", "1"));
    var written = tern("explore", counter, "--format", "ndjson").out();
    var trace = write("trace.ndjson", written.replace("/", "\\\\"));

    assertTrue(tern("explain", trace).out().contains("Small does not hold"));
  }

  @Test
  @Tag("exhaustive")
  void aPreviewFeatureCompilesIfTheJvmEnablesIt() throws Exception {
    var counter = write("Counter.java", idle("n instanceof int small && 1L instanceof int one"));

    assertEquals(
        0, TernProcess.start(List.of("--enable-preview"), List.of("explore", counter)).waitFor());
  }

  @Test
  @Tag("exhaustive")
  void theTimeLimitAppliesToADefinitionThatHangs() throws Exception {
    var source =
        write(
            "Hangs.java",
            """
            public record Hangs() implements tern.harness.ActorSystem<String> {
              public void define(tern.harness.Actors<String> system) {
                new java.util.concurrent.Semaphore(0).acquireUninterruptibly();
              }
            }
            """);
    var process =
        TernProcess.start(
            List.of("-Dtern.patience=500"), List.of("explore", source, "--time", "1s"));

    assertTrue(
        String.valueOf(process.errorReader().readLine()).contains("Hangs.define(Hangs.java:3)"));
    assertEquals(2, process.waitFor());
  }

  @Test
  @Tag("exhaustive")
  void aKilledCommandLeavesNoClasses() throws Exception {
    var counter =
        write("Counter.java", COUNTER.replace("n < 5", "true").replace("Limit.VALUE", "1"));
    var temporary = Files.createDirectory(directory.resolve("tmp"));
    var process =
        TernProcess.start(List.of("-Djava.io.tmpdir=" + temporary), List.of("explore", counter));
    assertTrue(process.inputReader().lines().anyMatch(it -> it.contains("Small does not hold")));
    assertEquals(1, temporary.toFile().list().length);

    process.destroyForcibly().waitFor();

    while (temporary.toFile().list().length > 0) {
      Thread.sleep(10); // the test's time limit ends this loop
    }
  }

  @Test
  @Tag("exhaustive")
  void aTraceThatCannotTellTwoOutcomesApartIsWrittenWithAWarning() throws Exception {
    var source =
        write(
            "Typed.java",
            """
            import java.util.List;
            import tern.checker.engine.Step;

            public record Typed() implements tern.harness.StateMachine<Typed.State, String> {
              sealed interface Entry {}
              record Lock(String type) implements Entry {}
              record State(Entry held) {}

              public State initial() { return new State(new Lock("none")); }

              public List<Step<State, String>> steps(State now) {
                return List.of(new Step<>("Acquire", new State(new Lock("read"))), new Step<>("Acquire", new State(new Lock("write"))));
              }
            }
            """);
    var process =
        TernProcess.start(
            List.of(), List.of("find", source, "held.type = \"read\"", "--format", "ndjson"));

    assertTrue(
        String.valueOf(process.errorReader().readLine()).startsWith("Warning: two outcomes"));
    assertEquals(0, process.waitFor());
  }
}
