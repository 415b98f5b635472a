package tern.lab.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.lab.FakePrograms.assertRefused;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.ceph.findings.Release;
import tern.lab.FakePrograms;

final class InstallerTest {
  private static final String DOWNLOAD =
      "echo dlstatus:1:50.0:x; echo deb > \"$state/archives/ceph-mds_18.2.7+ds-1_amd64.deb\"";
  private static final String UNPACK =
      "mkdir -p \"$3/usr/bin\"; cd \"$3/usr/bin\"; touch ceph-mon ceph-osd ceph-mds python3";

  @TempDir private Path directory = Path.of("");
  private final List<String> progress = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  @BeforeEach
  void prepare() throws IOException {
    Files.createFile(directory.resolve("keys"));
    apt("cp \"$state/sources.list\" \"$state/../../seen\"", DOWNLOAD);
    program("dpkg-deb", UNPACK);
  }

  private void program(String name, String script) throws IOException {
    FakePrograms.write(directory.resolve("bin"), name, script);
  }

  private void apt(String update, String install) throws IOException {
    program(
        "apt-get",
        """
        state=${3%%/apt.conf}
        case " $* " in
          *" indextargets "*) echo file:/vendor/ stable bookworm; echo file:/debian/ main bookworm;;
          *" update "*) %s;;
          *" --download-only "*) %s;;
        esac\
        """
            .formatted(update, install));
  }

  private Installer installer() {
    return new Installer(
        directory.resolve("cache"),
        new Programs(List.of(directory.resolve("bin"))),
        directory.resolve("keys"));
  }

  private void install(Optional<String> mirror) {
    installer()
        .install(Release.REEF, mirror, (what, done) -> progress.add(what + " " + done), notes::add);
  }

  private void assertInstallRefused(String text) {
    assertRefused(text, () -> install(Optional.empty()));
    assertFalse(installer().has(Release.REEF));
  }

  @Test
  void aReleaseComesFromTheMachinesMirrorAndMustBeSignedByDebian() throws IOException {
    install(Optional.empty());
    assertEquals(
        "deb [signed-by=%s/keys] file:/debian/ trixie main\n"
            .formatted(directory.toUri().getRawPath().replaceFirst("/$", "")),
        Files.readString(directory.resolve("seen")));
    assertEquals(directory.resolve("cache/reef"), installer().root(Release.REEF).directory());
    assertEquals(List.of("downloading 0.5", "unpacking 0.0"), progress.subList(1, 3));
    assertFalse(Files.exists(directory.resolve("cache/reef.partial")));
  }

  @Test
  void aMirrorCanBeNamedButCannotSwitchTheSignaturesOff() throws IOException {
    assertRefused("is not the URL", () -> install(Optional.of("[trusted=yes] file:/other")));
    install(Optional.of("file:/other"));
    assertTrue(Files.readString(directory.resolve("seen")).contains("] file:/other trixie"));
  }

  @Test
  void aMissingMirrorKeyringOrAptIsReportedWithARemedy() throws IOException {
    program("apt-get", "true");
    assertInstallRefused("name one with --mirror URL");
    Files.delete(directory.resolve("keys"));
    assertInstallRefused("install the package debian-archive-keyring");
    Files.delete(directory.resolve("bin/apt-get"));
    assertInstallRefused("apt-get is missing");
  }

  @Test
  void aMirrorWithoutTheSuiteOrWithoutASignatureIsRefused() throws IOException {
    apt("echo 'E: The repository does not have a Release file.'; exit 100", DOWNLOAD);
    assertInstallRefused("the mirror file:/debian/ has no Ceph for Debian trixie");
    assertRefused("mirror file://host/ has", () -> install(Optional.of("file://me:secret@host/")));
    apt("echo 'E: The repository is not signed.'; exit 100", DOWNLOAD);
    assertInstallRefused("has no valid signature by Debian");
  }

  @Test
  void aSuiteThatHasMovedIsRefusedOrNamed() throws IOException {
    apt("true", DOWNLOAD.replace("18.2.7", "21.2.0"));
    assertInstallRefused("Debian trixie now has Ceph 21.2.0, which is not Reef");
    apt("rm \"$state\"/archives/*.deb", DOWNLOAD.replace("18.2.7", "18.2.10"));
    install(Optional.empty());
    assertEquals(
        List.of("Debian trixie now has Ceph 18.2.10; Tern's verdicts are for 18.2.7"), notes);
  }

  @Test
  void anInterruptedDownloadIsResumed() throws IOException {
    apt("true", DOWNLOAD + "; echo 'E: Failed to fetch b.deb'; exit 100");
    assertInstallRefused("run the command again to resume it");
    apt("true", "test -f \"$state/archives/ceph-mds_18.2.7+ds-1_amd64.deb\"");
    install(Optional.empty());
    assertTrue(installer().has(Release.REEF));
  }

  @Test
  void aFullDiskLeavesNoHalfOfARelease() throws IOException {
    program("dpkg-deb", UNPACK + "; echo 'tar: No space left on device'; exit 2");
    assertInstallRefused("No space left on device");
    assertFalse(Files.exists(directory.resolve("cache/reef.partial/root")));
    apt("true", "echo 'E: You do not have enough free space'; exit 100");
    assertInstallRefused("set XDG_CACHE_HOME");
  }

  @Test
  void aMissingOrDamagedReleaseIsReported() throws IOException {
    assertRefused("run tern ceph install reef", () -> installer().root(Release.REEF));
    install(Optional.empty());
    Files.delete(directory.resolve("cache/reef/usr/bin/ceph-mds"));
    assertRefused("is incomplete: delete it", () -> installer().root(Release.REEF));
    assertRefused("has no usr/bin/ceph-mds", () -> CephRoot.at(directory.resolve("cache/reef")));
  }
}
