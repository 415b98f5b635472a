package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static tern.harness.Property.always;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Step;

/// Checks that a seed gives the same result in every JVM. Each protocol has a `salt` that stands
/// for the JVM: it changes the order of lists and sets, and hash codes, but not the state graph.
class FuzzOrderTest {
  private static <T> List<T> shuffled(List<T> list, int salt) {
    var copy = new ArrayList<>(list);
    Collections.shuffle(copy, new Random(salt * 7_919L));
    return copy;
  }

  private static void assertSameForEverySalt(IntFunction<Fuzz<?, ?>> fuzz) {
    assertSameForSalts(4, /* threads= */ 1, fuzz);
    assertSameForSalts(4, /* threads= */ 3, fuzz);
  }

  private static void assertSameForSalts(int salts, int threads, IntFunction<Fuzz<?, ?>> fuzz) {
    var results = new LinkedHashSet<Object>();
    for (int salt = 0; salt < salts; salt++) {
      var salted = fuzz.apply(salt).seed(1).events(300).steps(12).threads(threads);
      var found = salted.run().violations().firstEntry().getValue();
      var elsewhere = fuzz.apply(salt + 1).replay(found.steps());
      assertEquals(found.violated(), elsewhere.violated());
      results.add(
          List.of(
              found.steps(),
              salted.sampler().draw(2, 6).steps(),
              salted.untilFirst().run().events()));
    }
    assertEquals(1, results.size(), results.toString());
  }

  /// Takes tokens from a set, which starts with or without the token 6.
  private record Tokens(int salt) implements StateMachine<Set<Integer>, String> {
    @Override
    public Set<Integer> initial() {
      return initialStates().getFirst();
    }

    @Override
    public List<Set<Integer>> initialStates() {
      return shuffled(List.of(upTo(5), upTo(6), upTo(7)), salt);
    }

    private Set<Integer> upTo(int last) {
      return new LinkedHashSet<>(shuffled(IntStream.rangeClosed(1, last).boxed().toList(), salt));
    }

    @Override
    public List<Step<Set<Integer>, String>> steps(Set<Integer> free) {
      var steps = new ArrayList<Step<Set<Integer>, String>>();
      for (int token : free) {
        var rest = new LinkedHashSet<>(free);
        rest.remove(token);
        steps.add(new Step<>(token % 2 == 0 ? "TakeEven" : "Take(" + token + ")", rest));
      }
      return steps;
    }
  }

  @Test
  @Tag("exhaustive")
  void neitherStepsNorOutcomesNorInitialStatesDependOnTheirOrder() {
    assertSameForEverySalt(FuzzOrderTest::tokens);
  }

  @Test
  void twoOrdersOfTheSameStepsGiveTheSameWalks() {
    assertSameForSalts(2, /* threads= */ 1, FuzzOrderTest::tokens);
  }

  @Test
  void eachOfManyStepsHasANameOfItsOwn() {
    var chooser =
        new Actor<Integer, String>() {
          @Override
          public Integer start(Context<String> me) {
            return 0;
          }

          @Override
          public void steps(Integer now, Steps<Integer, String> steps) {
            IntStream.range(0, 300).forEach(i -> steps.add("Pick" + i % 100, me -> i + 1));
          }

          @Override
          public Integer receive(Integer now, Address from, String message, Context<String> me) {
            return now;
          }
        };
    ActorSystem<String> system = actors -> actors.add("chooser", chooser);
    var subject = Fuzz.of(system).subject();
    var names = IntStream.range(0, subject.steps()).mapToObj(it -> subject.choice(it).name());
    assertEquals(300, names.distinct().count());
  }

  private static Fuzz<?, ?> tokens(int salt) {
    return Fuzz.of(new Tokens(salt)).check(always("Two", it -> it.contains(2) || it.size() > 3));
  }

  /// A value without a `toString`, whose hash code differs between JVMs, like one that holds an
  /// enum.
  @SuppressWarnings("InconsistentHashCode") // the values of one run share their salt
  private static final class Ballot {
    private final int number;
    private final transient int salt;

    Ballot(int number, int salt) {
      this.number = number;
      this.salt = salt;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Ballot ballot && number == ballot.number;
    }

    @Override
    public int hashCode() {
      return (number + 1) * (salt + 1) * 0x9E3779B9;
    }
  }

  private record Ballots(int salt) implements StateMachine<Ballot, Object> {
    @Override
    public Ballot initial() {
      return new Ballot(0, salt);
    }

    @Override
    public List<Step<Ballot, Object>> steps(Ballot now) {
      var voters = Optional.of(new LinkedHashSet<>(shuffled(List.of("a", "b", "c"), salt)));
      return shuffled(
          List.of(
              new Step<>(new Ballot(1, salt), new Ballot(now.number + 1, salt)),
              new Step<>(voters, new Ballot(now.number + 2, salt)),
              new Step<>(voters, new Ballot(now.number + 5, salt))),
          salt);
    }
  }

