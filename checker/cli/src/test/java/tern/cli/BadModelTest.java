package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.cli.MainTest.Outcome;

/// Checks that an error in a model, or in a trace's references to its model, is reported in one
/// line with its location.
@Isolated
final class BadModelTest {
  @TempDir private Path directory = Path.of("");

  private static final String STEP =
      "{\"action\":\"ExportDir\",\"params\":{\"r\":0,\"d\":\"/a\",\"p\":1}}\n";

  /// Asserts that a command failed with a one-line error, and returns that line without the
  /// temporary directory.
  private String error(Outcome outcome) {
    assertEquals(2, outcome.status(), outcome.toString());
    assertEquals("", outcome.out());
    assertEquals(1, outcome.err().lines().count(), outcome.err());
    return outcome.err().strip().replace(directory + "/", "");
  }

  private static void assertBegins(String expected, String text) {
    assertTrue(text.startsWith(expected), text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Shape = "one"       | Shape = "ones"           | :4: Shape: no shape is named ones; valid names:
          Shape = "one"       | Shape = 1                | :4: Shape: not a string: 1
          KillExportAt = 0    | KillExportAt = 14        | :5: KillExportAt: expected a number from 0 to 13, not 14
          KillImportAt = 0    | KillImportAt = -1        | :6: KillImportAt: expected a non-negative number, not -1
          MaxPins = 1         | MaxPins = -1             | :8: MaxPins: expected a non-negative number, not -1
          MaxPins = 1         | MaxPins = {1}            | :8: MaxPins: expected a non-negative number, not {1}
          MaxPins = 1         | MaxPins = 1 MaxOars = 2  | :8: MaxOars: no such constant
          MaxPins = 1         | MaxPins                  | :9: expected = after MaxPins, not MaxLocks
          Shape = "one"       |                          | :10: Shape: the constant is missing; add it after this line
          Repairs = {}        | Repairs = {"Nail"}       | :10: Repairs: {"Nail"} is not a set of repairs; valid names:
          Repairs = {}        | Repairs = {1}            | :10: Repairs: {1} is not a set of repairs; valid names:
          Repairs = {}        | Repairs = 1              | :10: Repairs must be a set of names, such as {}
          """)
  void everyCommandReportsABadConstantWithItsLine(String text, String instead, String message) {
    try (var home = new TemporaryHome(directory)) {
      home.replace("spec/models/tiny.cfg", text, instead == null ? "" : instead);
      var commands =
          List.of(
              List.of("check", "tiny"),
              List.of("explore", "tiny"),
              List.of("conform", "tiny"),
              List.of("find", "tiny", "any died"),
              List.of("liveness", "tiny"));
      for (var command : commands) {
        assertBegins(
            "tern: spec/models/tiny.cfg" + message,
            error(MainTest.tern(command.toArray(new String[0]))));
      }
    }
  }

  @Test
  void aBadSetOptionIsQuotedInTheError() {
    try (var _ = new TemporaryHome(directory)) {
      assertEquals(
          "tern: MaxPins=-1: MaxPins: expected a non-negative number, not -1",
          error(MainTest.tern("explore", "tiny", "--set", "MaxPins=-1")));
      assertBegins(
          "tern: Shape=\"ones\": Shape: no shape is named ones; valid names:",
          error(MainTest.tern("explore", "tiny", "--set", "Shape=ones")));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "set":{"MaxPins":-1}           | MaxPins=-1: MaxPins: expected a non-negative number, not -1
          "set":{"KillImportAt":"14"}    | KillImportAt=14: KillImportAt: expected a number from 0 to 10, not 14
          "set":{"Shape":"ones"}         | Shape="ones": Shape: no shape is named ones; valid names:
          "set":{"MaxOars":1}            | no constant MaxOars; valid names: Shape
          "set":[1]                      | expected an object, found [1]
          "protocol":"best"              | no variant best; valid names: seed, sound, reef
          "repairs":["Nail"]             | Repairs={"Nail"}: Repairs: {"Nail"} is not a set of repairs; valid names:
          "repairs":"MatchCancel"        | expected a list of repairs, found "MatchCancel"
          """)
  void aBadTraceHeaderIsReportedWithItsLine(String head, String message) {
    try (var home = new TemporaryHome(directory)) {
      home.write("t.ndjson", "{\"tern\":1,\"model\":\"tiny\"," + head + "}\n" + STEP);
      var file = home.file("t.ndjson").toString();
      for (var command : List.of("explain", "replay")) {
        assertBegins("tern: t.ndjson:1: " + message, error(MainTest.tern(command, file)));
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "ExportDir","params":{"r":0,"d":"/a","to":1}  | ExportDir has no parameter to; its parameters are r, d, p
          "PublishEpoch","params":{"r":0}               | PublishEpoch has no parameter r; it takes none
          "ExportDir","params":{"r":0,"d":"/a","p":2}   | ExportDir: p: no rank r2 in this model, which has only r0, r1
          "ExportDir","params":{"r":-1,"d":"/a","p":1}  | ExportDir: r: no rank r-1 in this model, which has only r0, r1
          "ExportDir","params":{"r":-3,"d":"/a","p":1}  | ExportDir: r: no such rank: -3
          "ExportDir","params":{"r":"0","d":"/a"}       | ExportDir: r: not a number: "0"
          "ExportDir","params":{"r":0,"d":"/zzz","p":1} | ExportDir: d: no directory /zzz in this model, which has only /, /a
          "ClientGone","params":{"c":"c1"}              | ClientGone: c: no client c1 in this model, which has no clients
          """)
  void aBadStepParameterIsReportedWithItsLine(String action, String message) {
    try (var home = new TemporaryHome(directory)) {
      home.write(
          "t.ndjson", "{\"tern\":1,\"model\":\"tiny\"}\n" + STEP + "{\"action\":" + action + "}\n");
      var file = home.file("t.ndjson").toString();
      for (var command : List.of("explain", "replay")) {
        assertEquals("tern: t.ndjson:3: " + message, error(MainTest.tern(command, file)));
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SingleOwnerInf        | unknown property or assertion SingleOwnerInf, did you mean SingleOwnerInv?
          SingleOwnerInv        | SingleOwnerInv holds at the end of the trace, after step 1; violated there: nothing
          OwnershipProp         | OwnershipProp allows the last step at the end of the trace, after step 1; violated there: nothing
          ShutdownPassMigration | no rank or client has aborted on ShutdownPassMigration at the end of the trace, after step 1; violated there: nothing
          """)
  void aFalseViolationClaimIsReportedWithItsLine(String violated, String message) {
    try (var home = new TemporaryHome(directory)) {
      home.write(
          "t.ndjson", "{\"tern\":1,\"model\":\"tiny\",\"violates\":\"" + violated + "\"}\n" + STEP);
      var file = home.file("t.ndjson").toString();
      for (var command : List.of("explain", "replay")) {
        assertEquals("tern: t.ndjson:1: violates: " + message, error(MainTest.tern(command, file)));
      }
    }
  }

  @Test
  void anUnknownRankOrDirectoryInAStateIsReportedWithItsLine() throws Exception {
    try (var home = new TemporaryHome(directory)) {
      home.write("t.ndjson", "{\"tern\":1,\"model\":\"tiny\"}\n" + STEP);
      var itf = MainTest.tern("explain", home.file("t.ndjson").toString(), "--format", "itf").out();
      var first = itf.lines().toList().get(4);
      for (var command : List.of("explain", "replay")) {
        var entry = "\"mds\":{\"#map\":[[{\"#bigint\":\"";
        assertTrue(first.contains(entry + "0"), first);
        home.write("t.itf.json", itf.replace(first, first.replace(entry + "0", entry + "7")));
        assertEquals(
            "tern: t.itf.json:5: state 0: mds[7]: no rank r7 in this model, which has only r0, r1",
            error(MainTest.tern(command, home.file("t.itf.json").toString())));
        home.write("t.itf.json", itf.replace(first, first.replace("[\"/a\",", "[\"/zzz\",")));
        assertEquals(
            "tern: t.itf.json:5: state 0: mds[0].cache[\"/zzz\"]: no directory /zzz in this model,"
                + " which has only /, /a",
            error(MainTest.tern(command, home.file("t.itf.json").toString())));
      }
    }
  }

  @Test
  void aTraceIsNotBlamedForTheModelOrTheCommandLine() {
    try (var home = new TemporaryHome(directory)) {
      home.write("t.ndjson", "{\"tern\":1,\"model\":\"tiny\"}\n" + STEP);
      var file = home.file("t.ndjson").toString();
      assertBegins(
          "tern: MaxPins=-1: MaxPins",
          error(MainTest.tern("explain", file, "--set", "MaxPins=-1")));
      assertBegins("tern: no model nun", error(MainTest.tern("explain", file, "--model", "nun")));
      home.replace("spec/models/tiny.cfg", "MaxPins = 1", "MaxPins = -1");
      assertBegins("tern: spec/models/tiny.cfg:8: MaxPins", error(MainTest.tern("explain", file)));
      home.replace("t.ndjson", "tiny", "nun");
      assertBegins("tern: t.ndjson:1: no model nun", error(MainTest.tern("explain", file)));
    }
  }

  @Test
  void aMalformedStateIsReportedWithItsLine() {
    try (var home = new TemporaryHome(directory)) {
      home.write(
          "t.txt",
          """
          State 1: <Initial predicate>
          /\\ budget = 0
          /\\ calls = <<>>
          /\\ clients = <<>>
          /\\ maps = 0
          /\\ monitor = 0
          /\\ net = 0
          /\\ mds = 5
          """);
      assertEquals(
          "tern: t.txt:1: not a state of Migration: expected a function, found 5",
          error(MainTest.tern("explain", home.file("t.txt").toString())));
    }
  }

  @Test
  void anUnknownRankInAPredicateIsRejected() {
    try (var _ = new TemporaryHome(directory)) {
      assertEquals(
          "tern: character 16 of the predicate: no rank 9 in this model, which has only r0, r1"
              + " (see tern find --help)",
          error(MainTest.tern("find", "tiny", "r0 sees /a as (9)")));
      assertEquals(
          "tern: character 18 of the predicate: no rank 9 in this model, which has only r0, r1"
              + " (see tern find --help)",
          error(MainTest.tern("find", "tiny", "r0 sees /a as (0,9)")));
    }
  }
}
