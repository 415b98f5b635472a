package tern.lab.host;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjDoubleConsumer;
import java.util.regex.Pattern;
import tern.ceph.findings.Release;
import tern.support.Cleanup;
import tern.support.TextFiles;
import tern.support.UserError;

/// Unpacks Debian's Ceph packages into a directory for each release. That directory appears only
/// when it is complete.
///
/// @param cache the parent of the releases' directories
/// @param keyring the keys with which Debian signs its archive
public record Installer(Path cache, Programs programs, Path keyring) {
  static final String DISK_FULL = "No space left on device";
  static final String WITHOUT_APT =
      "install apt, or unpack a container image of Ceph and pass it to tern ceph reproduce"
          + " --ceph-root DIR";

  private static final Pattern MDS_PACKAGE = Pattern.compile("^ceph-mds_(?:\\d+%3a)?([\\d.]*\\d)");

  /// Ceph, the tools that set up the cluster's network, and the root's top-level directories.
  private static final List<String> PACKAGES =
      List.of(
          "ceph-mon",
          "ceph-osd",
          "ceph-mds",
          "python3-cephfs",
          "python3-rados",
          "nftables",
          "iproute2",
          "base-files");

  /// Returns the installer for the user's cache directory, which the launcher passes in the system
  /// property `tern.cache`.
  public static Installer forUser() {
    var cache = System.getProperty("tern.cache", "");
    if (cache.isEmpty()) {
      throw new UserError("there is no cache directory for Ceph: set HOME or XDG_CACHE_HOME");
    }
    return new Installer(
        Path.of(cache, "ceph").toAbsolutePath(),
        Programs.onPath(),
        Path.of("/usr/share/keyrings/debian-archive-keyring.gpg"));
  }

  public Path directory(Release release) {
    return cache.resolve(release.toString());
  }

  public boolean has(Release release) {
    return Files.isDirectory(directory(release));
  }

  /// Returns the root of an installed release, or throws a [UserError].
  public CephRoot root(Release release) {
    if (!has(release)) {
      throw new UserError(
          "%1$s is not installed in %2$s: run tern ceph install %1$s, or set XDG_CACHE_HOME to the cache that has it"
              .formatted(release, cache));
    }
    try {
      return CephRoot.at(directory(release));
    } catch (UserError e) {
      throw new UserError(
          "%s is incomplete: delete it, and run tern ceph install %s"
              .formatted(directory(release), release),
          e);
    }
  }

  /// Installs a release, unless it is installed. Waits for any other process that installs it.
  ///
  /// @param mirror the mirror's URL, or empty for this machine's Debian mirror
  /// @param progress receives the current activity, and the fraction of it that is done
  /// @param notes receives a line if the suite has another version than that of the recorded runs
  public void install(
      Release release,
      Optional<String> mirror,
      ObjDoubleConsumer<String> progress,
      Consumer<String> notes) {
    var apt = new Apt(programs, keyring, mirror);
    var dpkgDeb = programs.require("dpkg-deb", WITHOUT_APT);
    try {
      Files.createDirectories(cache);
      // The packages contain set-user-ID programs, which other users must not reach.
      Files.setPosixFilePermissions(cache, PosixFilePermissions.fromString("rwx------"));
      try (var lockFile = FileChannel.open(cache.resolve(release + ".lock"), CREATE, WRITE);
          var _ = lockFile.lock()) {
        if (!has(release)) {
          var work = cache.resolve(release + ".partial");
          progress.accept("reading the list of packages", 0);
          var files =
              apt.download(
                  release.suite(), PACKAGES, work, done -> progress.accept("downloading", done));
          checkVersion(release, files, notes);
          unpack(dpkgDeb, files, work.resolve("root"), progress);
          Files.move(work.resolve("root"), directory(release));
          Cleanup.delete(work);
        }
      }
    } catch (IOException e) {
      throw new UserError(
          "cannot write to %s (%s): free 1 GB there, or set XDG_CACHE_HOME to another directory"
              .formatted(cache, TextFiles.reason(e)),
          e);
    }
  }

  /// Checks the version in the name of the package `ceph-mds`, since Debian's testing suite moves.
  private static void checkVersion(Release release, List<Path> files, Consumer<String> notes) {
    var version =
        files.stream()
            .flatMap(file -> MDS_PACKAGE.matcher(String.valueOf(file.getFileName())).results())
            .map(name -> name.group(1))
            .findFirst()
            .orElse("of an unknown version");
    if (!release.includes(version)) {
      throw new UserError(
          "Debian %s now has Ceph %s, which is not %s: name a snapshot of Debian that has Ceph %s with --mirror URL"
              .formatted(release.suite(), version, release.title(), release.version()));
    } else if (!version.equals(release.version())) {
      notes.accept(
          "Debian %s now has Ceph %s; Tern's verdicts are for %s"
              .formatted(release.suite(), version, release.version()));
    }
  }

  private static void unpack(
      String dpkgDeb, List<Path> files, Path root, ObjDoubleConsumer<String> progress)
      throws IOException {
    Cleanup.delete(root);
    Files.createDirectories(root);
    double total = files.stream().mapToLong(file -> file.toFile().length()).sum();
    long done = 0;
    for (var file : files) {
      progress.accept("unpacking", done / total);
      var result = Programs.run(List.of(dpkgDeb, "-x", file.toString(), root.toString()));
      if (result.failed()) {
        // A truncated write is reported in several ways, so the free space is the better evidence.
        boolean full = result.mentions(DISK_FULL) || root.toFile().getUsableSpace() < 1 << 20;
        Cleanup.delete(root);
        if (full) {
          throw new IOException(DISK_FULL);
        }
        Files.delete(file);
        throw new UserError(
            "cannot unpack %s; run the command again to download it afresh (%s)"
                .formatted(file.getFileName(), result.complaint()));
      }
      done += Files.size(file);
    }
  }
}
