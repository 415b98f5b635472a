package tern.engine.explore;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import tern.engine.explore.StateGraph.Caught;
import tern.engine.system.Question;

/// Notices each violation of a running exploration, in the order of the states that first show it.
final class ViolationWatch {
  private final List<? extends Question<?, ?>> questions;

  /// The questions that a single state can violate, and that none has violated so far.
  private final BitSet unviolated = new BitSet();

  /// The names of the violations so far.
  private final Set<String> seen = new HashSet<>();

  /// The keys of the exceptions so far.
  private final Set<String> seenExceptions = new HashSet<>();

  /// The names that have not been reported yet, by the first state that shows them.
  private final TreeMap<Integer, List<String>> unreported = new TreeMap<>();

  /// The first state with any violation.
  private int first = Integer.MAX_VALUE;

  private int violatedQuestions;

  /// The last state that is the first to violate some question.
  private int last;

  ViolationWatch(List<? extends Question<?, ?>> questions) {
    this.questions = questions;
    for (int i = 0; i < questions.size(); i++) {
      unviolated.set(i, questions.get(i).kind() != Question.Kind.REACH);
    }
  }

  /// Looks for new violations in the results of further states.
  void scan(ResultCounts resultCounts, Map<String, Integer> failures, Collection<Caught> caught) {
    failures.forEach(this::add);
    for (var it : caught) {
      var thrown = it.thrown();
      if (seenExceptions.add(thrown.key())) {
        // Only a second exception of the same name is told apart by its origin.
        add(seen.contains(thrown.name()) ? thrown.key() : thrown.name(), it.state());
      }
    }
    resultCounts
        .firstFalse(unviolated)
        .forEach((question, state) -> {
          unviolated.clear(question);
          violatedQuestions++;
          last = Math.max(last, state);
          add(questions.get(question).name(), state);
        });
  }

  private void add(String name, int state) {
    if (seen.add(name)) {
      unreported.computeIfAbsent(state, key -> new ArrayList<>()).add(name);
      first = Math.min(first, state);
    }
  }

  /// Whether a state whose number is below `states` has a violation.
  boolean anyBelow(int states) {
    return first < states;
  }

  /// Whether each question is violated in a state whose number is below `states`.
  boolean allBelow(int states) {
    return violatedQuestions > 0 && violatedQuestions == questions.size() && last < states;
  }

  /// Passes on the names of the new violations in the states whose numbers are below `states`.
  void report(int states, Consumer<String> listener) {
    while (!unreported.isEmpty() && unreported.firstKey() < states) {
      unreported.pollFirstEntry().getValue().forEach(listener);
    }
  }
}
