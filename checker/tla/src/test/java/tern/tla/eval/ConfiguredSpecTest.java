package tern.tla.eval;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.value.Value;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.TlcJar;

/// Tests that the evaluator reads the entries of a configuration as TLC does.
final class ConfiguredSpecTest {
  private static final String BASE =
      """
      ---- MODULE Base ----
      EXTENDS Integers
      CONSTANT Top
      VARIABLE x
      Margin == 1
      Room == Top + Margin - x
      Free(A) == ENABLED (A /\\ x' = 0)
      Rises == [][x' > x]_x
      ====
      """;

  private static final String PAIR =
      """
      ---- MODULE Pair ----
      VARIABLES a, b
      Apart == ENABLED (a' = 0 /\\ b' = 1)
      ====
      """;

  private static final String ROOT =
      """
      ---- MODULE Root ----
      EXTENDS Base, TLC
      CONSTANTS Cost(_), Keys, Join(_, _)
      Nil == CHOOSE v : v \\notin Keys
      Small == 0..2
      Seven == 7
      Sum(a, b) == a + b
      Twice == INSTANCE Base WITH Top <- 2 * Top, x <- x + Top
      Same == INSTANCE Base
      Merged == INSTANCE Pair WITH a <- x, b <- x
      Down(n) == n
      Loop(n) == IF n = 0 THEN 0 ELSE Down(n - 1)
      Swaps == Permutations(Keys)

      Init == x = 0
      Next == x < Top /\\ x' = x + 1

      Table == Cost(x % 2)
      Valued == <<Nil, CHOOSE k \\in Keys : TRUE, CHOOSE s \\in {"top", "Join"} : TRUE>>
      Replaced == <<Nat, Join(x, Top)>>
      PerModule == Room
      Swapped == Twice!Room
      Circular == Down(x)
      Renamed == Same!Free(Top > 0)
      Mixed == Same!Free(x' = 1)
      Shared == Merged!Apart
      Random == RandomElement({x})

      Below(n) == LET limit == n + 1 IN [](x < limit)
      Each == \\A r \\in {[at |-> 1], [at |-> 5]} : Below(r.at)
      Always(Holds(_)) == []Holds(x)
      Passed == Always(LAMBDA n : n # 2)
      Moves == [](ENABLED Next)
      Refines == Twice!Rises /\\ Rises
      ====
      """;

  private static final String CONFIG =
      """
      INIT Init NEXT Next SYMMETRY Swaps VIEW Table
      PROPERTIES Passed Each Moves Refines
      CONSTANTS Top = 3 Keys = {k2, k1} Nil = Nil Cost(0) = 4 Cost(1) = 6
        Join <- Sum Nat <- Small Margin <- [Base] Seven Down <- Loop
      """;

  private static Value state(int x) {
    return Value.record(Map.of("x", Value.of(x)));
  }

  @Test
  void valuesReplacementsAndPropertiesMeanTheSame(@TempDir Path directory) throws IOException {
    Files.writeString(directory.resolve("Base.tla"), BASE);
    Files.writeString(directory.resolve("Pair.tla"), PAIR);
    Files.writeString(directory.resolve("Root.cfg"), CONFIG);
    var root = Files.writeString(directory.resolve("Root.tla"), ROOT);
    var names =
        List.of(
            "Top",
            "Table",
            "Valued",
            "Replaced",
            "PerModule",
            "Swapped",
            "Circular",
            "Renamed",
            "Mixed",
            "Shared",
            "Random");
    try (var spec = SpecEvaluator.of(root, /* config= */ null, List.of(), TlcJar.bundled())) {
      var comparison = new Comparison(spec, names);
      for (int x = 0; x <= 3; x++) {
        for (var name : names) {
          comparison.subject = name;
          comparison.value(name, state(x));
        }
        for (var property : spec.properties()) {
          comparison.subject = property;
          comparison.allows(property, state(1), state(x));
        }
      }
      assertEquals(Map.of(), comparison.differences);
      assertEquals(
          List.of("Mixed", "Shared", "Random", "Circular"),
          comparison.refusals.stream()
              .map(it -> it.lines().toList().getFirst())
              .distinct()
              .toList());
      assertNotNull(comparison.resolved.symmetry());
      assertNotNull(comparison.resolved.view());
    }
  }
}
