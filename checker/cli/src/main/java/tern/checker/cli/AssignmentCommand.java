package tern.checker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tern.checker.binding.Installation;
import tern.harness.Stage;
import tern.tla.UserError;
import tern.tla.support.Suggestions;
import tern.tla.support.TextFiles;

/// The command `tern assignment`, which copies a template into a new Maven project.
@Command(
    name = "assignment",
    description = {
      "Writes a programming assignment as a Maven project.",
      "The project has a task, a skeleton and JUnit tests, and needs Java 21. No file is "
          + "overwritten. Without arguments, lists the assignments.",
      "Exit code: 0 if the project is written, 2 for an error.",
    },
    footer = {"  tern assignment", "  tern assignment rpc my-rpc"})
final class AssignmentCommand extends Subcommand {
  private static final String TASK = "README.md";

  @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "The assignment.")
  private @Nullable String name;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "DIR",
      description = "The project's directory (default: NAME).")
  private @Nullable Path directory;

  @Override
  boolean run() {
    var templates = Installation.home().resolve("checker/assignments/templates");
    try {
      var titles = titles(templates);
      if (name == null) {
        titles.forEach((it, title) -> print("%-6s%s".formatted(it, title)));
      } else if (titles.containsKey(name)) {
        write(project(templates, name), Objects.requireNonNullElse(directory, Path.of(name)));
      } else {
        var hint = Suggestions.hint(name, titles.keySet(), "tern assignment lists");
        throw new UserError("no such assignment: " + name + hint);
      }
    } catch (IOException e) {
      throw TextFiles.unreadable(templates.toString(), e);
    }
    return true;
  }

  /// Returns the heading of each assignment's task, by the assignment's name.
  private static Map<String, String> titles(Path templates) throws IOException {
    var titles = new TreeMap<String, String>();
    try (var all = Files.newDirectoryStream(templates, it -> Files.exists(it.resolve(TASK)))) {
      for (var it : all) {
        var heading = TextFiles.read(it.resolve(TASK)).lines().findFirst().orElse("");
        titles.put(it.getFileName().toString(), heading.replaceFirst("# ", ""));
      }
    }
    return titles;
  }

  private static Map<String, byte[]> project(Path templates, String name) throws IOException {
    var files = filesIn(templates.resolve(name));
    var pom = TextFiles.read(templates.resolve("pom.template.xml"));
    files.put(
        "pom.xml", pom.replace("@name@", name).replace("@version@", Main.VERSION).getBytes(UTF_8));
    files.put("lib/tern-engine.jar", engineJar());
    return files;
  }

  /// Returns the jar of the running engine. A clone runs from classes, which are packed first.
  private static byte[] engineJar() throws IOException {
    var source = Stage.class.getProtectionDomain().getCodeSource().getLocation();
    var engine = Path.of(URI.create(source.toString()));
    if (!Files.isDirectory(engine)) {
      return Files.readAllBytes(engine);
    }
    var bytes = new ByteArrayOutputStream();
    try (var jar = new JarOutputStream(bytes)) {
      for (var file : filesIn(engine).entrySet()) {
        jar.putNextEntry(new JarEntry(file.getKey()));
        jar.write(file.getValue());
      }
    }
    return bytes.toByteArray();
  }

  /// Returns the content of each file below a directory, by its relative path.
  private static Map<String, byte[]> filesIn(Path root) throws IOException {
    var files = new TreeMap<String, byte[]>();
    try (var all = Files.walk(root)) {
      for (var file : all.filter(Files::isRegularFile).toList()) {
        files.put(root.relativize(file).toString(), Files.readAllBytes(file));
      }
    }
    return files;
  }

  private void write(Map<String, byte[]> files, Path project) {
    files.keySet().forEach(it -> requireFree(project.resolve(it)));
    files.forEach((relative, content) -> {
      var file = project.resolve(relative);
      try {
        Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
        Files.write(file, content, CREATE_NEW);
      } catch (IOException e) {
        throw new UserError("cannot write " + file + ": " + TextFiles.reason(e), e);
      }
    });
    print("The task is in %s. Run mvn test in its directory.".formatted(project.resolve(TASK)));
  }

  /// Throws if a file exists, or if anything but a directory is in the place of one above it.
  private static void requireFree(Path file) {
    for (var it = file; it != null; it = it.getParent()) {
      if (Files.exists(it, NOFOLLOW_LINKS) && (it.equals(file) || !Files.isDirectory(it))) {
        throw new UserError(it + " exists, so nothing was written; choose another directory");
      }
    }
  }
}
