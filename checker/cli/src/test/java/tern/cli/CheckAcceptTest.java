package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tern.binding.Installation;

/// Tests `tern check --accept` on a manifest whose first case has outdated values.
@Isolated
final class CheckAcceptTest {
  private static final String HASH = "(?<key>\"graphHash\": *\")\\w+";

  private final TemporaryHome home;
  private final Path manifest;
  private final String right;

  CheckAcceptTest(@TempDir Path directory) throws IOException {
    var models = Installation.models();
    home = new TemporaryHome(directory);
    manifest = home.file("spec/models/manifest.json");
    right = Files.readString(models.resolve("manifest.json"));
    Files.writeString(manifest, right);
    for (var name : List.of("handover.cfg", "MCMigration.cfg", "MCMigration.tla")) {
      Files.copy(models.resolve(name), manifest.resolveSibling(name));
    }
  }

  @AfterEach
  void end() {
    home.close();
  }

  /// Writes a manifest with another hash and other counts than `text` has, and returns it.
  private String outdate(String text, String hash) throws IOException {
    var outdated = text.replaceFirst(HASH, "${key}" + hash);
    for (var count : new String[] {"distinct", "transitions", "depth"}) {
      outdated = outdated.replaceFirst("\"" + count + "\": *", "$0\\9");
    }
    Files.writeString(manifest, outdated);
    return outdated;
  }

  private static void check(int status, String pattern, String... options) {
    var words =
        Stream.concat(Stream.of("check", "handover", "--protocol", "seed"), Stream.of(options));
    var outcome = MainTest.tern(words.toArray(String[]::new));
    assertEquals(status, outcome.status(), outcome.toString());
    var text = (outcome.out() + outcome.err()).replaceAll("\\s+", " ");
    assertTrue(text.matches(".*" + pattern + ".*"), outcome.toString());
  }

  @Test
  void onlyTheOptionWritesAndItChangesNothingButTheValues() throws IOException {
    var outdated = outdate(right, "0".repeat(32));
    check(1, "changed.*again with --accept", "--kernel-only");
    check(2, "nothing to write", "--accept", "--set", "MaxPins=1");
    assertEquals(outdated, Files.readString(manifest));
    check(0, "Accepted 1 case.*TLC has not compared.*handover sound", "--kernel-only", "--accept");
    assertEquals(right, Files.readString(manifest));
  }

  @Test
  void anEmptyHashStaysEmptyWithoutTlc() throws IOException {
    outdate(right, "");
    check(1, "keep their hashes", "--kernel-only", "--accept");
    assertEquals(right.replaceFirst(HASH, "${key}"), Files.readString(manifest));
  }

  @Test
  void aLargeModelKeepsItsHashUnlessTlcHasComparedIt() throws IOException {
    var large = right.replaceFirst("\"default\"", "\"large\"");
    outdate(large, "a".repeat(32));
    check(1, "keep their hashes.*check --large --accept # handover seed", "--accept");
    assertEquals(large.replaceFirst(HASH, "${key}" + "a".repeat(32)), Files.readString(manifest));
  }

  @Test
  void aMissedGoalOrANewViolationIsNotAccepted() throws IOException {
    var outdated =
        outdate(
            right.replaceFirst("\"reaches\": *\\[[^]]*", "\"reaches\": [\"Halt\""), "0".repeat(32));
    check(1, "Halt is not reached.*Nothing was accepted", "--kernel-only", "--accept");
    assertEquals(outdated, Files.readString(manifest));
    Files.writeString(manifest, right);
    Files.writeString(
        home.file("spec/models/handover.cfg"),
        "SPECIFICATION Spec CONSTANTS Shape = \"one\" MaxExports = 1 MaxWaiters = 1 MaxStops = 1");
    check(
        1,
        "which is not expected.*goals of handover seed have changed.*Nothing was accepted",
        "--kernel-only",
        "--accept");
    assertEquals(right, Files.readString(manifest));
  }

  @Test
  void aViolationMayBeListedWithoutARepair() throws IOException {
    var listed = "\"violations\": [{\"property\": \"RestInv\", \"steps\": 3}]";
    Files.writeString(manifest, right.replaceFirst("\"violations\": \\[]", listed));
    check(
        1,
        "RestInv is not violated, but the manifest expects a violation in 3 steps",
        "--kernel-only");
  }

  @Test
  @Tag("exhaustive")
  void anAgreementWithTheSpecIsAcceptedAndADisagreementIsNot() throws IOException {
    for (var hash : List.of("0".repeat(32), "")) {
      outdate(right, hash);
      check(0, "Accepted 1 case", "--accept");
      assertEquals(right, Files.readString(manifest));
    }
    var outdated = outdate(right, "0".repeat(32));
    home.replace("spec/Dispatching.tla", "t.mds.lastTid + 1", "t.mds.lastTid + 2");
    check(1, "spec and kernel differ.*Nothing was accepted", "--accept");
    assertEquals(outdated, Files.readString(manifest));
  }
}
