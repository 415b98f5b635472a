package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.engine.Step;

/// Tests the rule that equal states must behave alike.
class EqualStatesTest {
  private static final String SAMPLE = "equal states behaved alike in a sample of ";

  private record Queue(ImmutableSet<Integer> clients) {
    List<Integer> order() {
      return clients.asList();
    }
  }

  private static Machine<Queue> arrivals(int clients) {
    return new Machine<>(
        new Queue(ImmutableSet.of()),
        now ->
            IntStream.rangeClosed(1, clients)
                .filter(it -> !now.clients.contains(it))
                .mapToObj(it ->
                    new Step<Queue, Object>(
                        "Arrive(" + it + ")",
                        new Queue(
                            ImmutableSet.<Integer>builder().addAll(now.clients).add(it).build())))
                .toList());
  }

  /// A state whose `equals` forgets its retries.
  private record Request(boolean isSent, int retries) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Request it && isSent == it.isSent;
    }

    @Override
    public int hashCode() {
      return Boolean.hashCode(isSent);
    }
  }

  private static final Machine<Request> RETRIES =
      new Machine<>(
          new Request(false, 0),
          now -> List.of(new Step<>("Send", new Request(true, now.isSent ? now.retries + 1 : 0))));

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aLivenessPropertyMayReadTheOrder(int first) {
    Predicate<Queue> goal = it -> it.order().equals(List.of(first, 3 - first));
    var result = Check.of(arrivals(2)).check(Property.inevitably("InOrder", goal)).run();
    assertEquals(List.of(3 - first, first), result.violations().getFirst().path().last().order());
  }

  @Test
  void aSmallGraphIsTestedCompletely() {
    var check = Check.of(arrivals(6)).always("True", it -> true);
    var result = check.requireHolds();
    assertEquals(64, result.states());
    assertFalse(result.toString().contains(SAMPLE), result::toString);
    var rare = List.of(3, 6, 1, 5, 2, 4);
    var found = check.always("NotRare", it -> !it.order().equals(rare)).run().violations();
    assertEquals(rare, found.getFirst().path().last().order());
  }

  @Test
  void aFieldThatEqualsIgnoresMayHideNoViolation() {
    var check = Check.of(RETRIES).always("FewRetries", it -> it.retries < 2);
    assertEquals(3, check.untilFirst().run().violations().getFirst().path().length());
  }

  @Test
  void aFieldThatEqualsIgnoresIsTestedFarBeyondTheMergedGraph() {
    var check = Check.of(RETRIES).always("FewRetries", it -> it.retries < 1_100);
    assertEquals(Verdict.VIOLATED, check.untilFirst().run().verdict());
  }

  @Test
  @Tag("exhaustive")
  void aPromisedOrderIsTestedCompletelyUpToAMillionStates() {
    var descending = List.of(8, 7, 6, 5, 4, 3, 2, 1);
    var check = Check.of(arrivals(8)).always("NotDescending", it -> !it.order().equals(descending));
    assertEquals(descending, check.run().violations().getFirst().path().last().order());
  }

  @Test
  @Tag("exhaustive")
  void aFieldThatCountsForeverIsADoubt() {
    var result = Check.of(RETRIES).always("True", it -> true).run();
    assertEquals(Verdict.NOT_DECIDED, result.verdict());
    assertEquals(2, result.states());
    var error = assertThrows(AssertionError.class, result::requireHolds);
    assertTrue(error.toString().contains("differ in Request.retries"), error::toString);
    assertTrue(error.toString().contains(".skip(\"equal-values\")"), error::toString);
  }

  private static Machine<Set<Integer>> hashedArrivals(int clients) {
    return new Machine<>(
        Set.of(),
        now ->
            IntStream.range(0, clients)
                .mapToObj(client -> {
                  // A table that never grows keeps colliding numbers in their order of arrival.
                  var more = new HashSet<Integer>(16, 100);
                  more.addAll(now);
                  more.add(64 * (client / 2) + client % 2);
                  return new Step<Set<Integer>, Object>(client, Collections.unmodifiableSet(more));
                })
                .toList());
  }

  @Test
  @Tag("exhaustive")
  void theOrderOfAHashCollectionPassesOnASampleThatDoesNotDependOnTheThreads() {
    var check = Check.of(hashedArrivals(14)).always("True", it -> true);
    var alone = check.threads(1).requireHolds();
    assertEquals(List.of(), alone.warnings());
    assertTrue(alone.toString().contains(SAMPLE), alone::toString);
    assertEquals(alone.toString(), check.threads(3).requireHolds().toString());
  }

  @Test
  void aDifferenceWithoutAViolationIsNotDecidedAtALimit() {
    var machine =
        new Machine<>(
            RETRIES.initial(),
            now ->
                List.of(
                    new Step<>("Send" + now.retries % 2, RETRIES.steps(now).getFirst().next())));
    var check = Check.of(machine).always("True", it -> true).maxStates(500);
    var error = assertThrows(UnboundedException.class, check::run);
    assertTrue(error.toString().contains("they differ in Request.retries"), error::toString);
  }

  @Test
  @Tag("exhaustive")
  void theSampleFindsAnOrderFarFromTheStart() {
    var check =
        Check.of(hashedArrivals(14))
            .always("Early", it -> it.size() < 14 || List.copyOf(it).getLast() != 1);
    assertThrows(UnboundedException.class, check.maxStates(20_000).threads(1)::run);
  }

  @SuppressWarnings("ArrayRecordComponent")
  record Digits(int[] digits) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Digits it && Arrays.equals(digits, it.digits);
    }

    @Override
    public int hashCode() {
      return Arrays.hashCode(digits);
    }

    Step<Digits, Object> raise(int place) {
      var next = digits.clone();
      next[place] = (next[place] + 1) % 3;
      return new Step<>("Raise" + place, new Digits(next));
    }
  }

  @Test
  void arraysWithEqualElementsDoNotDiffer() {
    var machine = new Machine<>(new Digits(new int[2]), it -> List.of(it.raise(0), it.raise(1)));
    var result = Check.of(machine).always("Low", it -> it.digits[0] < 3).requireHolds();
    assertEquals(9, result.states());
    assertFalse(result.toString().contains(SAMPLE), result.toString());
  }
}
