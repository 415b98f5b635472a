package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcOptions;
import tern.tla.tlc.TlcRun;
import tern.tla.tlc.TlcSpec;

/// Tests `explore --symmetry` on a spec with a `SYMMETRY` or a `VIEW`.
@Tag("exhaustive")
final class SpecSymmetryTest {
  private static final String SPEC =
      """
      ---- MODULE Desks ----
      EXTENDS Naturals, Sequences, FiniteSets, TLC
      CONSTANTS Guests, Desks, Nobody
      VARIABLES last, seated, waiting, moves
      vars == <<last, seated, waiting, moves>>
      Init == /\\ seated = [d \\in Desks |-> Nobody] /\\ waiting = {} /\\ moves = 0
              /\\ last \\in Guests
      Ask(g, d) == /\\ waiting' = waiting \\cup {[guest |-> g, desk |-> d]}
                   /\\ last' = g /\\ UNCHANGED seated
      Seat(w) == /\\ seated' = [seated EXCEPT ![w.desk] = w.guest]
                 /\\ waiting' = waiting \\ {w} /\\ UNCHANGED last
      Next == /\\ moves' = moves + 1
              /\\ \\/ \\E g \\in Guests, d \\in Desks : Ask(g, d)
                 \\/ \\E w \\in waiting : Seat(w)
      Spec == Init /\\ [][Next]_vars
      Alike == Permutations(Guests) \\cup Permutations(Desks)
      Seen == <<seated, waiting>>
      Few == Cardinality(waiting) <= 2
      Short == moves <= 5
      Alone == \\A d, e \\in Desks : seated[d] = seated[e] => d = e \\/ seated[d] = Nobody
      Stays == [][\\A d \\in Desks : seated[d] # Nobody => seated'[d] = seated[d]]_vars
      Counts == [][moves' > moves]_vars
      Served == []<>(waiting = {})
      ====
      """;

  private static final String CONFIG =
      "SPECIFICATION Spec CONSTANTS Guests = {a, b, c} Desks = {x, y} Nobody = Nobody ";

  @TempDir Path directory;

  private String explore(int status, String entries, String options) throws IOException {
    Files.writeString(directory.resolve("Desks.tla"), SPEC);
    Files.writeString(directory.resolve("Desks.cfg"), CONFIG + entries);
    var outcome = MainTest.tern(status, "explore TMP/Desks.tla --symmetry" + options, directory);
    return outcome.out() + outcome.err();
  }

  /// The view hides variables on which the least image and the constraint depend, so the counts
  /// show which state of a class is expanded.
  @ParameterizedTest
  @ValueSource(strings = {"SYMMETRY Alike", "SYMMETRY Alike VIEW Seen"})
  void theCountsAreThoseOfTlc(String reductions) throws IOException {
    var entries = "CONSTRAINTS Few Short " + reductions;
    var output = explore(0, entries, " --threads 2");
    var spec = new TlcSpec(directory.resolve("Desks.tla"), CONFIG + entries);
    var tlc = TlcRun.run(TlcJar.bundled(), spec, TlcOptions.workers(1));
    assertTrue(output.contains("\n" + tlc.distinct() + " states, "), tlc + output);
    assertTrue(output.contains("is assumed, not tested"), output);
    assertFalse(output.contains("left out"), output);
  }

  @Test
  void safetyIsDecidedWithARealTraceAndLivenessIsNot() throws IOException {
    var entries = "CONSTRAINT Short SYMMETRY Alike INVARIANT Alone PROPERTIES Stays Counts Served";
    var output = explore(1, entries, " --format ndjson --output TMP/found.ndjson");
    assertTrue(output.contains("Alone does not hold after 4 steps"), output);
    assertTrue(output.contains("Stays does not hold after 4 steps"), output);
    assertTrue(
        output.contains("liveness is not checked under symmetry reduction: Served;"), output);
    var replayed = MainTest.tern("replay", directory.resolve("found.ndjson").toString());
    assertEquals(0, replayed.status(), replayed.toString());
  }

  @Test
  void aConfigurationWithoutAProperReductionIsRefused() throws IOException {
    assertTrue(explore(2, "", "").contains("--symmetry needs a SYMMETRY or a VIEW"));
    var output = explore(2, "SYMMETRY Guests", "");
    assertTrue(output.contains("SYMMETRY Guests is not a set of permutations"), output);
  }
}
