package tern.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vavr.Tuple;
import io.vavr.collection.HashSet;
import io.vavr.collection.Tree;
import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import io.vavr.control.Either;
import io.vavr.control.Option;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Step;
import tern.harness.Check;
import tern.harness.Fuzz;
import tern.harness.Property;
import tern.harness.StateMachine;
import tern.harness.Walk;

/// Diagrams look inside the vavr collections of a state, as they do with the JDK's.
class VavrStateTest {
  private record State(Object x) {}

  private record Peer(int term, Object log) {}

  private record Become(Object x) {}

  /// A protocol with a single step, which changes `x` from `before` to `after`.
  private record OneStep(Object before, Object after) implements StateMachine<State, Become> {
    @Override
    public State initial() {
      return new State(before);
    }

    @Override
    public List<Step<State, Become>> steps(State state) {
      return state.equals(initial())
          ? List.of(new Step<>(new Become(after), new State(after)))
          : List.of();
    }
  }

  private static void assertChanges(Object before, Object after, String... expected) {
    var walk = new Walk<>(new OneStep(before, after));
    walk.take(walk.steps().getFirst());
    assertEquals(List.of(expected), walk.happenings().getFirst().changes());
  }

  private record Tokens(HashSet<Integer> taken, TreeMap<Integer, Boolean> marks) {}

  @Test
  void aSearchCountsEqualCollectionsOnceHoweverTheyWereBuilt() {
    var machine =
        new StateMachine<Tokens, String>() {
          @Override
          public Tokens initial() {
            return new Tokens(HashSet.empty(), TreeMap.empty());
          }

          @Override
          public List<Step<Tokens, String>> steps(Tokens now) {
            return Vector.range(0, 4)
                .flatMap(it ->
                    List.of(
                        new Step<>("Take", new Tokens(now.taken.add(it), now.marks)),
                        new Step<>("Mark", new Tokens(now.taken, now.marks.put(it, true)))))
                .asJava();
          }
        };
    assertEquals(16 * 16, Check.of(machine).run().graph().size());
  }

  @Test
  void aMapChangesKeyByKey() {
    assertChanges(
        TreeMap.of("a", new Peer(1, Vector.empty()), "b", new Peer(1, Vector.empty())),
        TreeMap.of("a", new Peer(2, Vector.of(7)), "c", new Peer(1, HashSet.of(2, 1))),
        "x[a].term: 1 → 2",
        "x[a].log gains 7 at position 1",
        "x[b]: Peer(term=1, log=<<>>) → nothing",
        "x[c]: nothing → Peer(term=1, log={1, 2})");
    assertChanges(TreeMap.empty(), TreeMap.of(1, TreeMap.of(2, 3)), "x[1]: nothing → [2: 3]");
  }

  @Test
  void aSetGainsAndLosesElements() {
    assertChanges(
        HashSet.of(Tuple.of(1, "a"), Tuple.of(2, "b")),
        HashSet.of(Tuple.of(2, "b"), Tuple.of(3, "c")),
        "x gains <<3, c>>",
        "x loses <<1, a>>");
  }

  @Test
  void sequencesAndTuplesChangeByPosition() {
    assertChanges(Vector.of(1, 2, 3), Vector.of(1, 5, 3), "x[2]: 2 → 5");
    assertChanges(Tuple.of(1, 2, 3), Tuple.of(1, 2, 4), "x[3]: 3 → 4");
  }

  @Test
  void anOptionShowsItsValue() {
    var peer = Option.some(new Peer(1, Vector.of(7)));
    assertChanges(Option.none(), peer, "x: None → Some(Peer(term=1, log=<<7>>))");
    assertChanges(peer, Option.some(new Peer(2, Vector.of(7))), "x.term: 1 → 2");
  }

  @Test
  void valuesThatTheirElementsDoNotDescribeKeepTheirOwnText() {
    assertChanges(Either.left(1), Either.left(2), "x: Left(1) → Left(2)");
    assertChanges(Path.of("a"), Path.of("b"), "x: a → b");
    var wide = Tree.of(1, Tree.of(2), Tree.of(3));
    var deep = Tree.of(1, Tree.of(2, Tree.of(3)));
    assertChanges(wide, deep, "x: " + wide + " → " + deep);
  }

  @Test
  void aChangeInsideAVavrContainerIsRefused() {
    var inner = new java.util.HashSet<Integer>();
    var before = TreeMap.of(1, Option.some(Tuple.of(2, Vector.of(inner))));
    var check = Check.of(new OneStep(before, 0), Property.always("Adds", _ -> inner.add(0)));
    assertThrows(InvalidProtocolException.class, check::run);
  }

  /// Corpora and calls of `replay` store the names of steps, so these use vavr's own text.
  @Test
  void storedNamesOfStepsStillReplay() {
    var schedule = Fuzz.of(new OneStep(0, Vector.of(1))).replay("Become(Vector(1))");
    assertEquals(new State(Vector.of(1)), schedule.states().getLast());
  }
}
