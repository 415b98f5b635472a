package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static tern.harness.Machine.go;
import static tern.harness.Property.always;
import static tern.harness.Property.eventually;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import tern.checker.engine.Effect;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Move;
import tern.checker.engine.Step;
import tern.engine.system.Question;

/// A value that is changed in place is refused; a value that only could be changed is not.
class ChangedInPlaceTest {
  /// More steps than the trial run of `Check.of` takes.
  private static final int LATE = 25;

  private static final String AFTER = ", after Go" + ", Go".repeat(LATE - 1);

  private record State<T>(int clock, T part) {
    State<T> tick() {
      return new State<>(clock + 1, part);
    }
  }

  private static final class Cell {
    private int value;
  }

  /// A class that is not a record, and that caches its hash code.
  private static final class Members {
    private final Set<Integer> set = new HashSet<>();
    private int hash;

    @Override
    public boolean equals(Object other) {
      return other instanceof Members members && set.equals(members.set);
    }

    @Override
    public int hashCode() {
      hash = hash == 0 ? 1 + set.hashCode() : hash;
      return hash;
    }
  }

  /// A class with two caches that are no part of its value.
  private static final class Caching {
    private final Set<Integer> set = new HashSet<>();
    private final Map<Integer, Boolean> answers = new HashMap<>();
    private List<Integer> sorted = List.of();

    Set<Integer> set() {
      return set;
    }

    void fillCaches() {
      answers.put(answers.size(), set.isEmpty());
      sorted = List.of(sorted.size());
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Caching caching && set().equals(caching.set());
    }

    @Override
    public int hashCode() {
      return set.hashCode();
    }
  }

