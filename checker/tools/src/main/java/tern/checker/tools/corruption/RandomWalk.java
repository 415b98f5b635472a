package tern.checker.tools.corruption;

import java.util.Random;
import org.jspecify.annotations.Nullable;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Chooses the steps of a random walk through a model.
final class RandomWalk {
  private RandomWalk() {}

  /// Returns a random enabled step, or null if no step is enabled.
  ///
  /// @param environmentPercent the probability, in percent, of choosing an environment step, such
  ///   as a failure, when a protocol step is also enabled
  static Cluster.@Nullable Step step(
      Random random, int environmentPercent, Model model, Cluster cluster) {
    var steps = cluster.steps(model);
    var parts = steps.partition(step -> cluster.isOwed(step.event()));
    boolean isEnvironment = !parts._2.isEmpty() && random.nextInt(100) < environmentPercent;
    var from = parts._1.isEmpty() || isEnvironment ? parts._2 : parts._1;
    return from.isEmpty() ? null : from.get(random.nextInt(from.size()));
  }
}
