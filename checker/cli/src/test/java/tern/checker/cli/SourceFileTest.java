package tern.checker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.checker.cli.MainTest.tern;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
}
