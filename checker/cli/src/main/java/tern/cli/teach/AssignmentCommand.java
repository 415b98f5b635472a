package tern.cli.teach;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tern.cli.command.Subcommand;
import tern.harness.Verdict;
import tern.support.Suggestions;
import tern.support.TextFiles;
import tern.support.UserError;

/// The command `tern assignment`, which copies a template into a new Maven project.
@Command(
    name = "assignment",
    description = {
      "Writes a programming assignment as a Maven project.",
      "The project has a task, a skeleton and JUnit tests, and needs Java 25. No file is "
          + "overwritten. Without arguments, lists the assignments.",
      "Exit code: 0 if the project is written, 2 for an error.",
    },
    footer = {"  tern assignment", "  tern assignment rpc my-rpc"})
public final class AssignmentCommand extends Subcommand {
  @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "The assignment.")
  private @Nullable String name;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "DIR",
      description = "The project's directory (default: NAME).")
  private @Nullable Path directory;

  @Override
  protected Verdict run() {
    try {
      var titles = AssignmentTemplates.titles();
      if (name == null) {
        titles.forEach((it, title) -> print("%-6s%s".formatted(it, title)));
      } else if (titles.containsKey(name)) {
        write(
            AssignmentTemplates.project(name),
            Objects.requireNonNullElse(directory, Path.of(name)));
      } else {
        var hint = Suggestions.hint(name, titles.keySet(), "tern assignment lists");
        throw new UserError("no such assignment: " + name + hint);
      }
    } catch (IOException e) {
      throw TextFiles.unreadable(AssignmentTemplates.directory().toString(), e);
    }
    return Verdict.PASSED;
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
    print(
        "The task is in %s. Run mvn -q test in its directory."
            .formatted(project.resolve(AssignmentTemplates.TASK)));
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
