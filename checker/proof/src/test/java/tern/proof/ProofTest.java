package tern.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.z3.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tern.proof.ProofModule.Obligation;

/// Proves one owner and no lost update for any number of ranks, and shows that the proof can fail.
final class ProofTest {
  private static final String SPEC = "ManyMigrations.tla";

  @TempDir Path copy;

  @Test
  void z3ProvesEveryObligationOfTheTheorems() {
    var obligations = new ProofModule(ProofModule.FILE).obligations();

    var open =
        obligations.parallelStream()
            .map(it -> List.of(it, it.refute()))
            .filter(it -> !it.contains(Status.UNSATISFIABLE))
            .toList();

    assertEquals(List.of(), open);
    assertEquals(
        List.of("Initially", "Preserved", "Safe"),
        obligations.stream().map(Obligation::theorem).distinct().toList());
    System.out.println("z3 has proved " + obligations.size() + " obligations.");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          AwaitReversal            | /\\ todo[r] \\notin {"Start, Abort", "Abort"} |                          | SendRejoinAck | DoubtBlocksOwner
          the rejoin acks          | /\\ unheard[p] = {}                           |                          | Begin         | DoubtBlocksOwner
          the sync before the data | "preparing" /\\ todo[p] = "-"                 | "preparing"              | SendData      | OneOffer
          the delay of a resolve   | todo[r] # "Export" /\\ r # q                  | r # q                    | SendResolve   | ResolvesAreTrue
          the test of the sender   | /\\ m.sender = knows[m.to][m.from]            |                          | TakeData      | OneDoubt
          the freeze               | todo[r] = "-" /\\ phase[r] = "idle"           | todo[r] = "-"            | Update        | CopiesAreCurrent
          """)
  void withoutARuleZ3FindsACounterModel(
      String rule, String text, @Nullable String rest, String action, String conjunct)
      throws IOException {
    var broken =
        changed(text, Objects.requireNonNullElse(rest, "")).obligations().stream()
            .filter(it -> it.action().equals(action) && it.conjunct().equals(conjunct));

    assertEquals(List.of(Status.SATISFIABLE), broken.map(Obligation::refute).toList(), rule);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "version * 2 = 2",
        "version = TRUE",
        "version = 10000000000",
        "p = CHOOSE r \\in Ranks : TRUE",
        "p \\in {r \\in Ranks : TRUE}",
        "\\E <<a, b>> \\in {<<p, p>>} : a = b",
        "\\E s \\in SUBSET Ranks : p \\in s",
        "\\A n : n = n",
        "[n \\in Nat |-> n][1] = 1",
        "[r \\in Ranks |-> 1][2] = 1",
        "[inc EXCEPT ![p] = 1, ![p] = 2] = inc",
        "[knows EXCEPT ![p][p] = 1] = knows",
        "[a |-> 1] = [b |-> 1]",
        "ENABLED (version' = 1)",
        "LET RECURSIVE F(_) F(n) == F(n) IN F(1)",
        "LET F(G(_)) == G(1) IN F(LAMBDA n : TRUE)"
      })
  void aConstructWithoutATranslationIsRefused(String formula) throws IOException {
    var module = changed("Cancel(p) ==\n", "Cancel(p) ==\n    /\\ " + formula + "\n");

    assertThrows(Symbolic.Unsupported.class, module::obligations);
  }

  /// Parses a copy of the proof, in whose spec one text is replaced.
  private ProofModule changed(String text, String replacement) throws IOException {
    var spec = Files.readString(ProofModule.FILE.resolveSibling(SPEC));
    assertTrue(spec.contains(text) && spec.indexOf(text) == spec.lastIndexOf(text), text);
    Files.writeString(copy.resolve(SPEC), spec.replace(text, replacement));
    return new ProofModule(
        Files.copy(ProofModule.FILE, copy.resolve(ProofModule.FILE.getFileName())));
  }
}