  @Test
  @Tag("exhaustive")
  void neitherHashCodesNorSetsInsideEventsChangeAResult() {
    assertSameForEverySalt(
        salt -> Fuzz.of(new Ballots(salt)).check(always("NotEight", it -> it.number != 8)));
  }

  /// Two senders each send one of three numbers, in steps that differ only in their messages. The
  /// global state is what the receiver has noted.
  private record Senders(int salt) implements NodeSystem<String, String, Integer, String> {
    @Override
    public List<String> nodes() {
      return List.of("", "", "");
    }

    @Override
    public List<Link> links() {
      return List.of(new Link(0, 2), new Link(1, 2));
    }

    @Override
    public List<Integer> purse() {
      return List.of();
    }

    @Override
    public List<Move<String, Integer, String>> moves(int node, String value) {
      return shuffled(List.of(3, 1, 2), salt).stream()
          .filter(_ -> node < 2 && value.isEmpty())
          .map(it ->
              Move.<String, Integer, String>owed(
                  "Send", "sent", List.of(new Effect.Send<>(node, it + 3 * node))))
          .toList();
    }

    @Override
    public List<Move<String, Integer, String>> receive(
        int link, String noted, Integer number, int place) {
      return List.of(Move.owed("Note", noted + number, List.of()));
    }

    @Override
    public String action(String event) {
      return event;
    }

    @Override
    public String state(List<String> nodes, List<List<Integer>> links, List<Integer> purse) {
      return nodes.get(2);
    }
  }

  @Test
  @Tag("exhaustive")
  void outcomesThatDifferOnlyInTheirMessagesHaveAFixedOrder() {
    assertSameForEverySalt(
        salt -> Fuzz.of(new Senders(salt)).check(always("NotFive", it -> !it.contains("5"))));
  }

  /// Lists initial states and outcomes in a fixed order that is not the sorted one.
  private record Election() implements StateMachine<String, String> {
    @Override
    public String initial() {
      return "west";
    }

    @Override
    public List<String> initialStates() {
      return List.of("west", "east");
    }

    @Override
    public List<Step<String, String>> steps(String now) {
      return List.of("di", "cy", "ann", "bob").stream()
          .filter(_ -> now.length() < 10)
          .map(it -> new Step<>("Elect", now + " " + it))
          .toList();
    }

    @Override
    public List<Property<String>> properties() {
      return List.of(always("Fair", it -> !it.equals("west di ann")));
    }
  }

  @Test
  void everyInitialStateIsCheckedHoweverShortTheRun() {
    for (var start : List.of("west", "east")) {
      var fuzz = Fuzz.of(new Election()).always("Elsewhere", it -> !it.equals(start));
      assertEquals(Set.of("Elsewhere"), fuzz.seed(1).events(1).run().violations().keySet());
    }
  }

  @Test
  void theNumberedNamesOfEarlierReleasesCountInTheListedOrder() {
    var fuzz = Fuzz.of(new Election());
    var stored = fuzz.replay("Init #1", "Elect", "Elect #3");
    assertEquals(List.of("west", "west di", "west di ann"), stored.states());
    var current = fuzz.seed(1).events(300).run().violations().firstEntry().getValue();
    assertEquals(
        List.of("Init [outcome 2]", "Elect [outcome 4]", "Elect [outcome 1]"), current.steps());
    assertEquals(stored.states(), current.states());
  }

  @Test
  void aCorpusOfAnEarlierReleaseKeepsItsEntriesAndItsViolation(@TempDir Path corpus)
      throws IOException {
    Files.writeString(
        corpus.resolve("a.corpus"),
        """
        tern corpus 1
        1 - Init #1
        2 - Elect
        3 ! Elect #3
        """);
    Files.writeString(
        corpus.resolve("b.corpus"),
        """
        tern corpus 1
        1 1974b9564dc48f36 Init #1
        1 868f374ef8304a39 Init #1
        3 32639901badab2f6 Elect #2
        3 184c3b5d424e4029 Elect #2
        3 b7b97890c93a0aa8 Elect #3
        3 919149c828c44e10 Elect #4
        1 a56c8cda3d892c0c Init #2
        8 8cb605e6eda10510 Elect
        3 ba24cf43de60700e Elect
        1 - Init #2
        11 96cfd3f1eaf5ebe0 Elect #4
        1 - Init #2
        13 d5dad893f05c8dba Elect #3
        8 d060838436a2a8e4 Elect #2
        """);
    var result = Fuzz.of(new Election()).seed(1).events(1).corpus(corpus).run();
    assertFalse(result.holds());
    assertEquals(List.of(), result.notes());
  }
}
