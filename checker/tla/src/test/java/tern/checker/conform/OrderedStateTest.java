package tern.checker.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vavr.collection.LinkedHashMap;
import io.vavr.collection.LinkedHashSet;
import io.vavr.collection.Set;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.engine.Step;
import tern.harness.Check;
import tern.harness.StateMachine;

/// States with vavr's ordered collections, which are equal whatever their order.
final class OrderedStateTest {
  private static final String SPEC =
      """
      ---- MODULE Waiters ----
      VARIABLES waiting, served
      Init == waiting = {} /\\ served = 0
      Ask(c) == c \\notin waiting /\\ waiting' = waiting \\cup {c} /\\ UNCHANGED served
      Serve == waiting = {1, 2} /\\ served' = 1 /\\ UNCHANGED waiting
      Next == Serve \\/ \\E c \\in {1, 2} : Ask(c)
      Spec == Init /\\ [][Next]_<<waiting, served>>
      ====
      """;

  @TempDir private Path directory;

  record State(Set<Integer> waiting, int served) {}

  record Ask(int c) {}

  record Serve() {}

  private record Waiters(Set<Integer> empty, Function<Set<Integer>, Integer> first, boolean fresh)
      implements StateMachine<State, Record> {
    @Override
    public State initial() {
      return new State(empty, 0);
    }

    @Override
    public List<Step<State, Record>> steps(State state) {
      var waiting = state.waiting;
      if (waiting.size() == 2) {
        return List.of(new Step<>(new Serve(), new State(waiting, first.apply(waiting))));
      }
      return Stream.of(1, 2)
          .filter(it -> !waiting.contains(it))
          .map(it ->
              new Step<State, Record>(
                  new Ask(it),
                  new State(
                      fresh
                          ? TreeSet.ofAll(Comparator.comparing(c -> c), waiting).add(it)
                          : waiting.add(it),
                      0)))
          .toList();
    }
  }

  private Certificate compare(Function<Set<Integer>, Integer> first, boolean fresh)
      throws IOException {
    var module = Files.writeString(directory.resolve("Waiters.tla"), SPEC);
    return SameGraph.require(new Waiters(LinkedHashSet.empty(), first, fresh), module);
  }

  /// A state whose `equals` ignores a counter.
  record Counted(boolean idle, int calls) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Counted it && idle == it.idle;
    }

    @Override
    public int hashCode() {
      return Boolean.hashCode(idle);
    }
  }

  record Call() {}

  private record Counting() implements StateMachine<Counted, Call> {
    @Override
    public Counted initial() {
      return new Counted(true, 0);
    }

    @Override
    public List<Step<Counted, Call>> steps(Counted state) {
      return List.of(new Step<>(new Call(), new Counted(true, state.calls + 1)));
    }
  }

  @Test
  @Tag("exhaustive")
  void aComparisonWithTooManyEqualStatesIsNotDecided() throws IOException {
    var spec =
        """
        ---- MODULE Calls ----
        VARIABLE idle
        Init == idle = TRUE
        Call == idle' = idle
        Next == Call
        Spec == Init /\\ [][Next]_idle
        ====
        """;
    var module = Files.writeString(directory.resolve("Calls.tla"), spec);
    var same = SameGraph.of(new Counting(), module).variables(it -> Map.of("idle", it.idle));
    var text = Failures.text(assertThrows(AssertionError.class, same::require));
    assertTrue(text.contains("Counted.calls") && text.contains("equal-values"), text);
  }

  @Test
  void aClassThatReadsTheOrderDiffersFromASpecWithSets() {
    var text = Failures.text(assertThrows(AssertionError.class, () -> compare(Set::head, false)));
    assertTrue(text.contains("Ask(2)") && text.contains("Serve"), text);
  }

  @Test
  @Tag("exhaustive")
  void aClassThatIgnoresTheOrderKeepsItsCertificate() throws IOException {
    var certificate = compare(it -> it.min().get(), false);
    assertEquals(5, certificate.states());
    assertFalse(certificate.toString().contains("Warning"));
  }

  @Test
  @Tag("exhaustive")
  void comparatorsThatSortAlikeAreNoDifference() throws IOException {
    var text = compare(Set::head, true).toString();
    assertFalse(text.contains("Warning"), text);
  }

  record Holder(Object part, boolean moved) {}

  /// Asserts that a search tells two equal values apart, though `read` is applied only a step
  /// later.
  private static <T> void assertApart(T one, T other, Function<T, Object> read) {
    assertEquals(one, other);
    var machine =
        new StateMachine<Holder, String>() {
          @Override
          public Holder initial() {
            return new Holder("", false);
          }

          @Override
          @SuppressWarnings("unchecked")
          public List<Step<Holder, String>> steps(Holder state) {
            if (state.equals(initial())) {
              return Stream.of(one, other)
                  .map(it -> new Step<>("Set", new Holder(List.of(it), false)))
                  .toList();
            }
            return state.moved
                ? List.of()
                : List.of(
                    new Step<>(
                        "Read", new Holder(read.apply(((List<T>) state.part).getFirst()), true)));
          }
        };
    assertFalse(
        Check.of(machine).always("First", it -> !it.part.equals(read.apply(other))).run().holds());
  }

  @Test
  void aSearchKeepsTheOrderAndTheComparator() {
    assertApart(
        Option.of(Vector.of(LinkedHashSet.of(1, 2))),
        Option.of(Vector.of(LinkedHashSet.of(2, 1))),
        it -> it.get().head().head());
    assertApart(LinkedHashMap.of(1, 0, 2, 0), LinkedHashMap.of(2, 0, 1, 0), LinkedHashMap::head);
    assertApart(
        TreeSet.of(1), TreeSet.of(Comparator.<Integer>reverseOrder(), 1), it -> it.add(2).head());
  }
}
