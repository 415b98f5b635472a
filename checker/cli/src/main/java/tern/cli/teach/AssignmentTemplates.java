package tern.cli.teach;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import tern.binding.Installation;
import tern.cli.command.Release;
import tern.cli.html.BuiltPage;
import tern.engine.page.TraceFiles;
import tern.harness.Stage;
import tern.support.ClassOrigin;
import tern.support.TextFiles;

/// Makes the files of a student's project from the template of an assignment.
public final class AssignmentTemplates {
  /// The name of the file that sets the task.
  static final String TASK = "README.md";

  private AssignmentTemplates() {}

  static Path directory() {
    return Installation.home().resolve("checker/assignments/templates");
  }

  /// Returns the heading of each assignment's task, by the assignment's name.
  public static Map<String, String> titles() throws IOException {
    var titles = new TreeMap<String, String>();
    try (var all = Files.newDirectoryStream(directory(), it -> Files.exists(it.resolve(TASK)))) {
      for (var it : all) {
        var heading = TextFiles.read(it.resolve(TASK)).lines().findFirst().orElse("");
        titles.put(it.getFileName().toString(), heading.replaceFirst("# ", ""));
      }
    }
    return titles;
  }

  /// Returns the content of each file of a project, by its relative path.
  public static Map<String, byte[]> project(String name) throws IOException {
    var files = filesIn(directory().resolve(name));
    var pom = TextFiles.read(directory().resolve("pom.template.xml"));
    files.put(
        "pom.xml",
        pom.replace("@name@", name).replace("@version@", Release.VERSION).getBytes(UTF_8));
    files.put(".gitignore", "target/\n".getBytes(UTF_8));
    files.put("lib/tern-engine.jar", engineJar());
    files.put("src/test/resources/" + TraceFiles.VIEWER, BuiltPage.viewer().getBytes(UTF_8));
    return files;
  }

  /// Returns a zip archive of files, each with `prefix` before its path.
  public static byte[] zip(String prefix, Map<String, byte[]> files) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var zip = new ZipOutputStream(bytes)) {
      for (var file : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(prefix + file.getKey()));
        zip.write(file.getValue());
      }
    }
    return bytes.toByteArray();
  }

  /// Returns the jar of the running engine. A clone runs from classes, which are packed first.
  private static byte[] engineJar() throws IOException {
    var engine = ClassOrigin.of(Stage.class);
    return Files.isDirectory(engine) ? zip("", filesIn(engine)) : Files.readAllBytes(engine);
  }

  /// Returns the content of each file below a directory, by its relative path.
  private static Map<String, byte[]> filesIn(Path root) throws IOException {
    var files = new TreeMap<String, byte[]>();
    try (var all = Files.walk(root)) {
      for (var file : all.filter(Files::isRegularFile).toList()) {
        files.put(root.relativize(file).toString().replace('\\', '/'), Files.readAllBytes(file));
      }
    }
    return files;
  }
}
