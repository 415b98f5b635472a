package tern.engine.actors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.harness.Property.always;
import static tern.harness.Property.noDeadlock;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Step;
import tern.checker.engine.Strategy;
import tern.engine.explore.Limits;
import tern.engine.fuzz.Campaign;
import tern.engine.fuzz.CampaignSettings;
import tern.engine.run.Questions;
import tern.engine.shrink.Shrinker;
import tern.engine.system.Subject;
import tern.engine.walk.LivenessWatch;
import tern.engine.walk.MachineWalker;
import tern.engine.walk.Walker;
import tern.harness.Assumes;
import tern.harness.Check;
import tern.harness.Fuzz;
import tern.harness.Machine;
import tern.harness.Property;
import tern.harness.StateMachine;

/// The fuzzer's direct path for a state machine behaves like its path for any other system.
class MachineWalkerTest {
  private enum Colour {
    RED,
    GREEN,
    DARK_BLUE
  }

  private record State(int clock, List<Colour> colours) {}

  private record Paint(int index) {}

  /// Has several initial states, events with several outcomes, a step that changes nothing, an
  /// exception, a fatal failure, a deadlock and a bound.
  private record Painter() implements StateMachine<State, Object>, Assumes<State> {
    @Override
    public State initial() {
      return new State(1, List.of(Colour.RED, Colour.RED, Colour.RED));
    }

    @Override
    public List<State> initialStates() {
      return List.of(initial(), new State(0, List.of(Colour.GREEN, Colour.RED)), initial());
    }

    @Override
    public List<Step<State, Object>> steps(State now) {
      if (now.clock == 5 && !now.colours.contains(Colour.RED)) {
        throw new IllegalStateException("no red");
      }
      if (now.clock == 6 && now.colours.getFirst() == Colour.GREEN) {
        return List.of();
      }
      var steps = new ArrayList<Step<State, Object>>(List.of(new Step<>("Wait", now)));
      for (int i = now.colours.size() - 1; i >= 0; i--) {
        for (var colour : Colour.values()) {
          var colours = new ArrayList<>(now.colours);
          if (colours.set(i, colour) != colour) {
            steps.add(new Step<>(new Paint(i), new State(now.clock + 1, colours)));
          }
        }
      }
      return List.copyOf(steps);
    }

    @Override
    public Optional<String> failure(State now) {
      return Optional.of("Blue").filter(name -> now.clock == 4 && isPlain(now, Colour.DARK_BLUE));
    }

    @Override
    public List<Predicate<State>> bounds() {
      return List.of(now -> now.clock < 9);
    }
  }

  private static boolean isPlain(State state, Colour colour) {
    return state.colours.stream().allMatch(colour::equals);
  }

  private static final List<Property<State>> PROPERTIES =
      List.of(
          always("NotGreen", now -> !isPlain(now, Colour.GREEN)),
          always("Ratio", now -> 1 / (7 - now.clock) < 2),
          noDeadlock());

  private static Subject general() {
    var painter = new Painter();
    return Walker.sorting(
        painter,
        Questions.<State, State>of(PROPERTIES),
        LivenessWatch.none(),
        StableText.outline(),
        new StableText<>(painter));
  }

  private static Subject direct() {
    return assertInstanceOf(
        MachineWalker.class, Fuzz.of(new Painter()).check(PROPERTIES).subject());
  }

  /// Returns every violation that a campaign reports, with its steps, and the campaign's totals.
  private static List<String> campaign(Subject subject, Strategy strategy) {
    var seen = new ArrayList<String>();
    var campaign =
        new Campaign(
            subject, new CampaignSettings(7, 3_000, Limits.NONE.time(), 2, 20, strategy), null);
    campaign.run(hits -> {
      hits.forEach(hit -> seen.add(hit.name() + " " + hit.schedule()));
      return false;
    });
    seen.add(
        campaign.statistics().walks()
            + " "
            + campaign.statistics().corpus()
            + " "
            + campaign.longest());
    return seen;
  }

