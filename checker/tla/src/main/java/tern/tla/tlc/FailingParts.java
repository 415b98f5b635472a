package tern.tla.tlc;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tern.checker.value.Value;
import tern.engine.Internal;

/// Asks a search's TLC for the failing parts of invariants, as [optional
/// work][SpecService#awaitOptional]. Once that has ended TLC, the later parts are missing.
/// Thread-safe.
@Internal
public final class FailingParts {
  private final Supplier<SpecService> tlc;

  /// The results so far, each of which a command may show several times.
  private final Map<Map.Entry<String, Value>, Optional<String>> known = new HashMap<>();

  private boolean hasEndedTlc;

  /// Creates an instance that asks the TLC which `tlc` returns at that time.
  public FailingParts(Supplier<SpecService> tlc) {
    this.tlc = tlc;
  }

  /// Returns a line with the place, the source and the values of the smallest part of an invariant
  /// that is false in a state. Empty if TLC cannot tell in time.
  public synchronized Optional<String> find(String invariant, Value state) {
    return known.computeIfAbsent(
        Map.entry(invariant, state), _ -> hasEndedTlc ? Optional.empty() : ask(invariant, state));
  }

  private Optional<String> ask(String invariant, Value state) {
    var service = tlc.get();
    var line = service.awaitOptional(service.failingPart(invariant, state));
    hasEndedTlc = !service.isRunning();
    return line.filter(it -> !it.isEmpty());
  }
}
