package tern.ceph.model.invariants;

import java.util.List;
import java.util.Optional;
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

/// Asks TLC for the value of one invariant, and words TLC's errors for the user. Thread-safe.
final class InvariantQuery {
  /// The maximum length of a quoted TLC error, which may contain whole values.
  private static final int MAX_ERROR_LENGTH = 250;

  /// The place with which some of TLC's messages end. Tern's message begins with it instead.
  private static final String PLACE_IN_MESSAGE =
      " line \\d+, col \\d+ to line .* of module \\w+ ?$";

  private final Named named;
  private final Supplier<SpecService> tlc;
  private final FailingParts failingParts;
  private final Consumer<String> notes;

  InvariantQuery(Named named, Supplier<SpecService> tlc, Consumer<String> notes) {
    this.named = named;
    this.tlc = tlc;
    this.failingParts = new FailingParts(tlc);
    this.notes = notes;
  }

  /// Whether the invariant is true in a state.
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

  /// Returns the invariant's value.
  ///
  /// @throws UnevaluableException if TLC fails on the formula
  private Value evaluate(Value state) {
    try {
      var service = tlc.get();
      var value = service.values(List.of(named.name()), state).getFirst();
      service.remarks().warnings().stream()
          .filter(it -> !it.isDoubt())
          .forEach(it -> notes.accept("warning: " + it.text()));
      return value;
    } catch (TlcException e) {
      var fault = e.fault();
      if (fault.kind() == Fault.Kind.SYSTEM) {
        throw new UserError("TLC failed on " + named.name() + ": " + shortened(fault.message()), e);
      }
      var place = fault.spots().isEmpty() ? named.place() : fault.spots().getLast().toString();
      throw new UnevaluableException(place, named.name(), shortened(fault.message()));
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
