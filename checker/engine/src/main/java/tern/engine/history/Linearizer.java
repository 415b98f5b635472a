package tern.engine.history;

import static java.math.BigInteger.ZERO;

import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.reflect.Details;
import tern.engine.report.ValueFormat;
import tern.engine.system.MutationFingerprint;
import tern.engine.text.Plain;
import tern.harness.History.Call;
import tern.harness.Sequential;
import tern.harness.Sequential.Next;

/// A depth-first search for a linearization of the operations on one key of a `History`. It passes
/// the completions in real-time order, and lets an operation take effect only when the next
/// completion needs that. No position is visited twice, and a position records only the operations
/// in progress, so the search is linear in the length of the history.
///
/// The search never branches on an operation that leaves the state as it is, such as a read. It
/// notes that the operation could have taken effect, and decides that when the operation completes.
///
/// Operations are identified by their index. A set of them is the bits of a `BigInteger`.
public final class Linearizer<S extends @Nullable Object, O, R extends @Nullable Object> {
  /// The time of completion of an operation that has not completed.
  public static final int NEVER = Integer.MAX_VALUE;

  /// The number of positions that the search of one key visits before the next key has its turn.
  private static final int VISITS_PER_TURN = 64;

  /// The number of the model's answers that are asked for again, as a test of its purity.
  private static final int MAX_REPEATED_ANSWERS = 100;

  private final List<Call<O, R>> calls;
  private final Sequential<S, O, R> model;
  private final Runnable beforeCall;

  /// The operations that complete, in that order.
  private final List<Integer> completions;

  /// For each completion, the operations that are in progress just before it and complete later.
  private final List<int[]> open = new ArrayList<>();

  /// The bit of each operation in a set. Complete operations share a bit unless they overlap.
  /// Incomplete operations are numbered apart, as no set has operations of both kinds.
  private final int[] bits;

  /// The operations that never complete, in the order of their invocations.
  private final List<Integer> incomplete;

  /// The [key][Details#key] of each incomplete operation.
  private final Map<Integer, Object> incompleteKeys = new HashMap<>();

  /// The attempts so far by their position, or by its [key][Details#key] if the search is exact.
  private final Map<Object, List<Attempt<S>>> seen = new HashMap<>();

  private final ArrayDeque<Attempt<S>> stack = new ArrayDeque<>();

  /// Whether to keep states apart that are equal but [distinguishable][Details]. A linearization
  /// that is found without this is valid, so only a search that has merged such states and failed
  /// is repeated with it.
  private boolean exact;

  private boolean hasMergedDistinguishable;

  /// The greatest number of completions that have been explained.
  private int furthest;

  /// The results that the first unexplained completion can have.
  private final Set<@Nullable Object> results = new HashSet<>();

  /// The first states in which the model has given an operation's recorded result.
  private final List<Answer<S>> answers = new ArrayList<>();

  private record Answer<S extends @Nullable Object>(S state, int call) {}

  /// The first operation whose result no linearization explains, with the results that it can have.
  public record Failure<O, R extends @Nullable Object>(
      Call<O, R> call, Set<@Nullable Object> results) {}

  /// A point of the search.
  ///
  /// @param passed the number of completions that are explained
  /// @param early the operations that have taken effect, and complete later
  private record Position<S extends @Nullable Object>(int passed, BigInteger early, S state) {}

  /// A position, with the choices that are still open after the steps that led to it.
  ///
  /// @param used the incomplete operations that have taken effect
  /// @param optional the operations that complete later, and could have taken effect already
  ///   without changing the state
  private record Attempt<S extends @Nullable Object>(
      Position<S> at, BigInteger used, BigInteger optional) {
    boolean hasEveryChoiceOf(Attempt<S> other) {
      return isSubset(used, other.used) && isSubset(other.optional, optional);
    }

    private static boolean isSubset(BigInteger set, BigInteger superset) {
      return set.andNot(superset).signum() == 0;
    }
  }

