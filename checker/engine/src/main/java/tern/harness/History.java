package tern.harness;

import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Text;
import tern.checker.engine.guard.HangException;
import tern.checker.engine.guard.Watchdog;
import tern.checker.engine.reflect.MutationFingerprint;

/// A record of the operations that clients invoke on a concurrent object, and of their results, in
/// real-time order. Thread-safe.
///
/// A history is linearizable if each operation can take effect at one moment between its invocation
/// and its completion, so that a [Sequential] model gives the same results. An operation that has
/// not completed may take effect at any later moment, or never, unless it has [failed][#fail].
///
/// ```java
/// var history = new History<Register.Operation<Integer>, Integer>();
/// history.invoke("a", new Register.Write<>(1));
/// history.invoke("b", new Register.Read<>());
/// history.complete("b", 1);
/// history.requireLinearizable(new Register<>(0));
/// ```
///
/// @param <O> an operation with its arguments
/// @param <R> the result of an operation
public final class History<O, R extends @Nullable Object> {
  /// The number of operations that a failure shows before the one that it ends with.
  private static final int SHOWN = 15;

  static final String NO_RESULT =
      "no operation completes, so the history is linearizable for any model";

  private final List<Call<O, R>> calls = new ArrayList<>();

  /// The index in `calls` of each client's pending operation.
  private final Map<Object, Integer> pending = new HashMap<>();

  /// The times of invocation of the operations in `calls` that have failed.
  private final BitSet failed = new BitSet();

  /// The operations and results, which the caller could still change.
  private final List<Recorded> recorded = new ArrayList<>();

  private record Recorded(@Nullable Object value, long fingerprint) {}

  private int time;
  private boolean hasResult;

  /// The model of the last check, or null if an operation has ended since.
  private @Nullable Sequential<?, O, R> checked;

  private Optional<Linearizer.Failure<O, R>> failure = Optional.empty();

  /// One operation of a history. Times count the invocations and completions before them.
  ///
  /// @param completed the time of the completion, or `Integer.MAX_VALUE` if there is none
  /// @param result null if the operation has not completed
  public record Call<O, R extends @Nullable Object>(
      Object client, O operation, int invoked, int completed, @Nullable R result) {
    /// Whether the operation has a result.
    public boolean isComplete() {
      return completed != Integer.MAX_VALUE;
    }
  }

  /// Creates an empty history.
  public History() {}

  /// Records that a client begins an operation. A client has one operation at a time.
  ///
  /// @param client any value that identifies the client, such as a name
  /// @throws IllegalStateException if the client has a pending operation
  public synchronized void invoke(Object client, O operation) {
    if (pending.putIfAbsent(client, calls.size()) != null) {
      throw new IllegalStateException(
          "%s invokes %s while its last operation is pending: complete or abandon that first"
              .formatted(ValueFormat.text(client), ValueFormat.text(operation)));
    }
    calls.add(new Call<>(client, operation, time++, Integer.MAX_VALUE, null));
    recorded.add(new Recorded(operation, MutationFingerprint.of(operation)));
  }

  /// Records that a client's pending operation has returned.
  ///
  /// @throws IllegalStateException if the client has no pending operation
  public synchronized void complete(Object client, R result) {
    end(client, "completes", result);
    hasResult = true;
  }

  /// Records that a client's pending operation has surely had no effect, and never will, as when
  /// the server has refused it. After a timeout, use [#abandon].
  ///
  /// @throws IllegalStateException if the client has no pending operation
  public synchronized void fail(Object client) {
    failed.set(end(client, "fails", null));
  }

  /// Ends a client's pending operation, and returns the time of its invocation.
  private int end(Object client, String verb, @Nullable R result) {
    var index = pending.remove(client);
    if (index == null) {
      throw new IllegalStateException(
          "%s %s an operation, but has none pending".formatted(ValueFormat.text(client), verb));
    }
    var call = calls.get(index);
    calls.set(index, new Call<>(client, call.operation(), call.invoked(), time++, result));
    recorded.add(new Recorded(result, MutationFingerprint.of(result)));
    checked = null;
    return call.invoked();
  }

  /// Records that a client gives up on its pending operation, if any, as after a timeout or a
  /// crash. The operation may still take effect.
  public synchronized void abandon(Object client) {
    pending.remove(client);
  }

  /// Returns the operations in the order of their invocations, without those that have failed.
  public synchronized List<Call<O, R>> calls() {
    return calls.stream().filter(it -> !failed.get(it.invoked())).toList();
  }

  /// Whether this history is linearizable. The time taken is linear in the length of the history,
  /// and at worst exponential in the number of concurrent operations on one [key][Sequential#key].
  ///
  /// @throws InvalidProtocolException if the model is not pure, or if an operation or a result has
  ///   been changed since it was recorded
  public boolean isLinearizable(Sequential<?, O, R> model) {
    return failure(model).isEmpty();
  }

  /// Like [#isLinearizable], but the result is undecided if the search outlasts `limit`. The model
  /// runs on another thread, which is abandoned some seconds after the limit if the model blocks.
  public synchronized HistoryResult check(Sequential<?, O, R> model, Duration limit) {
    if (!limit.isPositive()) {
      throw new IllegalArgumentException("the time limit must be more than 0");
    }
    long begin = System.nanoTime();
    Runnable requireTime =
        () -> {
          Watchdog.at("");
          if (Duration.ofNanos(System.nanoTime() - begin).compareTo(limit) > 0) {
            throw new OutOfTime();
          }
        };
    var copy = calls();
    try {
      remember(model, new Watchdog(limit).call(() -> Linearizer.check(copy, model, requireTime)));
    } catch (OutOfTime | HangException e) {
      return new HistoryResult(false, false, warnings(), "Undecided: " + e.getMessage() + ".\n");
    }
    return result(model);
  }

