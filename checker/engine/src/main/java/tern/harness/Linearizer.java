package tern.harness;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.reflect.Details;
import tern.checker.engine.reflect.MutationFingerprint;
import tern.harness.History.Call;
import tern.harness.Sequential.Next;

/// A depth-first search for a linearization of a [History]. It passes the completions in real-time
/// order, and lets an operation take effect only when the next completion needs that. No position
/// is visited twice, and a position records only the operations in progress, so the search is
/// linear in the length of the history. Operations are identified by their index.
final class Linearizer<S extends @Nullable Object, O, R extends @Nullable Object> {
  /// The number of the model's answers that are asked for again, as a test of its purity.
  private static final int REPEATED = 100;

  private final List<Call<O, R>> calls;
  private final Sequential<S, O, R> model;
  private final Runnable beforeCall;

  /// The operations that complete, in that order.
  private final List<Integer> completions;

  /// For each completion, the operations that are in progress just before it and complete later.
  private final List<List<Integer>> open = new ArrayList<>();

  private final List<Integer> incomplete;

  /// The [key][Details#key] of each incomplete operation.
  private final Map<Integer, Object> operations = new HashMap<>();

  private final Map<Object, List<Attempt<S>>> seen = new HashMap<>();
  private final ArrayDeque<Attempt<S>> stack = new ArrayDeque<>();

  /// Whether to keep [twins][Details] apart. A linearization that is found without this is valid,
  /// so only a search that has merged twins and failed is repeated with it.
  private boolean exact;

  private boolean mergedTwins;

  /// The first states in which the model has given an operation's recorded result.
  private final List<Answer<S>> answers = new ArrayList<>();

  private record Answer<S extends @Nullable Object>(S state, int call) {}

  /// The first operation whose result no linearization explains, with the results that it can have.
  record Failure(int call, Set<@Nullable Object> results) {}

  /// A point of the search.
  ///
  /// @param passed the number of completions that are explained
  /// @param early the operations that have taken effect, and complete later
  private record Position<S extends @Nullable Object>(int passed, Set<Integer> early, S state) {}

  /// A position, with the incomplete operations that have taken effect on the way to it.
  private record Attempt<S extends @Nullable Object>(Position<S> at, Set<Integer> used) {}

  private Linearizer(List<Call<O, R>> calls, Sequential<S, O, R> model, Runnable beforeCall) {
    this.beforeCall = beforeCall;
    this.calls = calls;
    this.model = model;
    var all = IntStream.range(0, calls.size()).boxed().toList();
    this.incomplete = all.stream().filter(it -> !calls.get(it).isComplete()).toList();
    incomplete.forEach(
        it -> operations.put(it, Details.key(Optional.ofNullable(calls.get(it).operation()))));
    this.completions =
        all.stream()
            .filter(it -> calls.get(it).isComplete())
            .sorted(Comparator.comparingInt(it -> calls.get(it).completed()))
            .toList();
    var running = new ArrayList<Integer>();
    int next = 0;
    for (Integer call : completions) {
      for (; next < calls.size() && isInvokedBefore(next, call); next++) {
        if (calls.get(next).isComplete()) {
          running.add(next);
        }
      }
      running.remove(/* element */ call);
      open.add(List.copyOf(running));
    }
  }

  /// Searches for a linearization of `calls`, which are in the order of their invocations.
  ///
  /// @param beforeCall runs before each call of the model, and may throw to end the search
  static <S extends @Nullable Object, O, R extends @Nullable Object> Optional<Failure> check(
      List<Call<O, R>> calls, Sequential<S, O, R> model, Runnable beforeCall) {
    var linearizer = new Linearizer<S, O, R>(calls, model, beforeCall);
    var failure = linearizer.search();
    if (failure.isPresent() && linearizer.mergedTwins) {
      linearizer.exact = true;
      linearizer.seen.clear();
      failure = linearizer.search();
    }
    linearizer.requireSameAnswers();
    return failure;
  }

