package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tern.cli.html.PageFile;

/// Runs `tern page --lesson` with stand-ins for the two built pages.
@Isolated
final class LessonOptionTest {
  private static final String DATA = "<script type=\"application/json\" id=\"data\">%s</script>";

  @TempDir private Path directory = Path.of("");
  private final StringWriter said = new StringWriter();

  private int page(String settings, String... options) throws IOException {
    try (var home = new TemporaryHome(directory)) {
      Files.createDirectory(home.file("page"));
      home.write("page/viewer.html", "viewer" + DATA.formatted(""));
      home.write(
          "page/tern.html", "kernel" + DATA.formatted("{\"findings\":[1],\"glossary\":[2]}"));
      home.write("a.md", "# A </script>\n## Try it\n" + settings + "\n\nDo it.");
      var rest = Stream.of("--lesson", home.file("a.md"), "--output", home.file("a.html"));
      var words =
          Stream.of(Stream.of("page"), Stream.of(options), rest)
              .flatMap(it -> it.map(Object::toString));
      var writer = new PrintWriter(said, true);
      return Main.execute(
          Main.commandLine().setOut(writer).setErr(writer), words.toArray(String[]::new));
    }
  }

  private String written() throws IOException {
    return Files.readString(directory.resolve("a.html"));
  }

  @Test
  void aLessonOnAClassNeedsNoKernel() throws IOException {
    assertEquals(
        0, page("- model: two-phase-commit\n- set: managers=1\n- goal: AllCommitted holds"));
    assertEquals(
        directory.resolve("a.md") + ": checked by search: Try it takes 4 steps",
        said.toString().strip());
    assertTrue(written().startsWith("viewer"));
    var data = PageFile.dataOf(written());
    assertEquals("two-phase-commit", data.path("title").asString());
    assertEquals("A </script>", data.at("/lessons/0/title").asString());
  }

  @Test
  void aLessonOnASourceFileIsNamedAfterItsClass() throws IOException {
    var source =
        Files.writeString(
            directory.resolve("Lamp.java"),
            """
            import tern.harness.*;
            public record Lamp() implements ActorSystem<String> {
              record Bulb() implements Actor<Boolean, String> {
                public Boolean start(Context<String> me) { return false; }
                public void steps(Boolean on, Steps<Boolean, String> steps) { steps.add("Flip", me -> !on); }
                public Boolean receive(Boolean on, Address from, String text, Context<String> me) { return on; }
              }
              public void define(Actors<String> system) { system.add("bulb", new Bulb()); }
            }
            """);
    assertEquals(0, page("- goal: bulb = TRUE", source.toString()), said::toString);
    assertEquals("Lamp", PageFile.dataOf(written()).path("title").asString());
  }

  @Test
  void aLessonMayNameAModelBesideAClassPath() throws IOException {
    assertEquals(
        0,
        page("- model: tiny\n- goal: r1 importing /a", "--class-path", directory.toString()),
        said::toString);
    assertTrue(written().startsWith("kernel"));
  }

  @Test
  void aLessonOnCephHasTheKernelAndTheCommandsSettings() throws IOException {
    assertEquals(
        0,
        page("- goal: r1 importing /a", "tiny", "--protocol", "sound", "--set", "MaxPins=0"),
        said::toString);
    assertTrue(written().startsWith("kernel"));
    var data = PageFile.dataOf(written());
    assertEquals(
        List.of("all", "MaxPins=0", "tiny", "2", ""),
        Stream.of(
                "/lessons/0/parts/try/repairs",
                "/lessons/0/parts/try/set",
                "/models/0/name",
                "/glossary/0",
                "/findings/0")
            .map(it -> data.at(it).asString(""))
            .toList());
  }

  @Test
  void aWrongLessonWritesNoPage() throws IOException {
    assertEquals(2, page("- goal: r1 sleeps", "tiny"));
    assertEquals(1, said.toString().lines().count());
    assertTrue(said.toString().contains("a.md:3: goal: "), said::toString);
    assertFalse(Files.exists(directory.resolve("a.html")));
  }
}
