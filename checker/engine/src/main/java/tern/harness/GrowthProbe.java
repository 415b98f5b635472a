package tern.harness;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;

/// Tests whether a value can keep growing. The states of a stopped search cannot show that, since
/// most values of a finite protocol also grow during its first levels. So the probe takes a long
/// walk on which it makes the value as large as it can.
final class GrowthProbe<S> {
  /// The number of times that a value must have exceeded its maximum to count as unbounded.
  static final int MIN_RECORDS = 64;

  /// The number of such records after which the walk ends, if time has not run out before.
  private static final int MAX_RECORDS = 1_500;

  /// The numbers of steps without a record after which a walk gives up. All values get a short walk
  /// first, so that a bounded one does not use up the time.
  private static final List<Integer> PATIENCE = List.of(50, 400);

  /// The number of steps without a record after which the walk returns to an earlier record.
  private static final int DETOUR = 40;

  /// The number of random successors of which the walk takes the one with the largest value.
  private static final int CANDIDATES = 6;

  private final String name;
  private final Random random = new Random(1);

  private GrowthProbe(String name) {
    this.name = name;
  }

  /// Returns a state with a very large value for one of the names, unless all seem bounded.
  static <S> Optional<S> climb(
      Walk<S, ?, ?, ?> start, List<String> names, BooleanSupplier isTimeUp) {
    for (int patience : PATIENCE) {
      for (var name : names) {
        var top = new GrowthProbe<S>(name).climb(start, patience, isTimeUp);
        if (top.isPresent()) {
          return top;
        }
      }
    }
    return Optional.empty();
  }

  private Optional<S> climb(Walk<S, ?, ?, ?> start, int patience, BooleanSupplier isTimeUp) {
    var records = new ArrayList<Walk<S, ?, ?, ?>>(List.of(start));
    Walk<S, ?, ?, ?> walk = start;
    long best = magnitude(start);
    int sinceRecord = 0;
    while (sinceRecord < patience && records.size() < MAX_RECORDS && !isTimeUp.getAsBoolean()) {
      var next = ++sinceRecord % DETOUR == 0 ? Optional.<Walk<S, ?, ?, ?>>empty() : step(walk);
      // The last records may lie where the protocol can only end, so some detours start further
      // back.
      walk =
          next.orElseGet(() ->
              records.get(
                  records.size()
                      - 1
                      - random.nextInt(1 + random.nextInt(Math.min(records.size(), 4)))));
      long magnitude = magnitude(walk);
      if (magnitude > best) {
        best = magnitude;
        records.add(walk);
        sinceRecord = 0;
      }
    }
    boolean grows = records.size() > MIN_RECORDS && sinceRecord < patience / 2;
    return grows ? Optional.of(records.getLast().state()) : Optional.empty();
  }

  private Optional<Walk<S, ?, ?, ?>> step(Walk<S, ?, ?, ?> from) {
    var successors = new ArrayList<Walk<S, ?, ?, ?>>();
    from.successors().forEach(it -> successors.add(it.walk()));
    Collections.shuffle(successors, random);
    return successors.stream()
        .limit(CANDIDATES)
        .filter(Walk::isWithinBound)
        .map(it -> Map.<Long, Walk<S, ?, ?, ?>>entry(magnitude(it), it))
        .max(Map.Entry.comparingByKey())
        .map(Map.Entry::getValue);
  }

  private long magnitude(Walk<S, ?, ?, ?> walk) {
    return StateFields.magnitudes(walk.state()).getOrDefault(name, 0L);
  }
}
