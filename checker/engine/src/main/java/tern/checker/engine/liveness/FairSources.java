package tern.checker.engine.liveness;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// A mapping from events to bits, so that a set of weak fairness conditions fits in a `long`. Each
/// condition covers a group of steps, called a source, and has its own bit. The bit of each event
/// is cached.
final class FairSources {
  private static final int MAX = 63;
  private static final long UNKNOWN = -1;

  private final IntFunction<@Nullable Object> source;
  private final Map<Object, Long> bits = new HashMap<>();
  private long[] known = new long[0];

  /// Creates an empty mapping from weak fairness conditions to bits.
  ///
  /// @param source maps an event's number to the key of the fairness condition that covers the
  ///   event, or to null if none does
  FairSources(IntFunction<@Nullable Object> source) {
    this.source = source;
  }

  /// Returns the bit of the weak fairness condition that covers an event, or 0 if none does.
  long bit(int event) {
    if (event >= known.length) {
      int before = known.length;
      known = Arrays.copyOf(known, Math.max(2 * before, event + 1));
      Arrays.fill(known, before, known.length, UNKNOWN);
    }
    if (known[event] == UNKNOWN) {
      known[event] = firstBit(event);
    }
    return known[event];
  }

  private long firstBit(int event) {
    var of = source.apply(event);
    if (of == null) {
      return 0;
    }
    if (bits.size() == MAX && !bits.containsKey(of)) {
      throw new IllegalArgumentException(
          "cannot check liveness with more than "
              + MAX
              + " weak fairness conditions: use fewer actions or ranks");
    }
    return bits.computeIfAbsent(of, unused -> 1L << bits.size());
  }
}
