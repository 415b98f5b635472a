package tern.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Int;

/// Tests that a driver's test compares something, and that it reads the traces of other tools.
@SuppressWarnings("unused") // the drivers' methods are found by reflection
final class DriverVerdictTest {
  private static final String TALLY =
      """
      VARIABLE n
      Init == n = 0
      Add(k) == n + k <= 4 /\\ n' = n + k
      OtherAdd(k) == n + k <= 4 /\\ n' = n + k
      Next == \\E k \\in 1..2 : Add(k)
      Low == n < 4
      AlwaysLow == []Low
      Creeps == [][n' = n + 1]_n
      Ends == <>(n = 9)
      """;

  private static final String BANK =
      """
      CONSTANT Owners
      VARIABLE money
      Init == money = [o \\in Owners |-> 3]
      Pay(payer, payee, amount) ==
        /\\ payer # payee /\\ money[payer] >= amount
        /\\ money' = [money EXCEPT ![payer] = @ - amount, ![payee] = @ + amount]
      Next == \\E payer, payee \\in Owners, amount \\in 1..2 : Pay(payer, payee, amount)
      """;

  @TempDir Path directory;

  static class Tally {
    int n;

    void add(int k) {
      n += k;
    }

    Map<String, ?> observe() {
      return Map.of("n", n);
    }
  }

  static final class Bank {
    final Map<String, Integer> money = new HashMap<>(Map.of("ann", 3, "bob", 3));

    void pay(String payer, String payee, int amount) {
      money.merge(payer, -amount, Integer::sum);
      money.merge(payee, amount, Integer::sum);
    }

    Map<String, ?> observe() {
      return Map.of("money", Map.copyOf(money));
    }
  }

  private Spec spec(String definitions, String config) throws IOException {
    var _ = SmallSpecs.of(directory, definitions);
    Files.writeString(directory.resolve("Small.cfg"), "INIT Init NEXT Next " + config);
    return Spec.of(directory.resolve("Small.tla"));
  }

  private static void assertFails(String message, Executable test) {
    var failure = assertThrows(Throwable.class, test);
    assertTrue(String.valueOf(failure.getMessage()).contains(message), failure::toString);
  }

  private Path trace(String states) throws IOException {
    var text = "{'vars':[],'states':[" + states + "]}";
    return Files.writeString(directory.resolve("trace.itf.json"), text.replace('\'', '"'));
  }

  @Test
  @SuppressWarnings("try") // the series only keeps TLC running
  void aDriverMustShowSomethingAndKeepShowingIt() throws IOException {
    class Blind extends Tally {
      @Override
      Map<String, ?> observe() {
        return Map.of();
      }
    }
    class Losing extends Tally {
      @Override
      Map<String, ?> observe() {
        return n == 3 ? Map.of() : super.observe();
      }
    }
    class Returning extends Tally {
      int perform(ActionCall call) {
        return 99;
      }
    }
    var spec = spec(TALLY, "");
    try (var _ = spec.series()) {
      assertEquals(5, spec.cover(Tally::new, 1).requireComplete().states());
      assertFails("nothing was compared", () -> spec.cover(Blind::new, 1));
      assertFails("nothing was compared", () -> spec.test(Blind::new, 10, 1));
      assertFails("observe() returns [], after", () -> spec.cover(Losing::new, 1));
      assertFails("returns a result from perform", () -> spec.cover(Returning::new, 1));
    }
  }

  @ParameterizedTest
  @CsvSource({"INVARIANT, Low", "PROPERTY, AlwaysLow", "PROPERTY, Creeps"})
  @Tag("exhaustive")
  void theSafetyPropertiesOfTheConfigurationAreChecked(String kind, String name)
      throws IOException {
    var spec = spec(TALLY, kind + " " + name);
    assertFails("both violate " + name, () -> spec.cover(Tally::new, 1));
    assertFails("both violate " + name, () -> spec.test(Tally::new, 100, 1));
  }

