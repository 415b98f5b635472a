package tern.engine.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import tern.checker.engine.Step;
import tern.harness.Copy;
import tern.harness.StateMachine;
import tern.harness.Walk;

/// Compares the page's account of a step with the terminal's, on protocols with long values.
class PageChangesProperties {
  /// An entry whose text leaves out a field.
  record Entry(String text, int epoch) {
    @Override
    public String toString() {
      return text;
    }
  }

  record State(List<Entry> log, Set<String> words, Map<Integer, List<String>> table) {}

  /// A machine whose steps each make one small change to a long value, or none.
  record Growing(long seed, int length) implements StateMachine<State, String> {
    @Override
    public State initial() {
      var words = IntStream.range(0, length).mapToObj(it -> "word, number " + it).toList();
      var log = words.stream().map(it -> new Entry(it, 0)).toList();
      return new State(log, Set.copyOf(words), Map.of(0, words));
    }

    @Override
    public List<Step<State, String>> steps(State now) {
      var random = new SplittableRandom(seed + now.log.size() + now.words.size());
      var word = "word, number " + random.nextInt(2 * length);
      var log = new ArrayList<>(now.log);
      log.add(new Entry(log.removeLast().text, random.nextInt(2)));
      var row = Copy.with(now.table.getOrDefault(0, List.of()), word);
      return List.of(
          new Step<>(
              "Append", new State(Copy.with(now.log, new Entry(word, 0)), now.words, now.table)),
          new Step<>("Renew", new State(List.copyOf(log), now.words, now.table)),
          new Step<>("Add", new State(now.log, Copy.with(now.words, word), now.table)),
          new Step<>("Remove", new State(now.log, Copy.without(now.words, word), now.table)),
          new Step<>("Put", new State(now.log, now.words, Copy.with(now.table, 0, row))));
    }
  }

  @Property(tries = 20)
  void thePageListsTheTerminalsChangesAndNoneOnlyForEqualStates(
      @ForAll long seed, @ForAll @IntRange(min = 1, max = 700) int length) {
    var protocol = new Growing(seed, length);
    var states = new PageStates<>(protocol, List.of());
    var walk = new Walk<>(protocol);
    var random = new SplittableRandom(seed);
    var at = states.starts().getFirst();
    for (int i = 0; i < 6; i++) {
      var steps = states.visit(at).steps();
      var step = steps.get(random.nextInt(steps.size()));
      var action = states.action(step, states.describe(at), states.describe(step.next()));
      walk.take(new Step<>(step.transition().move().event(), states.state(step.next())));
      assertEquals(walk.happenings().getLast().changes(), action.changes());
      assertEquals(at.equals(step.next()), List.of().equals(action.changes()));
      at = step.next();
    }
  }

  @Example
  void aStringWithASeparatorIsQuotedInsideAValue() {
    var state = new State(List.of(), Set.of("Li & Wu, 50%", "Zoë"), Map.of());
    assertEquals(
        "{\"Li & Wu, 50%\", Zoë}",
        NodeFields.of(state, /* alone= */ false, Optional.empty()).get("words"));
  }
}
