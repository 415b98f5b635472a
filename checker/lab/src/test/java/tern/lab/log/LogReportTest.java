package tern.lab.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.lab.log.StoredLogs.HOME;
import static tern.lab.log.StoredLogs.lines;
import static tern.lab.log.StoredLogs.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

final class LogReportTest {
  private static final String STUCK = "warned-stopped/mds.b";

  @TempDir private Path directory = Path.of("");

  private String reportOf(Stream<String> lines) throws IOException {
    return report(Files.write(directory.resolve("log"), lines.toList()));
  }

  private static void assertHas(String text, String... parts) {
    for (var part : parts) {
      assertTrue(text.contains(part), part + " is not in:\n" + text);
    }
  }

  @Test
  void theImporterSuppliesTheOutcomeIfTheExporterDies() {
    assertEquals(
        """
        2026-12-26T18:09:24.394  r0 -> r2  /a/b  moved: locking 72 ms, discovering 4 ms, freezing 0 ms, prepping 0 ms, warning 0 ms, exporting 4 ms, loggingfinish 0 ms, notifying 0 ms
        2026-12-26T18:09:25.546  r0 -> r1  /a  cancelled (r0 failed): locking 888 ms, discovering 4 ms, freezing 0 ms, prepping 12 ms, warning 0 ms, exporting 4 ms, loggingfinish 0 ms
        2 migrations: 1 cancelled, 1 moved\
        """,
        report(HOME.resolve("kill-export-9")));
    assertHas(report(HOME.resolve("kill-export-9/mds.a.log.xz")), "/a  interrupted (r0 failed)");
    assertHas(
        report(HOME.resolve("kill-export-9/mds.b.log.xz")),
        "r0 -> r1  /a  cancelled (r0 failed or stopped), at the importer: ");
  }

  @Test
  void eachConcurrentMigrationIsListedOnceEvenIfTheLogsAreConcatenated() throws IOException {
    var report = report(HOME.resolve("load"));
    assertHas(
        report,
        "26 migrations: 4 cancelled, 21 moved, 1 split",
        "r2 -> r0  /a/d  cancelled (it overlaps a subtree that is freezing or frozen): locking 488 ms",
        "r0 -> r1  /e/f  cancelled (cause unknown)");
    var all =
        Stream.of(lines("load/mds.a"), lines("load/mds.b"), lines("load/mds.c"))
            .flatMap(List::stream)
            .toList();
    assertEquals(21, all.stream().filter(line -> line.contains(" export_finish [")).count());
    assertEquals(report, reportOf(all.stream()));
  }

  @Test
  void aStuckExportNamesTheAwaitedPeerAndTheCandidates() {
    var bystander = report(HOME.resolve("warned-stopped"));
    assertHas(
        bystander,
        "r1 exports /a to r0: WARNING",
        "waits on: r2\n",
        "stuck: no step in the next 13 s",
        "candidate warned-stopped: With debug_mds 10",
        "STUCK");
    assertFalse(bystander.contains("lost-flush"));
    var client =
        JsonMapper.shared()
            .readTree(report(true, HOME.resolve("denied-flush")).lines().toList().get(1));
    assertEquals(0.248, client.at("/phases/locking").asDouble());
    assertEquals("[\"client.4106\"]", client.at("/waits/0/on").toString());
    assertTrue(client.at("/waits/0/stuck").asBoolean());
    assertEquals(List.of("lost-flush", "denied-flush"), client.findValuesAsString("finding"));
  }

  @Test
  void aWaitInLockingNamesTheLockAndTheRanksThatHaveNotAnswered() throws IOException {
    var lines = lines("load/mds.a");
    assertHas(
        reportOf(lines.stream().limit(20)),
        "r0 exports /a to r2: LOCKING",
        "waits for: the monitor");
    assertHas(
        reportOf(lines.stream().limit(275)),
        "r0 exports /a to r2: LOCKING",
        "waits for: the lock (ifile sync->mix g=1,2 scatter_wanted) of /a\n  waits on: r1, r2\n");
    assertHas(
        reportOf(lines.stream().limit(277)),
        "g=1 scatter_wanted) of /a\n  waits on: r1\n",
        "log:277\n");
  }

  @Test
  void aMigrationIsNotStuckBecauseLinesAreMissing() throws IOException {
    var lines = lines(STUCK);
    var head = lines.subList(0, 1164);
    var tail = lines.subList(1164, lines.size());
    var excerpts =
        List.of(
            head.stream(),
            Stream.concat(head.stream(), tail.stream().filter(line -> line.contains("  1 mds."))),
            Stream.concat(head.stream(), tail.stream().map(line -> line.replace("T18:", "T19:"))),
            Stream.of(head, List.of("[...]"), tail).flatMap(List::stream));
    for (var excerpt : excerpts) {
      var report = reportOf(excerpt);
      assertHas(report, "waits on: r2", "not known to be stuck");
      assertFalse(report.contains("STUCK"));
    }
  }

  @Test
  void aMigrationIsNotStuckBecauseAnotherRankLogsToTheSameFile() throws IOException {
    var lines = lines(STUCK);
    var other = lines.stream().skip(1164).map(line -> line.replace(" mds.1.", " mds.0."));
    assertHas(reportOf(Stream.concat(lines.stream().limit(1164), other)), "not known to be stuck");
  }