  @Test
  @Tag("exhaustive")
  void livenessDoesNotFailADriver() throws IOException {
    assertEquals(5, spec(TALLY, "PROPERTY Ends").cover(Tally::new, 1).requireComplete().states());
  }

  @Test
  @Tag("exhaustive")
  void performReceivesTheNameThatTheSpecHasWritten() throws IOException {
    class ByName {
      int n;

      void perform(ActionCall call) {
        assertEquals("Add", call.name());
        n += ((Int) call.parameters().getFirst()).number();
      }

      Map<String, ?> observe() {
        return Map.of("n", n);
      }
    }
    assertEquals(5, spec(TALLY, "CONSTANT Add <- OtherAdd").cover(ByName::new, 1).states());
  }

  @Test
  @Tag("exhaustive")
  void aSpecWithRandomStepsIsRefused() throws IOException {
    var spec =
        spec("T == INSTANCE TLC\n" + TALLY.replace("n + k\n", "T!RandomElement(1..4)\n"), "");
    assertFails("only some results of RandomElement", () -> spec.cover(Tally::new, 1));
  }

  @Test
  @Tag("exhaustive")
  void aSpecWithARandomInitialStateIsRefused() throws IOException {
    var spec = spec("T == INSTANCE TLC\n" + TALLY.replace("n = 0", "n = T!RandomElement({0})"), "");
    assertFails("only some results of RandomElement", () -> spec.cover(Tally::new, 1));
  }

  @Test
  @Tag("exhaustive")
  void aSpecWithAConditionOnTlcsOwnSearchIsRefused() throws IOException {
    var spec = spec(TALLY + "Nine == n = 9\n", "_POSSIBLE Nine");
    assertFails("Tern cannot check the _POSSIBLE Nine", () -> spec.cover(Tally::new, 1));
  }

  @Test
  @Tag("exhaustive")
  void aSpecWithASafetyPropertyThatATestCannotDecideIsRefused() throws IOException {
    var stays = spec(TALLY + "Stays == [](n = 1 => [](n = 1))\n", "PROPERTY Stays");
    assertFails("Stays has a safety condition", () -> stays.cover(Tally::new, 1));
    var spot =
        spec(
            "T == INSTANCE TLC\n" + TALLY + "Spot == n # T!RandomElement(8..9)\n",
            "INVARIANT Spot");
    assertFails("this formula may have another value", () -> spot.cover(Tally::new, 1));
  }

  @Test
  void aPlainPickIsAValue() throws IOException {
    var trace =
        trace(
            """
            {'n':0,'action_taken':'init','nondet_picks':{'k':0}},
            {'n':4,'action_taken':'add','nondet_picks':{'k':4}}
            """);
    var driver = new Tally();
    Behaviour.read(trace).replayOn(driver);
    assertEquals(4, driver.n);
  }

  @Test
  @Tag("exhaustive")
  void thePicksOfQuintAndTheModelValuesOfApalacheAreRead() throws IOException {
    var quint =
        """
        {'mbt::actionTaken':'init','mbt::nondetPicks':{},'money':{'#map':[['ann',3],['bob',3]]}},
        {'mbt::actionTaken':'Pay','money':{'#map':[['ann',1],['bob',5]]},'mbt::nondetPicks':{
          'amount':{'tag':'Some','value':2},
          'payee':{'tag':'Some','value':'bob'},
          'payer':{'tag':'Some','value':'ann'}}}
        """;
    var apalache =
        """
        {'money':{'#map':[['ModelValue_ann',3],['ModelValue_bob',3]]}},
        {'money':{'#map':[['ModelValue_ann',1],['ModelValue_bob',5]]}}
        """;
    var spec = spec(BANK, "CONSTANT Owners = {ann, bob}");
    for (var states : List.of(quint, apalache)) {
      var bank = new Bank();
      spec.behaviour(trace(states)).replayOn(bank);
      assertEquals(Map.of("ann", 1, "bob", 5), bank.money);
    }
  }
}
