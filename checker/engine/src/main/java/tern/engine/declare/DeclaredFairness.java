package tern.engine.declare;

import java.util.List;
import java.util.Objects;
import tern.checker.engine.NodeSystem;
import tern.engine.system.Guard;
import tern.engine.system.Mistakes;
import tern.harness.Assumes;
import tern.harness.Fairness;

/// Reads the fairness that a protocol assumes.
public final class DeclaredFairness {
  /// The fairness of actors that declare none.
  public static final Fairness<?> OF_ACTORS =
      Fairness.weak().each("actor, action and message", event -> event);

  private DeclaredFairness() {}

  /// Returns the fairness that a protocol declares through [Assumes], or else the default.
  public static List<Fairness<?>> of(NodeSystem<?, ?, ?, ?> protocol) {
    List<Fairness<?>> declared =
        protocol instanceof Assumes<?> it ? it.fairness() : List.of(Fairness.byDefault());
    if (declared == null || declared.stream().anyMatch(Objects::isNull)) {
      throw Mistakes.withoutRemedy(Guard.name(protocol) + " returns null from fairness()");
    }
    return declared;
  }
}
