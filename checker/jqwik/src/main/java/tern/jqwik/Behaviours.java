package tern.jqwik;

import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingDistance;
import net.jqwik.api.lifecycle.Lifespan;
import net.jqwik.api.lifecycle.Store;
import tern.spec.Behaviour;
import tern.spec.Spec;
import tern.spec.TraceSeries;

/// A jqwik generator of random behaviours of a TLA+ spec. They shrink to other behaviours of the
/// spec. This class needs the artifact `tern:tla`.
///
/// ```java
/// @Provide
/// Arbitrary<Behaviour> behaviours() {
///   return Behaviours.of(SPEC, 100);
/// }
///
/// @Property
/// void poolFollowsItsSpec(@ForAll("behaviours") Behaviour behaviour) {
///   behaviour.replayOn(new PoolDriver());
/// }
/// ```
public final class Behaviours {
  private Behaviours() {}

  /// Returns a generator of behaviours of up to `steps` steps. Each has new weights for the
  /// actions, and may leave some out. When the property ends, its coverage is printed and TLC
  /// stops. Outside a property, as with `sampleStream`, each warning is printed when it first
  /// applies.
  ///
  /// @throws IllegalArgumentException if `steps` is less than 1
  public static Arbitrary<Behaviour> of(Spec spec, int steps) {
    if (steps < 1) {
      throw new IllegalArgumentException("steps must be at least 1: " + steps);
    }
    return Arbitraries.fromGenerator(random -> {
      ShrinkingThread.throwIfStopping();
      var key = List.of(Behaviours.class, spec);
      var traces = Store.getOrCreate(key, Lifespan.PROPERTY, () -> begin(spec)).get();
      traces.shrinking().enter();
      return new Sample(traces.series().draw(random.nextLong(), steps), traces.shrinking());
    });
  }

  private static Traces begin(Spec spec) {
    var series = spec.series();
    if (CurrentProperty.exists()) {
      UnreadViolations.finalChecks().add(series::requireComparison);
    }
    return new Traces(
        CurrentProperty.exists() ? series : series.warningAtOnce(), new ShrinkingThread());
  }

  /// The traces of one property.
  private record Traces(TraceSeries series, ShrinkingThread shrinking)
      implements Store.CloseOnReset {
    @Override
    public void close() {
      shrinking.stop();
      try (series) {
        if (series.hasPassed()) {
          series.report();
        }
      }
    }
  }

  private record Sample(Behaviour behaviour, ShrinkingThread shrinking)
      implements Shrinkable<Behaviour> {
    @Override
    public Behaviour value() {
      shrinking.enter();
      return behaviour;
    }

    @Override
    public Stream<Shrinkable<Behaviour>> shrink() {
      return value().shorter().map(it -> new Sample(it, shrinking));
    }

    @Override
    public ShrinkingDistance distance() {
      return ShrinkingDistance.of(behaviour.size());
    }
  }
}
