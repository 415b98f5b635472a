package tern.checker.search;

import java.util.List;
import java.util.Optional;
import tern.checker.engine.ExploreProgress;
import tern.kernel.cluster.Model;
import tern.tla.trace.Behaviour;
import tern.words.situation.Situation;
import tern.words.story.KernelMachine;

/// Looks for a way to a situation.
public final class Finder {

  /// What came of it.
  ///
  /// @param way the way, if there is one
  /// @param states how many states were looked at
  /// @param notes what else there is to say
  public record Result(Optional<Behaviour> way, long states, List<String> notes) {
    public Result {
      notes = List.copyOf(notes);
    }
  }

  private Finder() {}

  /// A shortest way.
  public static Result find(
      Model model, Situation situation, int threads, ExploreProgress progress) {
    Search search = Search.find(model, situation.in(model), threads, progress);
    return new Result(
        search.way().map(new KernelMachine(model)::behaviour), search.states(), List.of());
  }

  /// A way with the fewest faults, and of these a shortest.
  public static Result fewestFaults(
      Model model, Situation situation, int threads, ExploreProgress progress) {
    Faults faults = Faults.fewest(model, situation.in(model), threads, progress);
    return new Result(
        faults.way().map(new KernelMachine(model)::behaviour),
        faults.states(),
        List.of(faults.sentence(model.bounds())));
  }
}
