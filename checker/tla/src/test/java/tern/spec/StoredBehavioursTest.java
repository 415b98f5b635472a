package tern.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.support.UserError;

/// Replays the trace files of Tern, TLC and Quint. An apostrophe stands for a quotation mark.
@SuppressWarnings("unused") // the drivers' methods are found by reflection
final class StoredBehavioursTest {
  private static final String LAMPS =
      """
      VARIABLES lit, uses
      Init == lit = {} /\\ uses = [k \\in {<<0, "a">>} |-> {{}}]
      Light(n, who) == lit' = lit \\cup {n} /\\ uses' = [uses EXCEPT ![<<0, "a">>] = @ \\cup {lit'}]
      Next == \\E n \\in 1..2, who \\in {"a", "b"} : Light(n, who)
      """;

  private static final String TLC_JSON =
      """
      {'counterexample': {
        'action': [[[1, {}], {'name': 'Light', 'context': {'n': 2, 'who': 'b'}, 'parameters': ['n', 'who']}, [2, {}]]],
        'state': [[1, {'lit': [], 'uses': {'<<0, \\'a\\'>>': [[]]}}],
                  [2, {'lit': [2], 'uses': {'<<0, \\'a\\'>>': [[2], []]}}]]}}
      """;

  private final Path directory;

  StoredBehavioursTest(@TempDir Path directory) {
    this.directory = directory;
  }

  static class Lamps {
    record Seen(Set<Integer> lit) {}

    final Set<Integer> lit = new HashSet<>();

    void light(int n, String who) {
      lit.add(n);
    }

    Seen observe() {
      return new Seen(lit);
    }
  }

  private Path write(String json) throws IOException {
    return Files.writeString(directory.resolve("trace.json"), json.replace('\'', '"'));
  }

  /// Returns a trace of Quint with one step, which picks a value and stores it in the variable `v`.
  private Behaviour quint(String before, String picked) throws IOException {
    return Behaviour.read(
        write(
            """
            {'vars': ['v'], 'states': [
              {'v': %s, 'mbt::actionTaken': 'init', 'mbt::nondetPicks': {}},
              {'v': %s, 'mbt::actionTaken': 'set', 'mbt::nondetPicks': {'v': {'tag': 'Some', 'value': %<s}}}]}
            """
                .formatted(before, picked)));
  }

  @Test
  void aSpecFollowsTheJsonOfTlcAndItsOwnItf() throws IOException {
    var spec = SmallSpecs.of(directory, LAMPS);
    try (var series = spec.series()) {
      assertEquals("Light(2, \"b\")", spec.behaviour(write(TLC_JSON)).toString());
      var wrong = write(TLC_JSON.replace("[[2], []]", "[[1], []]"));
      assertThrows(UserError.class, () -> series.spec.behaviour(wrong));
      var itf =
          """
          {'#meta': {'tern': 1, 'model': 'Small.tla', 'format': 'ITF'}, 'vars': ['lit'], 'states': [
            {'#meta': {'action': 'Init'}, 'lit': {'#set': []}},
            {'#meta': {'action': 'Light(1, b)'}, 'lit': {'#set': [{'#bigint': '1'}]}}]}
          """;
      assertEquals("Light(1, \"b\")", spec.behaviour(write(itf)).toString());
    }
  }

  @Test
  void aListInTheJsonOfTlcMatchesASetWithoutTheSpec() throws IOException {
    class Dark extends Lamps {
      @Override
      void light(int n, String who) {}
    }
    var behaviour = Behaviour.read(write(TLC_JSON));
    behaviour.replayOn(new Lamps());
    assertThrows(AssertionError.class, () -> behaviour.replayOn(new Dark()));
  }

  @Test
  void anIntegerBeyond32BitsReachesALongOrABigInteger() throws IOException {
    class Wide {
      long v;

      void set(long v) {
        this.v = v;
      }

      Map<String, ?> observe() {
        return Map.of("v", v);
      }
    }
    class Huge {
      BigInteger v = BigInteger.ZERO;

      void set(BigInteger v) {
        this.v = v;
      }

      Map<String, ?> observe() {
        return Map.of("v", v);
      }
    }
    var driver = new Wide();
    quint("0", "{'#bigint': '-3000000000'}").replayOn(driver);
    assertEquals(-3_000_000_000L, driver.v);
    var huge = quint("0", "{'#bigint': '9223372036854775808'}");
    huge.replayOn(new Huge());
    assertThrows(UserError.class, () -> huge.replayOn(new Wide()));
  }

  @Test
  void aVariantWithoutAValueFitsAnEnumConstant() throws IOException {
    enum Mode {
      Open,
      Shut
    }
    class Door {
      Mode v = Mode.Shut;

      void set(Mode v) {
        this.v = v;
      }

      Map<String, ?> observe() {
        return Map.of("v", v);
      }
    }
    var door = new Door();
    quint("{'tag': 'Shut', 'value': {'#tup': []}}", "{'tag': 'Open', 'value': {'#tup': []}}")
        .replayOn(door);
    assertEquals(Mode.Open, door.v);
  }

  @Test
  @SuppressWarnings("unused") // the methods are found by reflection
  void aPickThatAStepOfQuintLacksIsNullUnlessTheTraceNeverDeclaresIt() throws IOException {
    class Tank {
      final List<String> fills = new ArrayList<>();

      void fill(Integer litres) {
        fills.add(String.valueOf(litres));
      }

      Map<String, ?> observe() {
        return Map.of("n", fills.size());
      }
    }
    var trace =
        """
        {'vars': ['n'], 'states': [
          {'n': 0, 'mbt::actionTaken': 'init', 'mbt::nondetPicks': {}},
          {'n': 1, 'mbt::actionTaken': 'fill', 'mbt::nondetPicks': {'litres': {'tag': 'None', 'value': {'#tup': []}}}},
          {'n': 2, 'mbt::actionTaken': 'fill', 'mbt::nondetPicks': {'litres': {'tag': 'Some', 'value': 3}}}]}
        """;
    var tank = new Tank();
    Behaviour.read(write(trace)).replayOn(tank);
    assertEquals(List.of("null", "3"), tank.fills);
    var misspelt = Behaviour.read(write(trace.replace("litres", "liters")));
    var error = assertThrows(UserError.class, () -> misspelt.replayOn(new Tank()));
    assertTrue(error.toString().contains("has fill with the parameter litres"), error::toString);
  }
}
