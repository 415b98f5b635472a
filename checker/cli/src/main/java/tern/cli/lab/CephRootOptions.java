package tern.cli.lab;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tern.ceph.findings.Release;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.lab.host.CephRoot;
import tern.lab.host.Installer;
import tern.support.UserError;

/// The options that choose the Ceph of a throw-away cluster.
final class CephRootOptions {
  @Topic(Heading.CEPH)
  @Option(
      names = "--release",
      paramLabel = "RELEASE",
      converter = CephInstallCommand.ReleaseName.class,
      description =
          "Use the installed RELEASE: ${COMPLETION-CANDIDATES} (default: the oldest installed one).")
  private @Nullable Release release;

  @Topic(Heading.CEPH)
  @Option(
      names = "--ceph-root",
      paramLabel = "DIR",
      description =
          "Use the Ceph in the root file system DIR, such as an unpacked container image (default:"
              + " an installed release).")
  private @Nullable Path cephRoot;

  CephRoot root() {
    if (cephRoot != null && release != null) {
      throw new UserError("--ceph-root cannot be combined with --release");
    } else if (cephRoot != null) {
      return CephRoot.at(cephRoot);
    }
    var installer = Installer.forUser();
    return installer.root(
        Optional.ofNullable(release)
            .or(() -> Stream.of(Release.values()).filter(installer::has).findFirst())
            .orElseThrow(() ->
                new UserError(
                    "no Ceph is installed in %s: run tern ceph install reef, or use --ceph-root DIR"
                        .formatted(installer.cache()))));
  }
}
