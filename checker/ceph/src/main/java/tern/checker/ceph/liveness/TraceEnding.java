package tern.checker.ceph.liveness;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tern.checker.binding.report.TraceConclusion;
import tern.checker.ceph.describe.KernelMachine;
import tern.checker.ceph.explain.TraceConclusions;
import tern.checker.engine.Path;
import tern.checker.engine.liveness.QuiescenceResult;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.tla.trace.ValuePath;

/// Explains the end of a behaviour. If its last steps repeat forever, the explanation names the
/// violated liveness properties, or says why none is violated. `tern liveness` and `tern explain`
/// share this class, so they describe a trace in the same words.
public final class TraceEnding {
  private final Model model;
  private final Set<FairSource> without;
  private final TraceConclusions.Repairs repairs;
  private final EndingWords words;

  /// Creates an explainer for the behaviours of `model`.
  ///
  /// @param without the kinds of step for which weak fairness is not assumed
  public TraceEnding(Model model, Set<FairSource> without, TraceConclusions.Repairs repairs) {
    this.model = model;
    this.without = Set.copyOf(without);
    this.repairs = repairs;
    this.words = new EndingWords(model, this.without);
  }

  /// Returns the names of the liveness properties.
  public static Set<String> properties() {
    var names = new TreeSet<>(Set.of(QuiescenceResult.PROPERTY));
    Arrays.stream(LivenessProperties.Property.values()).map(Object::toString).forEach(names::add);
    return names;
  }

  /// Describes the end of a behaviour in one line. Use this when the behaviour's model is unknown,
  /// so that no property can be checked.
  public static String unknown(ValuePath behaviour) {
    return behaviour.repeated().isEmpty()
        ? "The trace ends here."
        : EndingWords.where(behaviour.moves().size(), behaviour.repeated().getAsInt())
            + " To see which properties the trace violates, add --model MODEL.";
  }

  /// Explains the end of a behaviour, which must have no stuttering steps.
  public TraceConclusion of(ValuePath behaviour) {
    var path = KernelMachine.path(behaviour);
    var wrong = wrong(behaviour, path);
    if (behaviour.repeated().isPresent()) {
      return repeated(wrong, path, behaviour.repeated().getAsInt());
    }
    return path.last().isAlive()
            && QuiescenceSearch.from(model, path.last()) == QuiescenceSearch.Found.NOTHING
        ? joined(wrong, words.stuck(path.last()))
        : wrong.bad() ? wrong : open(path);
  }

  /// Explains the end of a behaviour that is stuck: its last state can reach neither quiescence nor
  /// an assertion failure.
  TraceConclusion ofStuck(ValuePath behaviour) {
    var path = KernelMachine.path(behaviour);
    return joined(wrong(behaviour, path), words.stuck(path.last()));
  }

  /// Describes the safety violation in a behaviour's last step. If that step violates nothing,
  /// describes the behaviour's earliest safety violation instead.
  private TraceConclusion wrong(ValuePath behaviour, Path<Cluster, Event> path) {
    var last = TraceConclusions.of(model, behaviour, repairs, "");
    return last.bad() ? last : words.before(path).orElse(last);
  }

  private static TraceConclusion joined(TraceConclusion wrong, TraceConclusion more) {
    return wrong.bad() ? wrong.and(more) : more;
  }

  private TraceConclusion repeated(TraceConclusion wrong, Path<Cluster, Event> path, int steps) {
    var repetition = TraceCycle.of(model, path, steps);
    var endless = repetition.endless();
    var denied = repetition.denied(without);
    var where = EndingWords.where(path.length(), steps);
    if (!path.last().isAlive()) {
      return wrong.with(
          endless.isEmpty()
              ? List.of()
              : List.of(
                  "Because no step follows the abort, " + EndingWords.neverEnd(endless) + "."));
    }
    if (!endless.isEmpty() && denied.isEmpty()) {
      return joined(wrong, words.violated(endless, path, steps));
    }
    var harmless =
        endless.isEmpty()
            ? new TraceConclusion(
                false, where + " That violates no liveness property: " + EndingWords.ALL_END)
            : new TraceConclusion(
                false,
                where
                    + " That violates no liveness property, because the trace is not weakly fair.",
                words.unfair(endless, denied),
                List.of());
    return wrong.bad() ? wrong.with(noted(harmless)) : harmless;
  }

  private static List<String> noted(TraceConclusion ending) {
    var notes = new ArrayList<>(List.of(ending.headline()));
    notes.addAll(ending.lines());
    return notes;
  }

  /// Explains the end of a trace that just stops: it has no safety violation, and is not marked as
  /// looping or stuttering forever.
  private TraceConclusion open(Path<Cluster, Event> path) {
    int earlier = earlier(path);
    for (int steps : earlier < 0 ? new int[] {0} : new int[] {path.length() - earlier, 0}) {
      var repetition = TraceCycle.of(model, path, steps);
      var endless = repetition.endless();
      if (!endless.isEmpty() && repetition.denied(without).isEmpty()) {
        return new TraceConclusion(
            true,
            "The trace ends here. %s, %s: that violates %s."
                .formatted(
                    steps == 0
                        ? "No fair action is enabled, and if no other step is taken"
                        : "The last state equals the state %s, and if the steps since then repeat forever"
                            .formatted(EndingWords.after(earlier)),
                    EndingWords.neverEnd(endless),
                    EndingWords.properties(endless)),
            words.meaning(endless, path, steps),
            List.of());
      }
    }
    var goingOn = LivenessProperties.tasks(model, path.last());
    var again = earlier < 0 ? "" : ", in the same state as " + EndingWords.after(earlier);
    return goingOn.isEmpty()
        ? new TraceConclusion(false, "The trace ends here" + again + "; no property is violated.")
        : new TraceConclusion(
            false,
            "The trace ends here%s; no property is violated so far.".formatted(again),
            List.of(words.goingOn(goingOn, TraceCycle.of(model, path, 0).denied(Set.of()))),
            List.of());
  }

  /// Finds the most recent earlier occurrence of the path's last state, and returns the number of
  /// steps that lead to that occurrence. Returns -1 if the last state occurs only once.
  private static int earlier(Path<Cluster, Event> path) {
    for (int steps = path.length() - 1; steps >= 0; steps--) {
      if (path.state(steps).equals(path.last())) {
        return steps;
      }
    }
    return -1;
  }

  /// Returns the names of the fairness conditions in the TLA+ module `Liveness`. Omits the
  /// conditions for the kinds of step in `without`.
  static List<String> conditions(Set<FairSource> without) {
    return Arrays.stream(FairSource.values())
        .filter(kind -> !without.contains(kind))
        .map(FairSource::condition)
        .collect(Collectors.toList());
  }
}
