package tern.cli;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.util.Comparator.comparing;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.binding.Installation;
import tern.lab.log.Logs;

/// Runs the operator's commands on invented inputs, in the forms that operators really have.
final class OperatorInputsTest {
  private static final Path STORED =
      Installation.spec().resolveSibling("checker/lab/src/test/resources");
  private static final Path INPUTS = STORED.resolve("inputs");

  @TempDir private Path directory = Path.of("");

  /// Runs `tern ceph`, checks the exit code, and returns all output as one line.
  private static String run(int status, String command, Path input, String... options) {
    var words = new ArrayList<>(List.of("ceph", command, input.toString()));
    words.addAll(List.of(options));
    var told = MainTest.tern(words.toArray(String[]::new));
    var output = (told.out() + told.err()).replaceAll("\\s+", " ");
    assertEquals(status, told.status(), output);
    return output;
  }

  private static void assertHas(String text, String part) {
    assertTrue(text.contains(part), part + " is not in: " + text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          crash | wrapped.txt        | 0 | match: resumed-discover.                    | unknown
          crash | other-caller.txt   | 0 | candidate: late-import.                     | evict
          crash | fixed-release.json | 1 | but Ceph 20.2.0 has its fix                 | match
          crash | osd.txt            | 1 | neither a metadata server nor a client      | evict
          crash | loop.json          | 0 | Keep the journal                            | unknown
          crash | spool              | 0 | match: resumed-discover.                    | unknown
          crash | gdb.txt            | 0 | candidate: rejoin-ends-twice.               | standby
          log   | suppressed.log     | 0 | not known to be stuck                       | stuck: no step
          log   | two-fs             | 2 | two file systems                            | interrupted
          log   | wrapped.log        | 0 | its lines are wrapped                       | debug_mds
          log   | show-exporting.log | 0 | r2 exports /projects/build to r1: FREEZING  | 0 migrations
          log   | slow-rdlock.log    | 2 | no debug line of a metadata server          | no line
          log   | journal-de.log     | 2 | journalctl -o short-iso-precise             | no line
          """)
  void anInputGivesItsResult(String command, String input, int status, String is, String isNot) {
    var output = run(status, command, INPUTS.resolve(input));
    assertHas(output, is);
    assertFalse(output.contains(isNot), output);
  }

  @Test
  void aSlowRequestIsNoSignOfAFinding() throws IOException {
    var told = MainTest.tern("findings", Files.readString(INPUTS.resolve("slow-rdlock.log")));
    assertEquals(List.of(2, ""), List.of(told.status(), told.out()));
  }

  @Test
  void anExceptionOfAMetadataServerIsNoClientsFinding() throws IOException {
    var text = Files.readString(INPUTS.resolve("osd.txt")).replace("ceph-osd", "ceph-mds");
    assertHas(run(1, "crash", Files.writeString(directory.resolve("mds"), text)), "unknown");
  }

  @Test
  void aLongListAfterAPromptLosesNoCrash() throws IOException {
    var common = Files.readString(INPUTS.resolve("spool/crash-1/meta")).replace("\n", "") + ",";
    var loop = Files.readString(INPUTS.resolve("loop.json")).replace("\n", "");
    var list =
        "["
            + common.repeat(60)
            + loop.substring(1, loop.length() - 1)
            + ","
            + common.repeat(61)
            + "{\"crash_id\": \"x\"}]";
    var file = Files.writeString(directory.resolve("list"), "$ ceph crash ls -f json\n" + list);
    var output = run(1, "crash", file);
    assertHas(output, "and 120 more of this kind");
    assertHas(output, "alone-in-doubt");
    Files.writeString(file, "prose\n".repeat(1000) + list);
    assertHas(run(0, "crash", file), "list:1001 is too long for a log");
  }

  @Test
  void oneFailureInTwoReleasesGetsBothVerdicts() throws IOException {
    var fixed = Files.readString(INPUTS.resolve("fixed-release.json"));
    var both =
        Files.writeString(directory.resolve("both"), fixed + fixed.replace("20.2.0", "14.2.21"));
    var output = run(1, "crash", both);
    assertHas(output, "has its fix");
    assertHas(output, "answered-early.");
  }

  @Test
  void aReportMayFollowAFullLineOrBeShortened() throws IOException {
    var report = Files.readString(INPUTS.resolve("spool/crash-1/meta"));
    var file = directory.resolve("mail");
    var prompt = "$ ceph crash info " + "0".repeat(64) + "\n";
    assertHas(run(0, "crash", Files.writeString(file, prompt + report)), "Process: mds.a");
    Files.writeString(file, "Hello,\n" + report.replace("\"raise()\",", "..."));
    assertHas(run(0, "crash", file), "match: resumed-discover.");
  }

  @Test
  void anEarlierLineOfAnotherDaemonDoesNotClaimACrash() throws IOException {
    var text =
        """
        Mar 02 10:00:00 host ceph-mon[9]: ceph version 18.2.7
        Mar 02 10:00:01 host bash[7]: In function 'void MDCache::open_snaprealms()'
        Mar 02 10:00:01 host bash[7]: FAILED ceph_assert(rejoin_done)
        """;
    assertHas(
        run(0, "crash", Files.writeString(directory.resolve("log"), text)), "match: rejoin-ends");
  }

  @Test
  void aCrashInTheTextBetweenReportsIsRead() throws IOException {
    var text =
        Files.readString(INPUTS.resolve("loop.json")) + Files.readString(INPUTS.resolve("gdb.txt"));
    var output = run(0, "crash", Files.writeString(directory.resolve("mail"), text));
    assertHas(output, "alone-in-doubt");
    assertHas(output, "candidate: rejoin-ends-twice");
  }

  @Test
  void utf16GivesTheSameResult() throws IOException {
    var file = directory.resolve("input");
    for (var input : List.of("crash loop.json", "crash wrapped.txt", "log suppressed.log")) {
      var words = input.split(" ", 2);
      var text = Files.readString(INPUTS.resolve(words[1]));
      var expected = run(0, words[0], Files.writeString(file, text));
      Files.writeString(file, "\ufeff" + text.replace("\n", "\r\n"), UTF_16LE);
      assertEquals(expected, run(0, words[0], file));
    }
  }

  @Test
  void logsAreFoundInTheDirectoryOfACluster() throws IOException {
    Files.writeString(directory.resolve("cephadm.log"), "other");
    var cluster = Files.createDirectory(directory.resolve("fsid"));
    Files.copy(INPUTS.resolve("two-fs/ceph-mds.home-a.log"), cluster.resolve("ceph-mds.a.log"));
    assertHas(run(1, "log", directory), "stuck: no step");
  }

  @Test
  void aJournalInJsonOrATarArchiveIsRefusedWithItsCause() throws IOException {
    var file = directory.resolve("input");
    Files.writeString(file, "{\"_PID\":\"7\",\"MESSAGE\":\"mds.1.locker scatter_tick\"}\n");
    assertHas(run(2, "log", file), "journalctl -o short-iso-precise");
    var log = Files.readString(INPUTS.resolve("suppressed.log"));
    Files.writeString(file, "\0".repeat(257) + "ustar" + "\0".repeat(250) + log);
    assertHas(run(2, "log", file), "is a tar archive");
  }

  @Test
  void theCheckRefusesLogsThatAreMergedByTime() throws IOException {
    var lines = new ArrayList<String>();
    try (var logs = Logs.open(List.of(STORED.resolve("recorded/reef-kill")), _ -> {})) {
      for (var log : logs.daemons()) {
        while (log.next(_ -> true) != null) {
          lines.add(log.rawLine());
        }
      }
    }
    lines.removeIf(line -> !line.startsWith("20"));
    lines.sort(comparing(line -> line.split(" ", 2)[0]));
    var merged = Files.write(directory.resolve("merged"), lines);
    assertHas(run(2, "log", merged, "--check"), "the lines of several daemons alternate");
  }
}