  private Linearizer(List<Call<O, R>> calls, Sequential<S, O, R> model, Runnable beforeCall) {
    this.beforeCall = beforeCall;
    this.calls = calls;
    this.model = model;
    var all = IntStream.range(0, calls.size()).boxed().toList();
    this.incomplete = all.stream().filter(it -> !calls.get(it).isComplete()).toList();
    for (int call : incomplete) {
      incompleteKeys.put(call, Details.key(Optional.ofNullable(calls.get(call).operation())));
    }
    this.completions =
        all.stream()
            .filter(it -> calls.get(it).isComplete())
            .sorted(Comparator.comparingInt(it -> calls.get(it).completed()))
            .toList();
    this.bits = new int[calls.size()];
    assignBits();
    begin();
  }

  /// Fills [#bits] and [#open], by passing the invocations and completions in real-time order.
  private void assignBits() {
    IntStream.range(0, incomplete.size()).forEach(it -> bits[incomplete.get(it)] = it);
    var running = new ArrayList<Integer>();
    var taken = new BitSet();
    int next = 0;
    for (Integer call : completions) {
      for (; next < calls.size() && isInvokedBeforeEndOf(next, call); next++) {
        if (calls.get(next).isComplete()) {
          running.add(next);
          bits[next] = taken.nextClearBit(0);
          taken.set(bits[next]);
        }
      }
      running.remove(/* element */ call);
      taken.clear(bits[call]);
      open.add(running.stream().mapToInt(it -> it).toArray());
    }
  }

  /// Searches for a linearization of `calls`, which are in the order of their invocations. The keys
  /// take turns, so that a key with a long search does not hide the failure of another.
  ///
  /// @param beforeCall runs before each call of the model, and may throw to end the search
  public static <S extends @Nullable Object, O, R extends @Nullable Object>
      Optional<Failure<O, R>> check(
          List<Call<O, R>> calls, Sequential<S, O, R> model, Runnable beforeCall) {
    var keys = new LinkedHashMap<Object, List<Call<O, R>>>();
    for (var call : calls) {
      keys.computeIfAbsent(model.key(call.operation()), Linearizer::listForNewKey).add(call);
    }
    var searches = new ArrayDeque<Linearizer<S, O, R>>();
    keys.values().forEach(it -> searches.add(new Linearizer<>(it, model, beforeCall)));
    while (!searches.isEmpty()) {
      var search = searches.remove();
      if (search.takeTurn()) {
        searches.add(search);
        continue;
      }
      search.requireSameAnswers();
      var failure = search.failure();
      if (failure.isPresent()) {
        return failure;
      }
    }
    return Optional.empty();
  }

  /// Returns the first completion that the finished search has not explained, if any.
  private Optional<Failure<O, R>> failure() {
    return furthest < completions.size()
        ? Optional.of(new Failure<>(calls.get(completions.get(furthest)), results))
        : Optional.empty();
  }

