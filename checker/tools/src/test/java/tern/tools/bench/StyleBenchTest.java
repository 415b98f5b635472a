package tern.tools.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tern.harness.Check;

final class StyleBenchTest {
  @ParameterizedTest
  @EnumSource
  @Tag("exhaustive")
  void eachStyleHasTheStatesOfAPlainSearch(Style style) {
    assertEquals(
        StyleBench.plainSearch(new StyledPaxos(Style.COPY, 1)),
        Check.of(new StyledPaxos(style, 1)).skip("equal-values").requireHolds().states());
  }
}
