package tern.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.checker.tlc.ActionCall;

/// Tests that steps have the names and arguments that are written in `Next`, and that drivers and
/// files with the names of version 1.2 still work.
@SuppressWarnings({"unused", "NullAway.Init"}) // reflection finds the drivers' methods
final class WrittenNamesTest {
  private static final String DEFINITIONS =
      """
      VARIABLE n
      Init == n = 0
      Get(k, r) == UNCHANGED n
      Drop(m) == n' = n
      Repeat(m) == n' = n
      Faults == \\E m \\in {1} : (n = 0 /\\ Drop(m)) \\/ (n = 9 /\\ Repeat(m))
      Add(k) == n' = 9
      MCAdd(k) == n' = n
      Clear == n' = 9
      Never == FALSE
      Put(k) == n' = n
      Counted(A) == A /\\ n' >= 0
      Apply(F(_), S) == n' = F(n) /\\ n \\in S
      Same(k) == k
      Next == \\/ Get(1, n + 5) \\/ Faults \\/ Add(2) \\/ Clear \\/ Counted(Put(3))
              \\/ Apply(Same, Nat) \\/ Apply(LAMBDA k : k * 1, {0})
      """;

  private static Spec spec;
  private static TraceSeries runningTlc;

  private final Set<String> calls = new TreeSet<>();

  static class Observed {
    Map<String, ?> observe() {
      return Map.of("n", 0);
    }
  }

  class AsWritten extends Observed {
    int get(int key) {
      calls.add("get " + key);
      return 5;
    }

    void drop(int message) {
      calls.add("drop " + message);
    }

    void add(int key) {
      calls.add("add " + key);
    }

    void put(int key) {
      calls.add("put " + key);
    }

    void apply(String operator, Object set) {
      calls.add("apply " + operator + " " + set);
    }
  }

  static class AsListed extends Observed {
    void get() {}

    void faults() {}

    void mCAdd(int key) {}

    void counted() {}

    void apply() {}
  }

  class General extends Observed {
    void perform(ActionCall call) {
      calls.add(call.toString());
    }
  }

  @BeforeAll
  static void open(@TempDir Path directory) throws IOException {
    var _ = SmallSpecs.of(directory, DEFINITIONS);
    var config = "INIT Init NEXT Next CONSTANTS Add <- MCAdd Clear <- Never";
    spec =
        Spec.of(
            directory.resolve("Small.tla"), Files.writeString(directory.resolve("MC.cfg"), config));
    runningTlc = spec.series();
  }

  @AfterAll
  static void close() {
    runningTlc.close();
  }

  @Test
  void aDriverReceivesTheWrittenCalls() {
    assertEquals(List.of("Repeat"), spec.cover(AsWritten::new, 1).neverRan());
    assertEquals(
        Set.of("get 1", "drop 1", "add 2", "put 3", "apply Same Nat", "apply LAMBDA k : k * 1 [0]"),
        calls);
  }

  @Test
  void methodsMayHaveTheNamesOfWrappersAndReplacements() {
    assertEquals(5, spec.cover(AsListed::new, 1).edges());
  }

  @Test
  void performReceivesTheWrittenCalls() {
    var warnings = SmallSpecs.warnings(() -> assertEquals(6, spec.cover(General::new, 1).edges()));
    assertEquals(List.of(), warnings);
    assertEquals(
        Set.of(
            "Get(1, 5)",
            "Drop(1)",
            "Add(2)",
            "Put(3)",
            "Apply(\"Same\", \"Nat\")",
            "Apply(\"LAMBDA k : k * 1\", {0})"),
        calls);
  }

  @Test
  void aMethodWithTheWrittenNameTakesTheActionFromPerform() {
    class Mixed extends General {
      void add(int key) {
        calls.add("add " + key);
      }
    }
    spec.behaviour("Add(2), Put(3)").replayOn(new Mixed());
    assertEquals(Set.of("add 2", "Put(3)"), calls);
  }

