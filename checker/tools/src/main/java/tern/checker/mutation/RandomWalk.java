package tern.checker.mutation;

import java.util.Random;
import org.jspecify.annotations.Nullable;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Draws the next step of a random walk.
final class RandomWalk {
  private RandomWalk() {}

  /// A step of the protocol or, now and then, one of the environment; null if there is none.
  ///
  /// @param environmentPercent how often of a hundred times
  static Cluster.@Nullable Step step(
      Random random, int environmentPercent, Model model, Cluster cluster) {
    var steps = cluster.steps(model);
    var parts = steps.partition(step -> cluster.isOwed(step.event()));
    boolean isEnvironment = !parts._2.isEmpty() && random.nextInt(100) < environmentPercent;
    var from = parts._1.isEmpty() || isEnvironment ? parts._2 : parts._1;
    return from.isEmpty() ? null : from.get(random.nextInt(from.size()));
  }
}
