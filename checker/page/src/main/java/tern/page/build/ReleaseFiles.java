package tern.page.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import tern.cli.html.PageFile;
import tern.cli.teach.AssignmentTemplates;

/// Writes the files of a release that lie beside the distribution: the course and the assignments.
public final class ReleaseFiles {
  private ReleaseFiles() {}

  /// Writes the files. Their paths begin with `args[0]`, such as `checker/target/tern-1.2`.
  public static void main(String[] args) throws IOException {
    Files.writeString(Path.of(args[0] + "-course.html"), PageFile.lessons());
    for (var name : AssignmentTemplates.titles().keySet()) {
      var zip = AssignmentTemplates.zip(name + "/", AssignmentTemplates.project(name));
      Files.write(Path.of(args[0] + "-" + name + ".zip"), zip);
    }
  }
}
