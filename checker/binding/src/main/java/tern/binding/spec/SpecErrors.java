package tern.binding.spec;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.value.SpecState;
import tern.tla.tlc.TlcException;

/// The errors in evaluating a spec. The first one ends the search. To draw its trace, and to find
/// the violations beside it, Tern then has to tolerate errors. This class is thread-safe.
public final class SpecErrors {
  private final Map<SpecState, InvalidProtocolException> tolerated = new ConcurrentHashMap<>();
  private volatile boolean isTolerant;
  private volatile boolean areViolations;

  void treatAsViolations() {
    areViolations = true;
  }

  void tolerate() {
    isTolerant = true;
  }

  /// Returns the result of an evaluation in a state, or that of `fallback` after a tolerated error.
  <T> T evaluate(SpecState state, Supplier<T> evaluation, Supplier<T> fallback) {
    try {
      return evaluation.get();
    } catch (InvalidProtocolException e) {
      if (areViolations && e.getCause() instanceof TlcException cause) {
        cause.setStackTrace(new StackTraceElement[0]); // the message has the position that matters
        throw cause;
      } else if (!isTolerant) {
        throw e;
      }
      tolerated.putIfAbsent(state, e);
      return fallback.get();
    }
  }

  /// Notes an error that only the referee has met, and tolerates all further ones.
  public void add(SpecState state, InvalidProtocolException error) {
    tolerate();
    tolerated.putIfAbsent(state, error);
  }

  /// Returns the first error that has been tolerated in a state.
  public Optional<InvalidProtocolException> in(SpecState state) {
    return Optional.ofNullable(tolerated.get(state));
  }
}
