package tern.harness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.history.HistoryDiagram;
import tern.engine.history.HistoryWatch;
import tern.engine.history.Linearizer;
import tern.engine.report.ValueFormat;
import tern.engine.system.MutationFingerprint;
import tern.engine.text.Plain;
import tern.engine.usercode.HangException;
import tern.engine.usercode.Watchdog;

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

  /// The last search, or null if an operation has ended since.
  private @Nullable Search<O, R> lastSearch;

  /// A search for a linearization, with its failure if it has found none.
  private record Search<O, R extends @Nullable Object>(
      Sequential<?, O, R> model, Optional<Linearizer.Failure<O, R>> failure) {}

  /// One operation of a history. Times count the invocations and completions before them.
  ///
  /// @param completed the time of the completion, or `Integer.MAX_VALUE` if there is none
  /// @param result null if the operation has not completed
  public record Call<O, R extends @Nullable Object>(
      Object client, O operation, int invoked, int completed, @Nullable R result) {
    /// Whether the operation has a result.
    public boolean isComplete() {
      return completed != Linearizer.NEVER;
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
    calls.add(new Call<>(client, operation, time++, Linearizer.NEVER, null));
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
    lastSearch = null;
    return call.invoked();
  }

  /// Records that a client gives up on its pending operation, if any, as after a timeout or a
  /// crash. The operation may still take effect.
  public synchronized void abandon(Object client) {
    pending.remove(client);
  }

  /// Returns the operations in the order of their invocations, without those that have failed.
  public synchronized List<Call<O, R>> calls() {
    return calls.stream().filter(it -> !hasFailed(it)).toList();
  }

  private boolean hasFailed(Call<O, R> call) {
    return failed.get(call.invoked());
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
          Watchdog.atStart();
          if (Duration.ofNanos(System.nanoTime() - begin).compareTo(limit) > 0) {
            throw new OutOfTime();
          }
        };
    var copy = calls();
    try {
      var failure = new Watchdog(limit).call(() -> Linearizer.check(copy, model, requireTime));
      requireUnchangedValues();
      lastSearch = new Search<>(model, failure);
    } catch (OutOfTime | HangException e) {
      return new HistoryResult(
          Verdict.NOT_DECIDED, warnings(), "Undecided: " + e.getMessage() + ".\n");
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
    return isLinearizable(model)
        ? new HistoryResult(Verdict.PASSED, warnings(), "The history is linearizable.\n")
        : new HistoryResult(Verdict.VIOLATED, warnings(), describe(model));
  }

  private synchronized List<String> warnings() {
    return hasResult || HistoryWatch.current().isPresent()
        ? List.of()
        : List.of(HistoryWatch.NO_RESULT);
  }

  /// Checks that this history is linearizable. Intended for tests. Prints a warning on standard
  /// error if no operation has completed.
  ///
  /// @throws AssertionError with the text of [#describe]
  public void requireLinearizable(Sequential<?, O, R> model) {
    result(model).requireHolds();
  }

  private synchronized Optional<Linearizer.Failure<O, R>> failure(Sequential<?, O, R> model) {
    HistoryWatch.current().ifPresent(it -> it.noteHistory(hasResult));
    if (lastSearch == null || !model.equals(lastSearch.model())) {
      var failure = Linearizer.check(calls(), model, () -> {});
      requireUnchangedValues();
      lastSearch = new Search<>(model, failure);
    }
    return lastSearch.failure();
  }

  /// Throws if a search may have read other operations or results than were recorded.
  private void requireUnchangedValues() {
    for (var it : recorded) {
      if (MutationFingerprint.differs(it.fingerprint, it.value)) {
        throw new InvalidProtocolException(
            "an operation or result was changed to %s after the history had recorded it"
                .formatted(Plain.of(ValueFormat.text(it.value))),
            "record a copy, or mark a field as transient if no step of the model reads it");
      }
    }
  }

  /// Draws the operations on a time line. If the history is not linearizable, the drawing has only
  /// one [key][Sequential#key], and ends with its first result that no order of operations
  /// explains.
  public synchronized String describe(Sequential<?, O, R> model) {
    return failure(model)
        .map(it -> diagram().drawFailure(it, model))
        .orElseGet(() -> new HistoryResult(Verdict.PASSED, warnings(), toString()).toString());
  }

  /// Draws the operations on a time line, one in each row.
  @Override
  public synchronized String toString() {
    return diagram().drawAll();
  }

  private HistoryDiagram<O, R> diagram() {
    return new HistoryDiagram<>(calls, this::hasFailed);
  }
}
