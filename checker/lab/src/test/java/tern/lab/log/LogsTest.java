package tern.lab.log;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.lab.log.StoredLogs.HOME;
import static tern.lab.log.StoredLogs.lines;
import static tern.lab.log.StoredLogs.report;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.support.UserError;

final class LogsTest {
  private static final String STUCK = "warned-stopped/mds.b";

  @TempDir private Path directory = Path.of("");

  private Path write(String name, List<String> lines, UnaryOperator<String> edit)
      throws IOException {
    return Files.write(directory.resolve(name), lines.stream().map(edit).toList());
  }

  private static List<LogEntry> entries(Path... paths) {
    var entries = new ArrayList<LogEntry>();
    try (var logs = Logs.open(List.of(paths), _ -> {})) {
      logs.read(_ -> true, entries::add);
    }
    return entries;
  }

  @Test
  void prefixesAndLineEndsDoNotChangeTheReport() throws IOException {
    var lines = lines(STUCK);
    var expected = report(write("my mds.log", lines, line -> line));
    for (var format :
        List.of(
            "%s\r",
            "\ufeff%s",
            "debug %s",
            "\033[0;31m%s\033[0m",
            "> %s",
            "   -12> %s",
            "mds.b.log:7:%s",
            "Mar  2 10:00:00 host bash[12]: debug %s",
            "2030-01-01T00:00:00.123456789Z stderr F debug %s")) {
      assertEquals(expected, report(write("my mds.log", lines, format::formatted)), format);
    }
    for (var spaces : List.of("\u00a0 ", " \u00a0")) {
      assertEquals(expected, report(write("my mds.log", lines, it -> it.replace("  ", spaces))));
    }
  }

  @Test
  void aByteOrderMarkGivesTheEncodingEvenInACompressedLog() throws IOException {
    var lines = lines(STUCK).stream().map(it -> it.replaceFirst("^\\S+ \\S+ +\\d+ ", "")).toList();
    var file = write("log", lines, line -> line);
    var expected = entries(file).stream().map(LogEntry::text).toList();
    for (var charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
      var bytes = ("\ufeff" + String.join("\r\n", lines)).getBytes(charset);
      assertEquals(
          expected, entries(Files.write(file, bytes)).stream().map(LogEntry::text).toList());
      try (var out = new GZIPOutputStream(Files.newOutputStream(file))) {
        out.write(bytes);
      }
      assertEquals(expected, entries(file).stream().map(LogEntry::text).toList());
    }
  }

  @Test
  void linesMayEndWithACarriageReturnAlone() throws IOException {
    var file = write("log", lines(STUCK), line -> line);
    var expected = report(file);
    assertEquals(expected, report(Files.writeString(file, String.join("\r", lines(STUCK)))));
  }

  @Test
  void aCompressedCopyBesideALogIsSkipped() throws IOException {
    var file = write("mds.b.log", lines(STUCK), line -> line);
    var expected = report(directory);
    var copy = Files.copy(HOME.resolve(STUCK + ".log.xz"), directory.resolve("mds.b.log.xz"));
    var note = "\n" + copy + " is skipped as a copy of " + file;
    assertEquals(expected.replace("\nSTUCK", note + "\nSTUCK"), report(directory));
    write("mds.b.log", List.of("another line"), line -> line);
    assertEquals(entries(copy).size() + 1, entries(directory).size());
  }

  @Test
  void aLogWithJournaldHeadersInsteadOfCephHeadersGivesTheSameReport() throws IOException {
    var lines =
        lines(STUCK).stream().map(line -> line.replaceAll("(rc\\S+) ", "$1 b10000000 ")).toList();
    var header = "^(\\S+T([\\d:.]+)\\S+) \\w+ +\\d+ ";
    // Without levels, only the lines of the migrator and the locker count as detail.
    var expected = report(write("log", lines, line -> line)).replace("13 s", "12 s");
    assertEquals(
        expected,
        report(write("log", lines, line -> line.replaceFirst(header, "$1 host ceph-mds[7]: "))));
    var noYear =
        report(
            write("log", lines, line -> line.replaceFirst(header, "Jan  2 $2 host ceph-mds[7]: ")));
    assertEquals(
        expected.replaceAll("\\S+T(\\S+)Z", "01-02T$1"), noYear.replaceAll("(?m)^\\d{4}-", ""));
  }

