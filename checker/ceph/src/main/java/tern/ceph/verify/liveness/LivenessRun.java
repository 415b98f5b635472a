package tern.ceph.verify.liveness;

import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import tern.binding.report.Deadline;
import tern.ceph.model.claims.Established;
import tern.checker.explore.ClusterSystem;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.engine.liveness.Liveness;
import tern.engine.text.Text;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Explores a model and checks its liveness properties.
///
/// @param without the kinds of sources for which fairness is not assumed
/// @param deadline the time by which the check must finish
/// @param threads the number of threads for the exploration; the liveness check uses one
public record LivenessRun(
    Set<FairSource> without, Deadline deadline, int threads, Progress progress) {

  /// Displays the progress of the check.
  @FunctionalInterface
  public interface Progress {
    Progress NONE = _ -> {};

    void show(Supplier<String> line);
  }

  /// Checks a model and returns the report, or empty if time or memory ran out.
  ///
  /// @param name the model's name
  /// @param start the verdict to which the results are added
  public Optional<LivenessReport> of(String name, Model model, Established start) {
    long begin = System.nanoTime();
    var problem = LivenessProperties.demands(model, without);
    var graph = explore(model).orElse(null);
    if (graph == null) {
      return Optional.empty();
    }
    var begun = graph.verdicts().stream().filter(it -> it.holds()).map(it -> it.name()).toList();
    return Liveness.check(graph, problem, done -> continueAfter(done, graph.size()))
        .map(liveness ->
            new LivenessReport(
                name,
                LivenessReport.establish(liveness, begun, start),
                without,
                liveness,
                (System.nanoTime() - begin) / 1e9,
                new LivenessStory(model, without)));
  }

  /// Shows the progress of the check, and returns whether there is time left.
  private boolean continueAfter(int done, int all) {
    progress.show(() -> Text.format("checking %,d of %,d states", done, all));
    return !deadline.isOver();
  }

  private Optional<StateGraph<Cluster, Event>> explore(Model model) {
    var limits = new Limits(Limits.NONE.states(), deadline.left());
    var graph =
        new Explorer(threads)
            .explore(
                new ClusterSystem(model),
                LivenessProperties.beginnings(),
                limits,
                (states, waiting, _, _) ->
                    progress.show(() -> Text.format("%,d states, %,d queued", states, waiting)));
    return graph.complete() ? Optional.of(graph) : Optional.empty();
  }
}
