package tern.engine.system;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.reflect.Immutability;
import tern.engine.usercode.StepCreationHook;

/// Watches one call of a protocol's code, and detects if it changes its arguments, or a value that
/// it has already put into a step.
final class StepWatch implements StepCreationHook.Listener {
  private final String protocol;
  private final List<Created> created = new ArrayList<>();

  /// The index in `created` of the step that is expected to be reported again. A state machine's
  /// steps are reported twice in the same order, as `Step`s and as `Move`s.
  private int repeated;

  /// The call's argument, if it has no modifiable part.
  private @Nullable Object constant;

  /// Whether a value in `created` has a modifiable part.
  private boolean anyModifiable;

  /// The contents of a step or an effect, each with its fingerprint at the time of creation.
  private record Created(
      @Nullable Object event,
      long eventFingerprint,
      @Nullable Object value,
      long valueFingerprint) {}

  /// Creates a watch for one call.
  ///
  /// @param protocol the protocol's name in messages
  StepWatch(String protocol) {
    this.protocol = protocol;
  }

  /// Returns the result of `call`, whose arguments are a node's `value` and perhaps a `message`.
  ///
  /// @throws InvalidProtocolException if the call changes a value in place, even if it also throws
  <T> T run(Supplier<T> call, Object value, @Nullable Object message) {
    long valueFingerprint = MutationFingerprint.of(value);
    long messageFingerprint = MutationFingerprint.of(message);
    constant = valueFingerprint == MutationFingerprint.CONSTANT ? value : null;
    var outer = StepCreationHook.listen(this);
    try {
      return call.get();
    } finally {
      StepCreationHook.listen(outer);
      refuseIf(MutationFingerprint.differs(valueFingerprint, value), "the state that it is given");
      refuseIf(
          MutationFingerprint.differs(messageFingerprint, message), "the message that it receives");
      if (anyModifiable) {
        created.forEach(this::requireUnchanged);
      }
    }
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // an equal value may still be another one to watch
  public void created(@Nullable Object event, @Nullable Object value) {
    if (repeated < created.size()
        && created.get(repeated).event == event
        && created.get(repeated).value == value) {
      repeated++;
    } else {
      long ofEvent = MutationFingerprint.of(event);
      long ofValue =
          constant != null && Immutability.isConstant(value, constant)
              ? MutationFingerprint.CONSTANT
              : MutationFingerprint.of(value);
      anyModifiable |= (ofEvent | ofValue) != MutationFingerprint.CONSTANT;
      created.add(new Created(event, ofEvent, value, ofValue));
    }
  }

  /// Whether the call has put something into a step that is compared by identity.
  boolean sawIdentity() {
    for (int i = 0; anyModifiable && i < created.size(); i++) {
      var it = created.get(i);
      if (MutationFingerprint.hasIdentity(it.eventFingerprint | it.valueFingerprint)) {
        return true;
      }
    }
    return false;
  }

  private void requireUnchanged(Created it) {
    refuseIf(
        MutationFingerprint.differs(it.eventFingerprint, it.event),
        "an event after creating its step");
    if (MutationFingerprint.differs(it.valueFingerprint, it.value)) {
      throw changes(
          it.event == null
              ? "a message after sending it"
              : "the next state of " + it.event + " after creating that step");
    }
  }

  private void refuseIf(boolean changed, String what) {
    if (changed) {
      throw changes(what);
    }
  }

  private InvalidProtocolException changes(String what) {
    return MutationFingerprint.changed(protocol + " changes " + what);
  }
}