  @Test
  void rotatedFilesAreReadOldestFirst() throws IOException {
    var lines = lines(STUCK);
    write("mds.b.log.10", lines.subList(0, 400), line -> line);
    try (var out =
        new GZIPOutputStream(Files.newOutputStream(directory.resolve("mds.b.log.2.gz")))) {
      out.write(String.join("\n", lines.subList(400, 800)).getBytes(UTF_8));
    }
    var newest = write("mds.b.log", lines.subList(800, lines.size()), line -> line);
    Files.writeString(directory.resolve("osd.0.log"), "skipped");
    var read = entries(directory, newest);
    assertEquals(
        entries(HOME.resolve("warned-stopped")).stream().map(it -> it.rank() + it.text()).toList(),
        read.stream().map(it -> it.rank() + it.text()).toList());
    assertEquals(newest + ":1", read.get(800).place());
  }

  @Test
  void timesInDifferentZonesAreMerged() throws IOException {
    var east =
        Files.writeString(
            directory.resolve("a"), "2024-01-01T08:00:00.001+0800 7f0000000700  1 mds.0.1 first\n");
    var west =
        Files.writeString(
            directory.resolve("b"),
            "2023-12-31T18:30:00.002-0530 7f0000000700 10 mds.1.1 zweite Zeile, später");
    var read = entries(west, east);
    assertEquals(
        List.of(1_704_067_200_001_000L, 1_704_067_200_002_000L),
        read.stream().map(LogEntry::micros).toList());
    assertEquals("mds.1.1 zweite Zeile, später", read.getLast().text());
  }

  @Test
  void aLogWithoutAZoneIsAlignedByItsMaps() throws IOException {
    for (var name : List.of("a", "b", "c", "d")) {
      write(
          "mds." + name + ".log",
          lines("kill-export-9/mds." + name),
          line -> name.equals("b") ? line.replace(" 18:", " 13:") : line);
    }
    assertEquals(
        report(HOME.resolve("kill-export-9"))
            + "\n"
            + directory.resolve("mds.b.log")
            + " seems to be in another time zone; its times are shifted by +300 minutes",
        report(directory));
  }

  @Test
  void aDumpAddsOnlyTheLinesThatTheLogLacks() throws IOException {
    var line = "2024-01-01 00:00:00.001 7f0000000700  1 mds.0.1 sent";
    var dump = "--- begin dump of recent events ---\n  -2> %1$s\n  -1> %1$s\n".formatted(line);
    var read = entries(Files.writeString(directory.resolve("log"), line + "\n" + dump + dump));
    assertEquals(
        List.of(1L, 4L),
        read.stream().filter(it -> it.text().endsWith("sent")).map(LogEntry::line).toList());
  }

  @Test
  void aVeryLongLineKeepsTheNumbersOfLaterLines() throws IOException {
    var read =
        entries(Files.writeString(directory.resolve("log"), "x".repeat(1_000_000) + "\nlast\n"));
    assertEquals("2 last", read.getLast().line() + " " + read.getLast().text());
  }

  @Test
  void aCutOffArchiveGivesItsFirstLinesAndANote() throws IOException {
    var whole = directory.resolve("whole");
    try (var out = new GZIPOutputStream(Files.newOutputStream(whole))) {
      out.write(lines(STUCK).stream().collect(joining("\n")).getBytes(UTF_8));
    }
    var bytes = Files.readAllBytes(whole);
    var cut =
        report(Files.write(directory.resolve("cut"), Arrays.copyOf(bytes, bytes.length * 2 / 3)));
    assertTrue(
        cut.contains("r1 -> r2  /a/b  moved")
            && cut.contains("cut is cut off or damaged after line "),
        cut);
  }

  @Test
  void standardInputMayBeCompressed() throws IOException {
    var before = System.in;
    System.setIn(new ByteArrayInputStream(Files.readAllBytes(HOME.resolve(STUCK + ".log.xz"))));
    try {
      assertTrue(report(Path.of("-")).contains("last step: standard input:1164"));
    } finally {
      System.setIn(before);
    }
  }

  @Test
  void badInputIsNamedWithItsCause() throws IOException {
    assertRefused(directory, " has no file named *.log* or meta; name the files themselves");
    assertRefused(directory.resolve("none"), ": no such file");
    var file = directory.resolve("log");
    assertRefused(Files.writeString(file, "BZh9"), " is not text, gzip or xz; unpack it first");
    assertRefused(
        Files.write(file, new byte[] {0x1f, (byte) 0x8b, 8}),
        " is cut off or damaged after line 0");
    for (var text :
        List.of("", "2024-01-01 00:00:00.001 7f0000000700  1 osd.0 12 state: booting")) {
      assertRefused(
          Files.writeString(file, text),
          ": no debug line of a metadata server; Tern reads the logs of ceph-mds, with debug_mds 10");
    }
  }

  private static void assertRefused(Path path, String cause) {
    assertEquals(path + cause, assertThrows(UserError.class, () -> report(path)).getMessage());
  }
}
