package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.binding.Installation;
import tern.cli.html.PageFile;
import tools.jackson.databind.json.JsonMapper;

/// Opens the lessons and saved traces of a released version, with stand-ins for the built pages.
@Isolated
final class ReleasedPagesTest {
  private static final String RELEASED = "src/test/resources/released/";
  private static final String PAGE =
      "<script type=\"application/json\" id=\"data\">{\"glossary\":[]}</script>";

  @TempDir private Path directory = Path.of("");

  private String page(String words) throws IOException {
    var cancel = Files.readString(Installation.models().resolve("cancel.cfg"));
    try (var home = new TemporaryHome(directory)) {
      Files.createDirectory(home.file("page"));
      home.write("page/viewer.html", PAGE);
      home.write("page/tern.html", PAGE);
      home.write("spec/models/cancel.cfg", cancel);
      return MainTest.tern(0, "page --output TMP/a.html " + words, directory).toString();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "3c3f7c36/page/actors.json",
        "3c3f7c36/page/simulation.json",
        "8bbea781/page/rpc.json",
        "8bbea781/page/raft.json"
      })
  void theTraceOfAFailedTestIsEmbeddedWhole(String name) throws IOException {
    page(RELEASED + name);
    assertEquals(
        JsonMapper.shared().readTree(Path.of(RELEASED, name)).required("graph"),
        PageFile.dataOf(Files.readString(directory.resolve("a.html"))).requiredAt("/graphs/0"));
  }

  @Test
  void aLessonOnCephHasTheSameSolutions() throws IOException {
    var said = page("--lesson " + RELEASED + "3c3f7c36/lesson/2-cancel.md");
    assertTrue(said.matches("(?s).*takes 7 steps.*\\(no\\).*"), said);
  }

  @Test
  void aLessonOnAClassHasTheSameSolutions() throws IOException {
    String[] options = {"-d", directory.toString(), RELEASED + "3c3f7c36/program/Tally.java"};
    assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, options));
    var said = page("Tally --class-path TMP --lesson " + RELEASED + "3c3f7c36/lesson/1-tally.md");
    assertTrue(said.matches("(?s).*takes 4 steps.*\\(no\\).*takes 4 steps.*"), said);
  }

  @Test
  @Tag("exhaustive")
  void theLessonsOnASourceFileAndOnAnExampleHaveTheSameSolutions() throws IOException {
    var said =
        page(
            "@program/Payments.java --lesson @lesson/1-payments.md @lesson/2-raft.md"
                .replace("@", RELEASED + "8bbea781/"));
    assertTrue(said.matches("(?s).*takes 3 steps.*\\(no\\).*takes 4 steps.*takes 7 steps.*"), said);
  }
}
