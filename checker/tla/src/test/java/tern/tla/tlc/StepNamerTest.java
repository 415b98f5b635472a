package tern.tla.tlc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.checker.value.Value;

/// Tests the names of steps. Each style of action is enabled for its own value of `x`.
final class StepNamerTest {
  private static final String DEFINITIONS =
      """
      Go(n) == x' = n
      At(n) == x = n /\\ x' = 0

      Choice == IF x = 1 THEN Go(0) ELSE FALSE
      Arm == CASE x = 2 -> Go(0) [] OTHER -> FALSE
      Alias(n) == At(n)
      Local == LET Own == At(4) IN Own
      Some(n) == \\E m \\in {k \\in {0} : x = n} : Go(m)
      Poll(n) == At(n) \\/ At(n + 100)
      Release == At(7) \\/ At(107)

      first(self) == x = 8 /\\ Go(0)
      second(self) == x = 8 /\\ Go(1)
      worker(self) == first(self) \\/ second(self)

      Send(n) == x = 9 /\\ Go(n)
      Sender == \\E n \\in {1, 2} : Send(n)

      ReadNext == x = 10 /\\ Go(0)
      Left == x = 11 /\\ Go(0)
      Right == x = 11 /\\ Go(1)
      NodeNext == x > 0 /\\ (Left \\/ Right)

      Next == \\/ Choice \\/ Arm \\/ Alias(3) \\/ Local \\/ Some(5) \\/ Poll(6) \\/ Release
              \\/ worker(1) \\/ Sender \\/ ReadNext \\/ NodeNext
              \\/ x = 12 /\\ UNCHANGED x
      Spec == x = 0 /\\ [][Next]_x
      """;

  @SuppressWarnings("NullAway.Init") // set before the first test
  private static SpecService spec;

  @BeforeAll
  static void open(@TempDir Path directory) throws IOException {
    spec = SpecService.open(Specs.TLC, Specs.own(directory, DEFINITIONS, ""), 1);
  }

  @AfterAll
  static void close() {
    spec.close();
  }

  @ParameterizedTest
  @CsvSource({
    "1, Choice",
    "2, Arm",
    "3, Alias(3)",
    "4, Local",
    "5, Some(5)",
    "6, Poll(6)",
    "7, Release",
    "8, first(1) second(1)",
    "9, Send(1) Send(2)",
    "10, ReadNext",
    "11, Left Right",
    "12, stutters"
  })
  void aStepIsNamedAfterTheActionInNextOrInOneOfItsGroups(int x, String names) {
    var steps = spec.namedSteps(List.of(Value.record(Map.of("x", Value.of(x))))).getFirst();
    var found = steps.stream().map(it -> it.stutters() ? "stutters" : it.action().toString());
    assertEquals(names, String.join(" ", found.toList()));
  }
}
