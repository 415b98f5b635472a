package tern.checker.engine.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests how much of a time limit the checks of initial states get.
class InitialStatesTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "checks that fit are finished,         0.5, 0.5, 0.3, true",
    "checks that do not fit begin,         0.1, 0.1, 5,   true",
    "they then give way to the walks,      0.2, 0.2, 5,   false",
    "they go on after a long round,        0.8, 0.2, 5,   true",
    "checks that barely fit give way,      0.2, 0.2, 0.8, false",
    "no check begins after the time limit, 1,   0,   0,   false",
  })
  void checksShareTheLimitWithWalks(
      String name, double elapsed, double spent, double needed, boolean goOn) {
    assertEquals(goOn, InitialStates.mayGoOn(elapsed, spent, needed), name);
  }
}