  /// Returns an empty list for the operations on a key, after checking that keys can be compared.
  private static <T> List<T> listForNewKey(Object key) {
    if (MutationFingerprint.hasIdentity(MutationFingerprint.of(key))) {
      throw new InvalidProtocolException(
          "the sequential model has a key that is compared by identity, of the type "
              + key.getClass().getTypeName(),
          "use a string, a number or a record of these");
    }
    return new ArrayList<>();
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
    if (answers.size() < MAX_REPEATED_ANSWERS && isResultOf(call, next)) {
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

  private boolean isInvokedBeforeEndOf(int call, int other) {
    return calls.get(call).invoked() < calls.get(other).completed();
  }

  private void begin() {
    seen.clear();
    var start = new Position<>(/* passed= */ 0, /* early= */ ZERO, model.initial());
    push(start, /* used= */ ZERO, /* optional= */ ZERO);
  }

  /// Continues the search for a while, and returns whether it has more to do.
  private boolean takeTurn() {
    for (int visits = 0; visits < VISITS_PER_TURN && !stack.isEmpty(); visits++) {
      var attempt = stack.pop();
      if (attempt.at.passed > furthest) {
        furthest = attempt.at.passed;
        results.clear();
      }
      if (furthest == completions.size()) {
        return false;
      }
      visit(attempt.at, attempt.used, attempt.optional);
    }
    if (stack.isEmpty() && hasMergedDistinguishable && !exact) {
      exact = true;
      begin();
    }
    return !stack.isEmpty();
  }

  /// Schedules the positions that follow one, the most promising last. The operation that completes
  /// next is *due*.
  private void visit(Position<S> at, BigInteger used, BigInteger optional) {
    int due = completions.get(at.passed);
    if (at.early.testBit(bits[due])) {
      push(new Position<>(at.passed + 1, at.early.clearBit(bits[due]), at.state), used, optional);
      return;
    }
    var concurrent = tryOpen(at);
    var from = new Attempt<>(at, used, optional.or(concurrent.withoutChange()));
    tryIncompleteBefore(due, from);
    for (var change : concurrent.changes().entrySet()) {
      int bit = change.getKey();
      var to = new Position<>(at.passed, at.early.setBit(bit), change.getValue());
      push(to, used, from.optional.clearBit(bit));
    }
    passCompletion(due, from);
  }

  /// The open operations that would give their recorded results if they took effect now.
  ///
  /// @param withoutChange those that leave the state as it is
  /// @param changes the next state after each of the others, by its bit
  private record Candidates<S extends @Nullable Object>(
      BigInteger withoutChange, Map<Integer, S> changes) {}

  /// Applies each operation that is in progress at a position, and has yet to take effect.
  private Candidates<S> tryOpen(Position<S> at) {
    var withoutChange = ZERO;
    var changes = new LinkedHashMap<Integer, S>();
    for (int call : open.get(at.passed)) {
      if (!at.early.testBit(bits[call])) {
        var next = apply(at.state, call);
        if (isResultOf(call, next) && isSame(at.state, next.state())) {
          withoutChange = withoutChange.setBit(bits[call]);
        } else if (isResultOf(call, next)) {
          changes.put(bits[call], next.state());
        }
      }
    }
    return new Candidates<>(withoutChange, changes);
  }

  /// Schedules the positions after `due`, which takes effect now, or has done so without a change.
  private void passCompletion(int due, Attempt<S> from) {
    var at = from.at;
    var others = from.optional.clearBit(bits[due]);
    if (from.optional.testBit(bits[due])) {
      push(new Position<>(at.passed + 1, at.early, at.state), from.used, others);
    }
    var next = apply(at.state, due);
    if (isResultOf(due, next)) {
      push(new Position<>(at.passed + 1, at.early, next.state()), from.used, others);
    } else if (at.passed == furthest) {
      results.add(next.result());
    }
  }

  private boolean isSame(S state, S other) {
    return state == null ? other == null : (other != null && Details.areSame(state, other));
  }

  /// Lets each incomplete operation that is concurrent with `due` take effect first. Those that are
  /// equal are interchangeable, so only the first of them is tried.
  private void tryIncompleteBefore(int due, Attempt<S> from) {
    var tried = new HashSet<>();
    for (int call : incomplete) {
      if (!isInvokedBeforeEndOf(call, due)) {
        break;
      }
      if (!from.used.testBit(bits[call]) && tried.add(incompleteKeys.get(call))) {
        var state = apply(from.at.state, call).state();
        if (!isSame(from.at.state, state)) {
          var to = new Position<>(from.at.passed, from.at.early, state);
          push(to, from.used.setBit(bits[call]), from.optional);
        }
      }
    }
  }

  /// Schedules a position, unless an earlier visit of it has every choice that this one has.
  private void push(Position<S> at, BigInteger used, BigInteger optional) {
    var attempt = new Attempt<>(at, used, optional);
    var earlier = seen.computeIfAbsent(exact ? Details.key(at) : at, key -> new ArrayList<>(1));
    for (var it : earlier) {
      if (it.hasEveryChoiceOf(attempt)) {
        hasMergedDistinguishable = hasMergedDistinguishable || !isSame(at.state, it.at.state);
        return;
      }
    }
    earlier.add(attempt);
    stack.push(attempt);
  }
}