  private static final class OutOfTime extends RuntimeException {
    private static final long serialVersionUID = 1;

    OutOfTime() {
      super("the time limit has passed");
    }
  }

  private synchronized HistoryResult result(Sequential<?, O, R> model) {
    boolean holds = isLinearizable(model);
    var text = holds ? "The history is linearizable.\n" : describe(model);
    return new HistoryResult(holds, true, warnings(), text);
  }

  private synchronized List<String> warnings() {
    return hasResult || SimulationDoubts.isSimulating() ? List.of() : List.of(NO_RESULT);
  }

  /// Checks that this history is linearizable. Intended for tests. Prints a warning on standard
  /// error if no operation has completed.
  ///
  /// @throws AssertionError with the text of [#describe]
  public void requireLinearizable(Sequential<?, O, R> model) {
    result(model).requireHolds();
  }

  private synchronized Optional<Linearizer.Failure<O, R>> failure(Sequential<?, O, R> model) {
    SimulationDoubts.noteHistory(hasResult);
    if (!model.equals(checked)) {
      remember(model, Linearizer.check(calls(), model, () -> {}));
    }
    return failure;
  }

  /// Stores the outcome of a search, unless that has read other values than were recorded.
  private void remember(Sequential<?, O, R> model, Optional<Linearizer.Failure<O, R>> found) {
    for (var it : recorded) {
      if (MutationFingerprint.differs(it.fingerprint, it.value)) {
        throw new InvalidProtocolException(
            "an operation or result was changed to %s after the history had recorded it"
                .formatted(Plain.of(ValueFormat.text(it.value))),
            "record a copy, or mark a field that the model ignores as transient");
      }
    }
    failure = found;
    checked = model;
  }

  /// Draws the operations on a time line. If the history is not linearizable, the drawing has only
  /// one [key][Sequential#key], and ends with its first result that no order of operations
  /// explains.
  public synchronized String describe(Sequential<?, O, R> model) {
    var found = failure(model);
    if (found.isEmpty()) {
      return this + HistoryResult.lines(warnings());
    }
    var wrong = found.get().call();
    var key = model.key(wrong.operation());
    var ofKey =
        calls.stream().filter(it -> Objects.equals(key, model.key(it.operation()))).toList();
    int index = ofKey.indexOf(wrong);
    var shown =
        IntStream.range(0, ofKey.size())
            .filter(i -> ofKey.get(i).invoked() < wrong.completed())
            .filter(i -> i >= index - SHOWN || ofKey.get(i).completed() > wrong.invoked())
            .filter(i -> i <= index + SHOWN)
            .mapToObj(ofKey::get)
            .toList();
    int omitted = calls.size() - shown.size();
    var allowed = found.get().results();
    boolean alike =
        allowed.stream().map(ValueFormat::text).anyMatch(ValueFormat.text(wrong.result())::equals);
    Function<@Nullable Object, String> text =
        it ->
            ValueFormat.text(it)
                + (alike && it != null ? " (" + it.getClass().getTypeName() + ")" : "");
    var results = allowed.stream().map(text).distinct().sorted().collect(joining(" or "));
    return "The history is not linearizable%s:\n"
            .formatted(omitted == 0 ? "" : Text.format(" (%,d operations are not shown)", omitted))
        + draw(shown, wrong.completed())
        + Plain.of(
            "%s of %s returns %s, but the results before it allow only %s."
                .formatted(
                    ValueFormat.text(wrong.operation()),
                    ValueFormat.text(wrong.client()),
                    text.apply(wrong.result()),
                    results))
        + (alike ? " Results that print alike differ by equals().\n" : "\n");
  }

  /// Draws the operations on a time line, one in each row.
  @Override
  public synchronized String toString() {
    return draw(calls, -1);
  }

  /// Draws operations, and marks the one that completes at the time `marked`. A run of invocations
  /// shares a column, as does a run of completions.
  private String draw(List<Call<O, R>> shown, int marked) {
    var invocations = new HashMap<Integer, Boolean>();
    shown.forEach(it -> invocations.putAll(Map.of(it.invoked(), true, it.completed(), false)));
    var columns = new HashMap<Integer, Integer>();
    int width = 0;
    for (int at : invocations.keySet().stream().sorted().toList()) {
      boolean turns = Objects.equals(invocations.get(at), width % 4 == 2);
      width += turns || at == Integer.MAX_VALUE ? 2 : 0;
      columns.put(at, width);
    }
    int margin = shown.stream().mapToInt(it -> client(it).length()).max().orElse(0) + 2;
    var text = new StringBuilder();
    for (var call : shown) {
      int from = columns.getOrDefault(call.invoked(), 0);
      int to = columns.getOrDefault(call.completed(), 0);
      var end =
          failed.get(call.invoked()) ? " fails" : " returns " + ValueFormat.text(call.result());
      var result = call.isComplete() ? end : " is pending";
      text.append("  " + client(call) + " ".repeat(margin - client(call).length() + from))
          .append("├" + "─".repeat(to - from - 1) + (call.isComplete() ? "┤" : "─"))
          .append(
              " ".repeat(width - to + 2) + Plain.of(ValueFormat.text(call.operation()) + result))
          .append(call.completed() == marked ? "  ✗\n" : "\n");
    }
    return text.toString();
  }

  private static String client(Call<?, ?> call) {
    return Plain.of(ValueFormat.text(call.client()));
  }
}