  @Test
  @Tag("exhaustive")
  void aReplacedHelperKeepsItsWrittenName(@TempDir Path directory) throws IOException {
    var _ =
        SmallSpecs.of(
            directory,
            """
            VARIABLE n
            Init == n = 0
            Add(k) == n' = 9
            MCAdd(k) == n' = n
            Guarded == \\E k \\in {2} : n = 0 /\\ Add(k)
            Next == Guarded
            """);
    var config = "INIT Init NEXT Next CONSTANT Add <- MCAdd";
    Spec.of(directory.resolve("Small.tla"), Files.writeString(directory.resolve("MC.cfg"), config))
        .cover(AsWritten::new, 1)
        .requireComplete();
    assertEquals(Set.of("add 2"), calls);
  }

  @ParameterizedTest
  @CsvSource({"Take, 'Poll, Poll'", "(n < 5 /\\ Take), 'Take, Refuse'"})
  @Tag("exhaustive")
  void operatorsThatCallEachOtherAreActionsOnlyInAGuardedGroup(
      String first, String names, @TempDir Path directory) throws IOException {
    var text =
        """
        VARIABLE n
        Init == n = 0
        Refuse == n = 1 /\\ n' = 0
        Do == IF n = 0 THEN n' = 1 ELSE Refuse
        Take == n = 0 /\\ Do
        Poll == %s \\/ Refuse
        Next == Poll
        """
            .formatted(first);
    class Polling {
      private int n;

      void poll() {
        n = 1 - n;
      }

      Map<String, ?> observe() {
        return Map.of("n", n);
      }
    }
    var polls = SmallSpecs.of(directory, text);
    polls.cover(Polling::new, 1).requireComplete();
    assertEquals(names, polls.behaviour("Poll, Poll").toString());
  }

  @Test
  @Tag("exhaustive")
  void aMethodKeepsItsStepBesideAWrappedConjunct(@TempDir Path directory) throws IOException {
    var text =
        """
        VARIABLE n
        Init == n = 0
        When(A) == n = 0 /\\ A
        Put(k) == n' = n
        Add(k) == n' = n
        Next == When(Put(3)) /\\ Add(2)
        """;
    var _ = SmallSpecs.of(directory, text).cover(AsWritten::new, 1);
    assertEquals(Set.of("add 2"), calls);
  }

  @Test
  void aReplayLineAndALogMayHaveEitherName(@TempDir Path directory) throws IOException {
    var written = "Get(1, 5), Drop(1), Add(2), Put(3)";
    for (var steps : List.of(written, "Get, Faults, MCAdd(2), Counted")) {
      assertEquals(written, spec.behaviour(steps).toString());
      spec.behaviour(steps).replayOn(new AsListed());
      spec.behaviour(steps).replayOn(new AsWritten());
    }
    var lines = new ArrayList<String>();
    for (var action : List.of("Get", "Faults", "Drop", "MCAdd", "Add", "Counted", "Put")) {
      lines.add("{\"action\": \"" + action + "\"}");
    }
    lines.add("{\"action\": \"Add\", \"params\": {\"k\": 2}}");
    spec.validate(Files.write(directory.resolve("log.ndjson"), lines)).requireAccepted();
  }

  @Test
  void aQualifiedNameOfQuintMatchesItsLastPart(@TempDir Path directory) throws IOException {
    var text =
        """
        {"vars": ["bank::core::n", "mbt::actionTaken", "mbt::nondetPicks"], "states": [
        {"bank::core::n": 0, "mbt::actionTaken": "init", "mbt::nondetPicks": {}},
        {"bank::core::n": 0, "mbt::actionTaken": "bank::core::put",
         "mbt::nondetPicks": {"k": {"tag": "Some", "value": 3}}}]}
        """;
    var file = Files.writeString(directory.resolve("bank.itf.json"), text);
    Behaviour.read(file).replayOn(new AsWritten());
    assertEquals(Set.of("put 3"), calls);
    assertEquals(1, spec.behaviour(file).size());
  }
}
