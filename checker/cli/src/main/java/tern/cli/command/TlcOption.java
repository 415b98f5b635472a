package tern.cli.command;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tern.cli.command.Topic.Heading;
import tern.support.FilesInUse;
import tern.tla.tlc.TlcJar;

/// The option `--tlc`, which selects the TLC jar to run.
public final class TlcOption {
  @Topic(Heading.TLC)
  @Option(
      names = "--tlc",
      paramLabel = "JAR",
      description = "Run TLC from JAR, a tla2tools.jar (default: the bundled TLC).")
  private @Nullable Path path;

  public TlcJar jar() {
    if (path == null) {
      return TlcJar.bundled();
    }
    var jar = TlcJar.at(path);
    FilesInUse.reading(path);
    return jar;
  }
}
