package tern.ceph.model.invariants;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tern.ceph.model.file.SpecProperties.Named;
import tern.checker.value.Bool;
import tern.checker.value.Value;
import tern.support.Excerpt;
import tern.support.UserError;
import tern.tla.tlc.FailingParts;
import tern.tla.tlc.SpecService;
import tern.tla.tlc.TlcException;
import tern.tla.wire.Fault;

/// Asks TLC for the value of one invariant, and words TLC's errors for the user. Warns once if TLC
/// is asked about too many of the states. Thread-safe.
final class InvariantQuery {
  /// The ratio below which TLC takes most of a search's time.
  private static final int MIN_STATES_PER_EVALUATION = 10;

  /// The maximum length of a quoted TLC error, which may contain whole values.
  private static final int MAX_ERROR_LENGTH = 250;

  /// The place with which some of TLC's messages end. Tern's message begins with it instead.
  private static final String PLACE_IN_MESSAGE =
      " line \\d+, col \\d+ to line .* of module \\w+ ?$";

  private final Named named;
  private final ConditionWatch conditions;
  private final Supplier<SpecService> tlc;
  private final FailingParts failingParts;
  private final Consumer<String> notes;
  private final int window;
  private final AtomicBoolean hasWarned = new AtomicBoolean();
  private final AtomicLong evaluations = new AtomicLong();
  private final LongAdder statesInWindow = new LongAdder();

  InvariantQuery(
      Named named,
      ConditionWatch conditions,
      Supplier<SpecService> tlc,
      Consumer<String> notes,
      int window) {
    this.named = named;
    this.conditions = conditions;
    this.tlc = tlc;
    this.failingParts = new FailingParts(tlc);
    this.notes = notes;
    this.window = window;
  }

  /// Counts a state in which the invariant is tested, whether or not TLC is asked.
  void countState() {
    statesInWindow.increment();
  }

  private void countEvaluation(List<String> overrides) {
    if (evaluations.incrementAndGet() % window == 0
        && statesInWindow.sumThenReset() < (long) window * MIN_STATES_PER_EVALUATION
        && !hasWarned.getAndSet(true)) {
      var reason =
          overrides.isEmpty()
              ? "reads so much of the state that TLC must evaluate it in many states, which is slow; if you can, split it or read fewer fields"
              : "uses the Java override of %s, so TLC must evaluate it in every state, which is slow; if you can, do without that"
                  .formatted(String.join(", ", overrides));
      notes.accept("%s: %s %s".formatted(named.place(), named.name(), reason));
    }
  }

  /// Whether the invariant is true in a state that has no hidden part.
  ///
  /// @throws UnevaluableException if it is neither true nor false there
  boolean decide(Value state) {
    var value = evaluate(state);
    if (!(value instanceof Bool)) {
      var reason = "its value is %s, not TRUE or FALSE".formatted(Excerpt.of(value.toString()));
      throw new UnevaluableException(named.place(), named.name(), reason);
    }
    return value.equals(Bool.TRUE);
  }

  /// Returns the invariant's value, or the placeholder of a hidden part that TLC needs.
  ///
  /// @throws UnevaluableException if TLC fails on the formula
  Value evaluate(Value state) {
    try {
      var service = tlc.get();
      var answer = conditions.probe(service, state).orElseGet(() -> withoutProbe(service, state));
      countEvaluation(answer.overrides());
      service.remarks().warnings().stream()
          .filter(it -> !it.isDoubt())
          .forEach(it -> notes.accept("warning: " + it.text()));
      return answer.value();
    } catch (TlcException e) {
      var fault = e.fault();
      if (fault.kind() == Fault.Kind.SYSTEM) {
        throw new UserError("TLC failed on " + named.name() + ": " + shortened(fault.message()), e);
      }
      var place = fault.spots().isEmpty() ? named.place() : fault.spots().getLast().toString();
      throw new UnevaluableException(place, named.name(), shortened(fault.message()));
    }
  }

  /// Evaluates only the invariant. Asks a new TLC if a probe has ended this one.
  private SpecService.Probed withoutProbe(SpecService service, Value state) {
    try {
      return service.valueInPartial(named.name(), state, Set.of()).await();
    } catch (TlcException e) {
      if (service.isRunning()) {
        throw e;
      }
      return tlc.get().valueInPartial(named.name(), state, Set.of()).await();
    }
  }

  Optional<String> failingPart(Value state) {
    return failingParts.find(named.name(), state);
  }

  private static String shortened(String message) {
    var line = message.replaceAll("\\s+", " ").replaceFirst(PLACE_IN_MESSAGE, "").strip();
    return Excerpt.of(line, MAX_ERROR_LENGTH);
  }
}
