package tern.cli.lab;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;
import tern.ceph.findings.Release;
import tern.cli.command.Subcommand;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.engine.text.Text;
import tern.harness.Verdict;
import tern.lab.host.Installer;
import tern.support.StatusLine;

/// The command `tern ceph install`, which unpacks a Ceph release into the user's cache directory.
@Command(
    name = "install",
    description = {
      "Unpacks Debian's packages of a Ceph release into the cache.",
      "Downloads the packages with apt, and checks their signatures. Installs nothing on this"
          + " machine, and does not need root. To remove a release, delete its directory.",
      "Exit code: 0 the release is installed; 2 bad input or environment.",
    },
    footer = "  tern ceph install reef")
final class CephInstallCommand extends Subcommand {
  private static final int BAR_WIDTH = 30;

  @Parameters(
      paramLabel = "RELEASE",
      converter = ReleaseName.class,
      description = "The release to install: ${COMPLETION-CANDIDATES}.")
  private Release release = Release.REEF;

  @Topic(Heading.CEPH)
  @Option(
      names = "--mirror",
      paramLabel = "URL",
      description = "Download from the Debian mirror at URL (default: the one that apt uses).")
  private @Nullable String mirror;

  @Topic(Heading.CEPH)
  @Option(
      names = "--keyring",
      paramLabel = "FILE",
      description =
          "Check Debian's signatures with the keys in FILE (default: those of the package"
              + " debian-archive-keyring).")
  private @Nullable Path keyring;

  /// A parser for the name of a release.
  static final class ReleaseName implements ITypeConverter<Release> {
    @Override
    public Release convert(String name) {
      for (var release : Release.values()) {
        if (release.toString().equalsIgnoreCase(name)) {
          return release;
        }
      }
      throw new TypeConversionException(
          "'"
              + name
              + "' is not a release that Tern can install; use nautilus, pacific, reef or tentacle");
    }
  }

  @Override
  protected Verdict run() {
    var installer = Installer.forUser();
    if (keyring != null) {
      installer = new Installer(installer.cache(), installer.programs(), keyring.toAbsolutePath());
    }
    if (!installer.has(release)) {
      print("Installing Ceph %s from Debian %s ...".formatted(release, release.suite()));
      try (var progress = new StatusLine()) {
        installer.install(
            release,
            Optional.ofNullable(mirror),
            (activity, done) -> progress.show(() -> bar(done) + " " + activity),
            line -> {
              progress.clear();
              note(line);
            });
      }
    }
    print("Ceph %s is installed in %s".formatted(release, installer.root(release).directory()));
    return Verdict.PASSED;
  }

  static String bar(double done) {
    int filled = Math.clamp((long) (done * BAR_WIDTH), 0, BAR_WIDTH);
    return Text.format(
        "[%s%s] %3.0f%%", "#".repeat(filled), " ".repeat(BAR_WIDTH - filled), 100 * done);
  }
}
