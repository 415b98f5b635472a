package tern.lab.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tern.support.UserError;

/// Downloads Debian packages with apt. Uses private state directories, so it changes nothing in
/// this machine's package system.
final class Apt {
  private static final Pattern MIRROR = Pattern.compile("[a-z+]+:/[^\\s\\[\\]#\"]+");
  private static final Pattern PERCENTAGE = Pattern.compile("dlstatus:\\d+:([\\d.]+):.*");
  private static final Pattern DEBIAN_SOURCE =
      Pattern.compile(
          "(\\S+) main (bullseye|bookworm|trixie|forky|duke|sid|(old)*stable|testing|unstable)");

  /// Overrides this machine's configuration, apart from its network settings such as a proxy. The
  /// hooks are cleared because they would update the machine's own caches.
  private static final String CONFIGURATION =
      """
      #clear APT::Update;
      #clear APT::Install;
      #clear APT::Architectures;
      #clear APT::Default-Release;
      #clear AptCli::Hooks;
      #clear DPkg;
      APT::Update::Error-Mode "any";
      APT::Get::AllowUnauthenticated "false";
      APT::Install-Recommends "false";
      APT::Install-Suggests "false";
      APT::Status-Fd "1";
      Acquire::AllowInsecureRepositories "false";
      Acquire::Languages "none";
      Acquire::Retries "3";
      """;

  private final String aptGet;
  private final Path keyring;
  private final String mirror;

  /// Checks that apt, Debian's keyring and a mirror exist.
  ///
  /// @param mirror the mirror's URL, or empty for this machine's Debian mirror
  Apt(Programs programs, Path keyring, Optional<String> mirror) {
    this.aptGet = programs.require("apt-get", Installer.WITHOUT_APT);
    if (!Files.isReadable(keyring)) {
      throw new UserError(
          "cannot check Debian's signatures without %s: install the package debian-archive-keyring, or use --keyring FILE"
              .formatted(keyring));
    }
    this.keyring = keyring;
    this.mirror = mirror.orElseGet(() -> configuredMirror(aptGet));
    if (!MIRROR.matcher(this.mirror).matches()) {
      throw new UserError(
          "'%s' is not the URL of a mirror, such as https://HOST/debian".formatted(shownMirror()));
    }
  }

  /// Returns the first source that is labelled as Debian's. Labels are unknown until the machine
  /// has run `apt-get update`; in that case returns the first source for a Debian suite.
  private static String configuredMirror(String aptGet) {
    return Stream.of("Label: Debian", "--no-release-info")
        .map(filter ->
            List.of(
                aptGet, "indextargets", "--format", "$(REPO_URI) $(COMPONENT) $(RELEASE)", filter))
        .flatMap(command -> Programs.run(command).lines().stream())
        .map(DEBIAN_SOURCE::matcher)
        .filter(source -> source.matches())
        .map(source -> source.group(1))
        .findFirst()
        .orElseThrow(() ->
            new UserError(
                "apt has no Debian mirror on this machine, as on Ubuntu: name one with --mirror URL"));
  }

  /// Downloads packages with all their dependencies, and returns their files. Keeps the files that
  /// an earlier call left in `state`, if they are still current.
  ///
  /// @param progress receives the fraction of the packages' bytes that has arrived
  List<Path> download(String suite, List<String> packages, Path state, DoubleConsumer progress)
      throws IOException {
    Files.createDirectories(state.resolve("lists/partial"));
    Files.createDirectories(state.resolve("archives/partial"));
    Files.createDirectories(state.resolve("empty"));
    Files.writeString(state.resolve("apt.conf"), CONFIGURATION);
    // With an empty status file no package counts as installed, so apt fetches every dependency.
    Files.writeString(state.resolve("status"), "");
    // Apt decodes the percent signs, which keep a user's path from adding options.
    Files.writeString(
        state.resolve("sources.list"),
        "deb [signed-by=%s] %s %s main\n".formatted(keyring.toUri().getRawPath(), mirror, suite));
    check(suite, Programs.run(command(state, List.of("update"))));
    check(suite, Programs.run(command(state, List.of("autoclean"))));
    var install = new ArrayList<>(List.of("install", "--yes", "--download-only"));
    install.addAll(packages);
    check(
        suite,
        Programs.run(
            command(state, install),
            line -> {
              var status = PERCENTAGE.matcher(line);
              if (status.matches()) {
                progress.accept(Double.parseDouble(status.group(1)) / 100);
              }
            }));
    try (var files = Files.list(state.resolve("archives"))) {
      return files.filter(file -> file.toString().endsWith(".deb")).sorted().toList();
    }
  }

  private List<String> command(Path state, List<String> arguments) {
    var command = new ArrayList<>(List.of(aptGet, "-q", "-c", state + "/apt.conf"));
    for (var setting :
        List.of(
            "Dir::Cache=%s",
            "Dir::Cache::archives=%s/archives",
            "Dir::Log=%s",
            "Dir::State=%s",
            "Dir::State::lists=%s/lists",
            "Dir::State::status=%s/status",
            "Dir::Etc::sourcelist=%s/sources.list",
            "Dir::Etc::sourceparts=%s/empty",
            "Dir::Etc::preferences=%s/empty/preferences",
            "Dir::Etc::preferencesparts=%s/empty")) {
      command.addAll(List.of("-o", setting.formatted(state)));
    }
    command.addAll(arguments);
    return command;
  }

  private void check(String suite, Programs.Result result) throws IOException {
    if (!result.failed()) {
      return;
    } else if (result.mentions(Installer.DISK_FULL) || result.mentions("enough free space")) {
      throw new IOException(Installer.DISK_FULL);
    } else if (result.mentions("not have a Release file")
        || result.mentions("no longer has a Release file")
        || result.mentions("Unable to locate package")) {
      throw new UserError(
          "the mirror %s has no Ceph for Debian %s: name another mirror with --mirror URL, or for a suite that is no longer supported, Debian's archive of old releases"
              .formatted(shownMirror(), suite));
    } else if (result.mentions("is not signed") || result.mentions("NO_PUBKEY")) {
      throw new UserError(
          ("the suite %s at %s has no valid signature by Debian: update the package"
                  + " debian-archive-keyring, pass a newer copy of its keyring with --keyring FILE, or name another mirror with --mirror URL")
              .formatted(suite, shownMirror()));
    }
    throw new UserError(
        "the download failed; run the command again to resume it, or use --mirror URL (apt: %s)"
            .formatted(result.complaint().replaceFirst("^E: ", "")));
  }

  /// Returns the mirror's URL without any password.
  private String shownMirror() {
    return mirror.replaceFirst("//[^/]*@", "//");
  }
}