  /// A record that is compared by its id, so that records can refer to each other.
  private record Peer(int id, List<Peer> neighbours) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Peer peer && id == peer.id;
    }

    @Override
    public int hashCode() {
      return id;
    }
  }

  /// A part of a fixed structure, compared by identity.
  private static final class Room {
    private final List<Room> doors = new ArrayList<>();
  }

  /// Returns a machine whose states all share `part`, and that passes it to `late` in the last one.
  private static <T> Machine<State<T>> sharing(T part, Consumer<T> late) {
    return new Machine<>(
        new State<>(0, part),
        now -> {
          if (now.clock() < LATE) {
            return go(now.tick());
          }
          late.accept(now.part());
          return List.of();
        });
  }

  private static String mistake(Executable use) {
    var message = assertThrows(InvalidProtocolException.class, use).getMessage();
    return String.valueOf(message).replaceFirst("; .*", "");
  }

  private static <T> void assertOnlyTheChangeIsRefused(T part, Consumer<T> change) {
    assertEquals(LATE + 1, Check.of(sharing(part, _ -> {})).run().graph().size());
    assertEquals(
        "Machine changes the state that it is given" + AFTER,
        mistake(Check.of(sharing(part, change))::run));
  }

  @Test
  void theFuzzerAndRandomSchedulesRefuseAChangeInPlaceLateInAWalk() {
    var expected = "Machine changes the state that it is given" + AFTER;
    var fuzz = Fuzz.of(sharing(new HashSet<Integer>(), set -> set.add(0))).seed(1).events(1_000);
    assertEquals(expected, mistake(fuzz::run));
    var sampler = Fuzz.of(sharing(new HashSet<Integer>(), set -> set.add(0))).sampler();
    assertThrows(InvalidProtocolException.class, () -> sampler.draw(1, 2 * LATE));
    var property =
        Fuzz.of(sharing(new HashSet<>(), _ -> {}))
            .check(always("Adds", now -> now.clock() < LATE || now.part().add(0)));
    assertEquals(
        "the property Adds changes the state that it tests" + AFTER,
        mistake(property.seed(1).events(1_000)::run));
  }

  @Test
  void aChangeIsRefusedEvenIfItKeepsTheHashCodeAndCannotBeRepeated() {
    assertOnlyTheChangeIsRefused(new HashSet<Integer>(), set -> set.add(0));
    assertOnlyTheChangeIsRefused(new HashMap<Integer, Integer>(), map -> map.put(1, 1));
    assertOnlyTheChangeIsRefused(new LinkedHashSet<>(List.of(1, 2)), set -> set.addLast(1));
    assertOnlyTheChangeIsRefused(
        new LinkedHashMap<>(new TreeMap<>(Map.of(1, 1, 2, 2))), map -> map.putLast(1, 1));
    assertOnlyTheChangeIsRefused(new int[2], array -> array[1] = 1);
    assertOnlyTheChangeIsRefused(new Cell(), cell -> cell.value = 1 + cell.value % 1);
    assertOnlyTheChangeIsRefused(new Members(), members -> members.set.add(0));
  }

  @Test
  void aFieldThatEqualsIgnoresMayChange() {
    assertEquals(
        LATE + 1, Check.of(sharing(new Caching(), Caching::fillCaches)).run().graph().size());
    assertOnlyTheChangeIsRefused(new Caching(), caching -> caching.set().add(0));
  }

  @Test
  void recordsMayFormACycle() {
    var peer = new Peer(0, new ArrayList<>());
    peer.neighbours().add(new Peer(1, List.of(peer)));
    assertEquals(LATE + 1, Check.of(sharing(peer, _ -> {})).run().graph().size());
  }

  @Test
  void aStateMayReferToALargeFixedStructure() {
    var room = new Room();
    for (int i = 0; i < 50_000; i++) {
      var before = new Room();
      before.doors.add(room);
      room = before;
    }
    assertOnlyTheChangeIsRefused(room, first -> first.doors.clear());
  }

  @Test
  void aChangeIsFoundInEveryKindOfContainer() {
    assertOnlyTheChangeIsRefused(new ArrayList<>(List.of(2, 1)), list -> list.sort(null));
    assertOnlyTheChangeIsRefused(new ArrayDeque<>(List.of(1)), ArrayDeque::clear);
    assertOnlyTheChangeIsRefused(new BitSet(), bits -> bits.set(0));
    assertOnlyTheChangeIsRefused(new AtomicInteger(), number -> number.set(1));
    assertOnlyTheChangeIsRefused(
        Map.of(1, List.of(Optional.of(new HashSet<Integer>()))),
        map -> map.values().forEach(list -> list.getFirst().orElseThrow().add(0)));
  }

  /// Returns a machine in which two clients enter. With `undo`, both steps use one set.
  private static Machine<Set<Integer>> entering(boolean undo) {
    return new Machine<>(
        new HashSet<>(),
        now -> {
          var steps = new ArrayList<Step<Set<Integer>, Object>>();
          var next = new HashSet<>(now);
          for (int client = 1; client <= 2; client++) {
            next = undo ? next : new HashSet<>(now);
            if (next.add(client)) {
              steps.add(new Step<>("Enter(" + client + ")", next));
              if (undo) {
                next.remove(client);
              }
            }
          }
          return steps;
        });
  }

  @Test
  void aSetThatIsReusedForTheNextStepIsRefused() {
    var result = Check.of(entering(false), always("Exclusive", set -> set.size() < 2)).run();
    assertEquals("✗ Exclusive does not hold after 2 steps", result.violations().getFirst().what());
    var mistake = "Machine changes the next state of Enter(1) after creating that step";
    assertEquals(mistake + ", in the initial state", mistake(() -> Check.of(entering(true))));
    assertEquals(mistake + ", in the initial state", mistake(() -> Fuzz.of(entering(true))));
    assertEquals(mistake, mistake(new Walk<>(entering(true))::steps));
  }

  @Test
  void twoStepsMayShareASetThatIsNeverChanged() {
    var machine =
        new Machine<State<Set<Integer>>>(
            new State<>(0, Set.of()),
            _ -> {
              var both = new HashSet<>(Set.of(1));
              return List.of(
                  new Step<>("A", new State<>(1, both)), new Step<>("B", new State<>(2, both)));
            });
    assertEquals(3, Check.of(machine).run().graph().size());
  }

  @Test
  void aChangeThroughAnotherReferenceIsRefused() {
    var kept = new HashSet<Integer>();
    var machine =
        new Machine<State<Set<Integer>>>(
            new State<>(0, kept),
            now -> {
              if (now.clock() < LATE) {
                return go(new State<>(now.clock() + 1, Set.of(1)));
              }
              kept.add(0);
              return List.of();
            });
    assertEquals(
        "a state was changed after the step that created it", mistake(Check.of(machine)::run));
  }

  @Test
  void aChangeByAPropertyIsRefused() {
    var invariant =
        Check.of(
            sharing(new HashSet<>(), _ -> {}),
            always("Adds", now -> now.clock() < LATE || now.part().add(0)));
    assertEquals(
        "the property Adds changes the state that it tests" + AFTER, mistake(invariant::run));
    var liveness =
        Check.of(sharing(new HashSet<>(), _ -> {}), eventually("Adds", now -> now.part().add(0)));
    assertEquals("the property Adds changes the state that it tests", mistake(liveness::run));
    var ofNode =
        new Question.OfNode<State<Set<Integer>>, State<Set<Integer>>>(it -> it.part().add(0));
    var question =
        Check.of(
            sharing(new HashSet<>(), _ -> {}),
            List.of(new Question<>("Adds", Question.Kind.REACH, ofNode)));
    assertThrows(InvalidProtocolException.class, question::run);
  }

  @Test
  void aChangeIsRefusedEvenIfTheStepAlsoThrows() {
    assertOnlyTheChangeIsRefused(
        new ArrayList<>(List.of(1)),
        list -> {
          list.clear();
          throw new IllegalStateException();
        });
  }

  @Test
  void aChangedMessageOrEventIsRefused() {
    var clearing =
        new TwoNodes(
            TwoNodes.BOTH_WAYS,
            List.of(),
            (node, value) ->
                node + value > 0
                    ? List.of()
                    : List.of(
                        Move.owed(
                            "Send", 1, List.of(new Effect.Send<>(0, new HashSet<>(Set.of(0)))))),
            message -> {
              ((Set<?>) message).clear();
              return List.of();
            });
    assertEquals(
        "TwoNodes changes the message that it receives, after Send",
        mistake(() -> Check.of(clearing)));
    var renaming =
        new Machine<>(
            0,
            _ -> {
              var event = new ArrayList<>(List.of("Go"));
              var step = new Step<Integer, Object>(event, 0);
              event.clear();
              return List.of(step);
            });
    assertEquals(
        "Machine changes an event after creating its step, in the initial state",
        mistake(() -> Check.of(renaming)));
  }

  @Test
  void aStateWithANewArrayIsRefusedInEveryStep() {
    var machine =
        new Machine<State<Object>>(
            new State<>(0, ""),
            now ->
                now.clock() > LATE
                    ? List.of()
                    : go(now.clock() < LATE ? now.tick() : new State<>(LATE + 1, new int[1])));
    assertEquals(
        "Machine returns a state, message or event that is compared by identity" + AFTER,
        mistake(Check.of(machine)::run));
  }
}