  /// Repeats the answers in both orders, which exposes a model that keeps its state in a field.
  private void requireSameAnswers() {
    for (var it : Stream.concat(answers.reversed().stream(), answers.stream()).toList()) {
      if (!isResultOf(it.call, apply(it.state, it.call))) {
        throw impure(
            "gives different results in the same state", it.call, "keep nothing in fields");
      }
    }
  }

  private Next<S, R> apply(S state, int call) {
    beforeCall.run();
    long before = MutationFingerprint.of(state);
    var next = model.apply(state, calls.get(call).operation());
    if (MutationFingerprint.differs(before, state)) {
      throw impure("changes its state in place", call, "return a changed copy");
    }
    if (answers.size() < REPEATED && isResultOf(call, next)) {
      answers.add(new Answer<>(state, call));
    }
    return next;
  }

  private boolean isResultOf(int call, Next<S, R> next) {
    return Objects.deepEquals(next.result(), calls.get(call).result());
  }

  private InvalidProtocolException impure(String mistake, int call, String remedy) {
    var operation = Plain.of(ValueFormat.text(calls.get(call).operation()));
    return new InvalidProtocolException(
        "the sequential model %s, for %s".formatted(mistake, operation), remedy);
  }

  private boolean isInvokedBefore(int call, int completed) {
    return calls.get(call).invoked() < calls.get(completed).completed();
  }

  private Optional<Failure> search() {
    int furthest = 0;
    var results = new HashSet<@Nullable Object>();
    push(new Position<>(0, Set.of(), model.initial()), Set.of());
    while (!stack.isEmpty()) {
      var attempt = stack.pop();
      var at = attempt.at();
      if (at.passed() == completions.size()) {
        return Optional.empty();
      }
      if (at.passed() > furthest) {
        furthest = at.passed();
        results.clear();
      }
      int due = completions.get(at.passed());
      if (at.early().contains(due)) {
        push(new Position<>(at.passed() + 1, toggled(at.early(), due), at.state()), attempt.used());
        continue;
      }
      tryOthersBefore(due, at, attempt.used());
      var next = apply(at.state(), due);
      if (isResultOf(due, next)) {
        push(new Position<>(at.passed() + 1, at.early(), next.state()), attempt.used());
      } else if (at.passed() == furthest) {
        results.add(next.result());
      }
    }
    return Optional.of(new Failure(completions.get(furthest), results));
  }

  /// Lets each operation that is concurrent with `due` take effect first. Incomplete operations
  /// that are equal are interchangeable, so only the first of them is tried.
  private void tryOthersBefore(int due, Position<S> at, Set<Integer> used) {
    var tried = new HashSet<>();
    for (int call : incomplete) {
      if (!isInvokedBefore(call, due)) {
        break;
      }
      if (!used.contains(call) && tried.add(operations.get(call))) {
        var state = apply(at.state(), call).state();
        push(new Position<>(at.passed(), at.early(), state), toggled(used, call));
      }
    }
    for (int call : open.get(at.passed())) {
      if (!at.early().contains(call)) {
        var next = apply(at.state(), call);
        if (isResultOf(call, next)) {
          push(new Position<>(at.passed(), toggled(at.early(), call), next.state()), used);
        }
      }
    }
  }

  /// Schedules a position, unless it was reached before with only some of the operations `used`.
  /// That earlier visit has every choice that this one has.
  private void push(Position<S> at, Set<Integer> used) {
    var earlier = seen.computeIfAbsent(exact ? Details.key(at) : at, key -> new ArrayList<>(1));
    for (var it : earlier) {
      if (used.containsAll(it.used)) {
        mergedTwins = mergedTwins || !Details.areSame(at, it.at);
        return;
      }
    }
    earlier.add(new Attempt<>(at, used));
    stack.push(earlier.getLast());
  }

  private static Set<Integer> toggled(Set<Integer> set, int element) {
    var copy = new HashSet<>(set);
    if (!copy.remove(element)) {
      copy.add(element);
    }
    return Set.copyOf(copy);
  }
}
