package tern.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.regex.Pattern.MULTILINE;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.binding.Installation;
import tools.jackson.databind.json.JsonMapper;

/// The stored crashes are excerpts from runs of `tern ceph reproduce` and `tern ceph record`.
final class CephCrashCommandTest {
  private static final Path STORED =
      Installation.spec().resolveSibling("checker/lab/src/test/resources/crashes");
  private static final List<String> LISTED =
      List.of(
          "2 match alone-in-doubt rejoins-twice",
          "1 candidate stale-caps",
          "1 candidate stale-caps",
          "1 candidate laggy-expire",
          "1 candidate no-owner early-ack late-notify",
          "1 kill point");

  @TempDir private Path directory = Path.of("");

  private Path file(String text) throws IOException {
    return Files.writeString(directory.resolve("a crash"), text);
  }

  private static List<String> verdicts(Path file) {
    var told = MainTest.tern("ceph", "crash", file.toString(), "--json");
    assertEquals(0, told.status(), told.err() + told.out());
    return told.out()
        .lines()
        .map(JsonMapper.shared()::readTree)
        .map(it ->
            "%d %s %s"
                .formatted(
                    it.path("places").size(),
                    it.path("verdict").asString(),
                    String.join(" ", it.path("findings").findValuesAsString("name")))
                .strip())
        .toList();
  }

  @Test
  void aListGivesEachKindOfCrashOnceHoweverItIsSaved() throws IOException {
    var list = Files.readString(STORED.resolve("list.json"));
    assertEquals(LISTED, verdicts(file(list)));
    assertEquals(LISTED, verdicts(file("\ufeff" + list.replace("\n", "\r\n"))));
    var packed = directory.resolve("list.gz");
    try (var out = new GZIPOutputStream(Files.newOutputStream(packed))) {
      out.write(list.replace("\n", "").getBytes(UTF_8));
    }
    assertEquals(LISTED, verdicts(packed));
    assertEquals(LISTED, verdicts(file("$ ceph crash ls -f json-pretty\n" + list)));
    assertEquals(LISTED, verdicts(file(list.replace("  ", "\u00a0 "))));
    assertEquals(LISTED, verdicts(file(list.strip() + "[root@host ~]# ")));
    assertEquals(List.of(), verdicts(file("\n[]\n")));
  }

  @Test
  void aLogGivesItsCrashOnceWithAnyPrefix() throws IOException {
    var log = Files.readString(STORED.resolve("moved-path.log"));
    var expected = List.of("1 match moved-path");
    for (var prefix : List.of("", "debug ", "> ", "May 01 10:00:00 host ceph-mds[7]: ")) {
      assertEquals(
          expected, verdicts(file(log.lines().map(prefix::concat).collect(joining("\r\n")))));
    }
    var crash = log.substring(log.indexOf("./src"), log.indexOf("--- begin dump"));
    assertEquals(expected, verdicts(file(crash.replace("\n", "#012"))));
    assertEquals(expected, verdicts(file(crash.replace("\"", "&quot;").replace("\n", " "))));
  }

  @ParameterizedTest
  @CsvSource({
    "list.json, true",
    "list.json, false",
    "moved-path.log, true",
    "moved-path.log, false"
  })
  @Tag("exhaustive")
  void aMailedCrashKeepsItsVerdict(String name, boolean atSpaces) throws IOException {
    var text = Files.readString(STORED.resolve(name));
    var expected = verdicts(file(text));
    for (var margin : List.of("", "> ", "> > ", ">>")) {
      var mail = "On Monday, an operator wrote:\n" + mailed(text, margin, atSpaces);
      assertEquals(expected, verdicts(file(mail)), mail);
    }
  }

  /// Wraps a text at 72 columns, and quotes it. A word that is longer than a line is always split.
  private static String mailed(String text, String margin, boolean atSpaces) {
    var piece = Pattern.compile(atSpaces ? "(.{1,72})(?: |$)|(.{72})" : "(.{1,72})()", MULTILINE);
    return piece
        .matcher(text)
        .results()
        .map(it -> margin + Objects.requireNonNullElse(it.group(1), it.group(2)) + "\n")
        .collect(joining());
  }

  @Test
  void pastedReportsMayHavePromptsAndEscapes() throws IOException {
    var report =
        """
        {"crash_id": "\u202e", "assert_msg": "In function 'void Migrator::handle_export_discover()' ceph_abort_msg(\\"abort() called\\")"}
        """;
    var prompt = "[root@host ~]# ceph crash info 2\n";
    assertEquals(List.of("2 match moved-path"), verdicts(file(report + prompt + report + "$ ")));
    assertEquals(List.of("1 match moved-path"), verdicts(file(report.replace("\"", "&quot;"))));
    var json = MainTest.tern("ceph", "crash", file(report).toString(), "--json").out();
    assertTrue(json.contains("\\u202E"), json);
  }

  @Test
  void aCutOffArchiveKeepsItsCrash() throws IOException {
    var packed = directory.resolve("log\u001b.gz");
    try (var out = new GZIPOutputStream(Files.newOutputStream(packed))) {
      Files.copy(STORED.resolve("moved-path.log"), out);
    }
    var bytes = Files.readAllBytes(packed);
    Files.write(packed, Arrays.copyOf(bytes, bytes.length - 30));
    var told = MainTest.tern("ceph", "crash", packed.toString());
    assertTrue(told.out().contains("match: moved-path"), told.err());
    assertTrue(told.err().contains("log\\u001b.gz is cut off"), told.err());
    assertRefused("is cut off", Files.write(packed, Arrays.copyOf(bytes, 20)));
  }

  @Test
  void anUnknownCrashIsCalledUnknownAndItsTextStaysText() throws IOException {
    var told = MainTest.tern("ceph", "crash", file("FAILED ceph_assert(\u001b[2J)").toString());
    assertEquals(1, told.status());
    assertTrue(told.out().contains("Verdict:  unknown."), told.out());
    assertFalse(told.out().contains("\u001b"), told.out());
  }

  @Test
  void badInputGetsOneLine() throws IOException {
    assertRefused("no such file", directory.resolve("missing"));
    assertRefused("found no failed assertion", file(""));
    assertRefused("found no failed assertion", file("{\"health\": \"HEALTH_OK\"}"));
    var list = Files.readString(STORED.resolve("list.json"));
    assertRefused("cut off or damaged in report 7", file(list.substring(0, list.length() - 99)));
  }

  private static void assertRefused(String part, Path file) {
    var told = MainTest.tern("ceph", "crash", file.toString());
    assertEquals(
        List.of(2, "", 1L), List.of(told.status(), told.out(), told.err().lines().count()));
    assertTrue(told.err().contains(part), told.err());
  }

  @Test
  void aSymptomGivesCandidatesWithTheirEvidenceButNoRemedy() {
    var told = MainTest.tern("findings", "up:resolve");
    assertEquals(0, told.status());
    for (var part : List.of("Candidates", "stopped-in-recovery", "Confirm:")) {
      assertTrue(told.out().contains(part), told.out());
    }
    assertFalse(told.out().contains("ceph mds fail"), told.out());
    assertFalse(MainTest.tern("findings", "up:resolve", "--json").out().contains("ceph mds fail"));
    assertEquals(3, MainTest.tern("findings", "up:resolve", "--json").out().lines().count());
    assertEquals(2, MainTest.tern("findings", "behind on trimming").status());
  }
}
