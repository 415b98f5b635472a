package tern.checker.value;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.tla.trace.ValueReader;

final class SpecStateTest {
  private static SpecState state(String x) {
    return new SpecState(ValueReader.parse("[x |-> " + x + "]"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          <<>>           | <<7>>             | x gains 7 at position 1
          <<1, 2>>       | <<7, 1, 2>>       | x gains 7 at position 1
          <<1, 2, 3>>    | <<2, 3>>          | x loses 1 at position 1
          <<<<1>>, <<>>>> | <<<<1, 7>>, <<>>>> | x[1] gains 7 at position 2
          <<{1}>>        | <<{1, 2}, {}>>    | x[1] gains 2; x gains {} at position 2
          """)
  void aSequenceShowsOnlyTheElementsThatChange(String before, String after, String expected) {
    assertEquals(expected, String.join("; ", state(before).changesTo(state(after))));
  }
}
