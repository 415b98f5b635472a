package tern.engine.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.OptionalInt;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;
import tern.testing.Sharded;

/// Tests on random graphs that the liveness check agrees with the brute-force [Oracle].
@Tag("seeded")
class OracleProperties {
  @Provide
  Arbitrary<SmallGraph> graphs() {
    return SmallGraphs.all();
  }

  @Provide
  Arbitrary<SmallGraph> withAssumptions() {
    return SmallGraphs.withAssumptions();
  }

  @Property(tries = 2000, edgeCases = EdgeCasesMode.NONE)
  @Tag("exhaustive")
  @Sharded(3)
  void quiescenceIsReachableFromTheSameStatesAsInTheOracle(@ForAll("graphs") SmallGraph graph) {
    var oracle = new Oracle(graph, SmallGraphs.STATES);
    var rest = graph.check().rest();
    assertEquals(
        oracle.rest(), List.of(rest.canRest(), rest.failed(), rest.doomed(), rest.stuck()));
    assertEquals(
        oracle.stuck(),
        rest.witness().map(path -> OptionalInt.of(path.length())).orElse(OptionalInt.empty()));
  }

  @Property(tries = 2000, edgeCases = EdgeCasesMode.NONE)
  @Tag("exhaustive")
  @Sharded(3)
  void aLassoIsFoundExactlyWhenTheOracleFindsAFairSetOfStates(@ForAll("graphs") SmallGraph graph) {
    compare(graph);
    requireEveryOutcome("A");
  }

  @Property(tries = 2000, edgeCases = EdgeCasesMode.NONE)
  @Tag("exhaustive")
  @Sharded(3)
  void livenessAgreesWithTheOracleUnderStrongFairnessAPremiseAndABound(
      @ForAll("withAssumptions") SmallGraph graph) {
    compare(graph);
    requireEveryOutcome("A");
    requireEveryOutcome("R");
  }

  @Property(tries = 200, seed = "1", edgeCases = EdgeCasesMode.NONE)
  void aSampleOfGraphsHasTheVerdictsOfTheOracle(@ForAll("withAssumptions") SmallGraph graph) {
    compare(graph);
  }

  private static void compare(SmallGraph graph) {
    var oracle = new Oracle(graph, SmallGraphs.STATES);
    for (var ends : graph.check().ends()) {
      assertEquals(oracle.failed(ends.property()), ends.failed());
      var stem = ends.lasso().map(lasso -> OptionalInt.of(lasso.stem().length()));
      assertEquals(oracle.trap(ends.property()), stem.orElse(OptionalInt.empty()));
      ends.lasso().ifPresent(lasso -> assertTrue(oracle.accepts(lasso), lasso.toString()));
      Statistics.label(ends.property())
          .collect(
              ends.lasso()
                  .map(lasso -> lasso.cycle().isEmpty() ? "stops" : "cycle")
                  .orElse("ends"));
    }
  }

  private static void requireEveryOutcome(String property) {
    Statistics.label(property)
        .coverage(coverage -> {
          coverage.check("stops").percentage(p -> p > 5);
          coverage.check("cycle").percentage(p -> p > 4);
          coverage.check("ends").percentage(p -> p > 5);
        });
  }
}
