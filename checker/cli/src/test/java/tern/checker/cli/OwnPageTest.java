package tern.checker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that the examples in the tutorial on a user's own protocol compile, and that its commands
/// print the output shown.
final class OwnPageTest {
  private static final Path PAGE =
      Path.of(System.getProperty("tern.home", "..")).resolve("docs/your-own.md");
  private static final Pattern FILE =
      Pattern.compile("(?ms)`(?<name>src/[^`]+)`:\\n\\n```\\w+\\n(?<text>.*?)^```$");
  private static final Pattern COMMAND =
      Pattern.compile("(?m)^\\$ tern (?<words>.*)\\n(?<output>(?:(?!\\$ |```).*\\n)*)");

  @TempDir private Path project = Path.of("");

  @Test
  void theExampleDoesWhatThePageSays() throws Exception {
    var page = Files.readString(PAGE);
    var classes = project.resolve("target/classes").toString();
    compile(write(page), classes);
    var expected = new StringBuilder();
    var actual = new StringBuilder();
    int commands = 0;
    for (var command : COMMAND.matcher(page).results().toList()) {
      commands++;
      var words = new ArrayList<>(TranscriptTest.split(command.group("words")));
      words.addAll(List.of("--class-path", classes));
      expected.append(command.group());
      actual.append("$ tern ").append(command.group("words")).append('\n');
      actual.append(TranscriptTest.run(words).replaceFirst("\\[exit 1]\n$", ""));
    }
    assertEquals(expected.toString(), actual.toString());
    assertEquals(3, commands);
  }

  /// Writes the files that the tutorial shows, and returns the paths of the Java sources among
  /// them.
  private List<String> write(String page) throws Exception {
    var sources = new ArrayList<String>();
    for (var file : FILE.matcher(page).results().toList()) {
      var path = project.resolve(file.group("name"));
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.group("text"));
      if (path.toString().endsWith(".java")) {
        sources.add(path.toString());
      }
    }
    return sources;
  }

  private static void compile(List<String> sources, String classes) {
    var options =
        List.of("-proc:none", "-cp", System.getProperty("java.class.path"), "-d", classes);
    var arguments = new ArrayList<>(options);
    arguments.addAll(sources);
    var errors = new ByteArrayOutputStream();
    ToolProvider.getSystemJavaCompiler()
        .run(null, errors, errors, arguments.toArray(new String[0]));
    assertEquals("", errors.toString(UTF_8));
  }
}