  @Test
  void anImportIsNotStuckBecauseItsLastLineIsShortened() throws IOException {
    var report =
        reportOf(lines(STUCK).stream().map(line -> line.replaceFirst(" hs=.*] last$", "")));
    assertHas(report, "4 migrations: 3 moved, 1 unfinished");
  }

  @Test
  void aFailureLongAfterTheLastDetailedLineLeavesTheOutcomeUnknown() throws IOException {
    var replay =
        "2026-12-26T%s.000+0000 7f0000000700  1 mds.1.9 handle_mds_map state change up:boot --> up:replay";
    var lines = new ArrayList<>(lines(STUCK).subList(0, 1164));
    lines.add(replay.formatted("18:27:30"));
    assertHas(reportOf(lines.stream()), "r1 -> r0  /a  interrupted (r1 failed): ");
    lines.set(1164, replay.formatted("23:00:00"));
    assertHas(reportOf(lines.stream()), "r1 -> r0  /a  unknown: ");
  }

  @Test
  void aPhaseLastsUntilItsRankFails() throws IOException {
    var failure = "2026-12-26T18:27:40.000+0000 7f0000000700 -1 *** Caught signal (Aborted) **";
    assertHas(
        reportOf(Stream.concat(lines(STUCK).stream(), Stream.of(failure))),
        "/a  interrupted (r1 failed): ",
        "warning 13 s\n");
  }

  @Test
  void aLogThatBeginsAfterTheLastStepStatesItsLimits() throws IOException {
    assertHas(reportOf(lines(STUCK).stream().skip(1200)), "0 migrations", "get subtrees");
    assertHas(
        reportOf(Stream.of("2024-01-01 00:00:00.001 7f0000000700 -1 mds.a stops")), "0 migrations");
  }

  @Test
  void linesWithoutTimesGiveNoDurations() throws IOException {
    assertHas(
        reportOf(lines(STUCK).stream().map(line -> line.replaceFirst("^\\S+ \\w+ +\\d+ ", ""))),
        "no time  r1 -> r2  /a/b  moved: locking, discovering, ");
  }

  @Test
  void theRestartOfARanksFormerDaemonInterruptsNothing() throws IOException {
    var former =
        """
        2026-12-26T18:00:00.000+0000 7f0000000700  1 mds.1.3 active_start
        2026-12-26T18:27:20.000+0000 7f0000000700  0 ceph version 18.2.7, process ceph-mds, pid 9
        """;
    assertHas(
        report(Files.writeString(directory.resolve("log"), former), HOME.resolve("warned-stopped")),
        "STUCK");
  }

  @Test
  void aLateAnswerToACancelledExportIsNoStep() throws IOException {
    var lines = new ArrayList<>(lines("load/mds.a"));
    var expected = reportOf(lines.stream());
    var answer =
        lines.stream().filter(line -> line.contains("discover_ack from")).findFirst().orElseThrow();
    lines.addAll(List.of(answer, answer.replaceFirst("from mds.*", "must have aborted")));
    assertEquals(expected, reportOf(lines.stream()));
  }

  @Test
  void aLowDebugLevelAndAnUnknownReleaseEachGetANote() throws IOException {
    var lines = lines(STUCK).stream().filter(line -> line.matches("\\S+ \\S+  [0-5] .*"));
    assertHas(
        reportOf(lines.map(line -> line.replace("version 18.2.7", "version 99.2.0"))),
        "r1 -> r2  /a/b  moved\n",
        "r1 -> r0  /a  unknown\n",
        "log: too little detail for phases and waits; set debug_mds to 10",
        "log: Ceph 99.2.0; Tern knows");
  }

  @Test
  void formatAndControlCharactersInAPathAreNotInterpreted() throws IOException {
    var report =
        reportOf(lines(STUCK).stream().map(line -> line.replace(" /a/ ", " /%s \033[2J/ ")));
    assertHas(report, "r1 exports /%s \\u001b[2J to r0");
    assertFalse(report.contains("\033"));
    var path = "/" + Character.toString(0xE0001) + Character.toString(0x9B);
    var file =
        Files.write(
            directory.resolve("log"),
            lines(STUCK).stream().map(line -> line.replace(" /a/ ", " " + path + "/ ")).toList());
    var json = report(true, file).lines().findFirst().orElseThrow();
    assertTrue(json.chars().allMatch(c -> c < 127));
    assertEquals(path, JsonMapper.shared().readTree(json).get("path").asString());
  }

  @Test
  void excerptsWithCutOffLinesGiveAReport() throws IOException {
    var random = new Random(1);
    for (var name : List.of("load/mds.a", "kill-export-9/mds.b")) {
      var lines =
          lines(name).stream()
              .filter(line -> line.matches(".* mds\\.\\d\\.(mig|locker).*"))
              .toList();
      for (int i = 0; i < 20; i++) {
        var excerpt = lines.stream().skip(random.nextInt(lines.size() / 2)).limit(200);
        assertHas(
            reportOf(
                excerpt.map(line ->
                    line.substring(
                        0, random.nextInt(3) > 0 ? line.length() : random.nextInt(line.length())))),
            " migration");
      }
    }
  }

  @Test
  void allMigrationsAreListedEvenIfTheScannerCannotHoldThemAll() throws IOException {
    var line =
        "2020-04-03 12:54:55.892 7f924e082700  0 mds.2.migrator nicely exporting to mds.0 [dir 0x%x /d/ [2,head] auth]";
    assertHas(
        reportOf(IntStream.range(0, 12_000).mapToObj(line::formatted)),
        "12,000 migrations: 12,000 unknown");
  }
}