  @Test
  void aSeedGivesTheSameWalksAndViolationsAsInTheGeneralWalker() {
    for (var strategy : List.of(Strategy.GUIDED, Strategy.REPLAY, Strategy.UNIFORM)) {
      assertEquals(campaign(general(), strategy), campaign(direct(), strategy));
    }
    var names = new TreeSet<String>();
    campaign(direct(), Strategy.GUIDED).forEach(it -> names.add(it.split(" ", -1)[0]));
    assertTrue(
        names.containsAll(List.of("Blue", "NoDeadlock", "NotGreen", "Ratio", "throws")),
        names.toString());
  }

  @Test
  void theStoredCoverageEqualsThatOfTheGeneralWalker() {
    var stored = List.of("Init #2", "Paint(0) #2", "Paint(1) [outcome 1]", "Paint(1)");
    for (int length = 1; length <= stored.size(); length++) {
      var steps = stored.subList(0, length);
      var seen = new ArrayList<Object>();
      for (var subject : List.of(general(), direct())) {
        seen.add(
            List.of(Shrinker.followStored(subject, steps), subject.outline(), subject.detail(0)));
      }
      assertEquals(seen.getFirst(), seen.getLast());
    }
  }

  private record Mixed(long count, boolean up, double rate, @Nullable Object other) {}

  private record Named(int number) {
    @Override
    public String toString() {
      return "größe" + number + "x";
    }
  }

  @Test
  void theWordsOfAValueAreThoseOfItsText() {
    var many = IntStream.range(0, 40).mapToObj(it -> "w".repeat(40 - it)).toList();
    for (var value :
        List.of(
            7,
            many,
            new State(1, List.of(Colour.DARK_BLUE, Colour.RED, Colour.DARK_BLUE)),
            new Mixed(1, true, 1e20, Arrays.asList(null, 'c', Optional.of(new Paint(1)))),
            Map.of("a b", Set.of(new Named(1), new Named(2)), Colour.RED, new Object()))) {
      var words = Pattern.compile("\\p{L}+").matcher(StableText.withoutHashCodes(value)).results();
      assertEquals(
          words.map(MatchResult::group).sorted().toList().toString(),
          new CoverageSummary().of(value));
    }
  }

  private record Fragile(int number) {
    @Override
    @SuppressWarnings("EqualsUnsafeCast") // that is the mistake
    public boolean equals(Object other) {
      return number == ((Fragile) other).number;
    }

    @Override
    public int hashCode() {
      return 100 / (30 - number) + number;
    }
  }

  @Test
  void anExceptionFromHashCodeIsAViolationInSearchAndWalk() {
    var machine =
        new Machine<Object>(
            "start", now -> Machine.go(new Fragile(now instanceof Fragile(int n) ? n + 1 : 1)));
    var expected = "throws ArithmeticException";
    assertEquals(expected, Check.of(machine).run().violations().getFirst().property());
    assertEquals(Set.of(expected), Fuzz.of(machine).seed(1).events(40).run().violations().keySet());
  }

  @Test
  void aChangeToAStateThatTheWalkHasLeftIsRefused() {
    var kept = new ArrayList<Set<Integer>>();
    var machine =
        new Machine<Set<Integer>>(
            Set.of(),
            now -> {
              if (now.contains(30)) {
                kept.forEach(Set::clear);
                return List.of();
              }
              var next = new HashSet<>(Set.of(now.stream().findAny().orElse(0) + 1));
              if (next.contains(25)) {
                kept.add(next);
              }
              return Machine.go(next);
            });
    var fuzz = Fuzz.of(machine).seed(1).events(30);
    var message =
        String.valueOf(assertThrows(InvalidProtocolException.class, fuzz::run).getMessage());
    assertTrue(message.startsWith("a state was changed after the step that created it"), message);
  }
}
