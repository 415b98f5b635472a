package tern.ceph.verify.liveness;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tern.binding.report.TraceConclusion;
import tern.ceph.explain.TraceConclusions;
import tern.ceph.trace.describe.KernelMachine;
import tern.checker.engine.Path;
import tern.engine.liveness.QuiescenceResult;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Property;
import tern.tla.trace.ValuePath;

/// Explains the end of a behaviour. If its last steps repeat forever, the explanation names the
/// violated liveness properties, or says why none is violated. `tern liveness` and `tern explain`
/// share this class, so they describe a trace in the same words.
public final class TraceEnding {
  /// The number of repeating steps of a behaviour that stays in its last state forever.
  private static final int STAYS_IN_LAST_STATE = 0;

  private final Model model;
  private final List<Property> own;
  private final Set<FairSource> without;
  private final TraceConclusions.Repairs repairs;
  private final EndingWords words;

  /// Creates an explainer for the behaviours of `model`.
  ///
  /// @param without the kinds of step for which weak fairness is not assumed
  public TraceEnding(Model model, Set<FairSource> without, TraceConclusions.Repairs repairs) {
    this(model, /* own= */ List.of(), without, repairs);
  }

  /// Creates an explainer that also tests a user's `own` invariants.
  public TraceEnding(
      Model model, List<Property> own, Set<FairSource> without, TraceConclusions.Repairs repairs) {
    this.model = model;
    this.own = own;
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
    if (behaviour.repeated().isPresent()) {
      return ofLoop(behaviour);
    }
    var path = KernelMachine.path(behaviour);
    var safety = safetyViolation(behaviour, path);
    if (path.last().isAlive()
        && QuiescenceSearch.from(model, path.last()) == QuiescenceSearch.Found.NOTHING) {
      return joined(safety, words.stuck(path.last()));
    }
    return safety.bad() ? safety : ofFinite(path);
  }

  /// Like [#of], for a behaviour whose last steps repeat forever. It needs no search.
  public TraceConclusion ofLoop(ValuePath behaviour) {
    var path = KernelMachine.path(behaviour);
    return ofInfinite(safetyViolation(behaviour, path), path, behaviour.repeated().orElseThrow());
  }

  /// Explains the end of a behaviour that is stuck: its last state can reach neither quiescence nor
  /// an assertion failure.
  TraceConclusion ofStuck(ValuePath behaviour) {
    var path = KernelMachine.path(behaviour);
    return joined(safetyViolation(behaviour, path), words.stuck(path.last()));
  }

  /// Describes the safety violation in a behaviour's last step. If that step violates nothing,
  /// describes the behaviour's earliest safety violation instead.
  private TraceConclusion safetyViolation(ValuePath behaviour, Path<Cluster, Event> path) {
    var last = TraceConclusions.of(model, own, behaviour, repairs, /* otherwise= */ "");
    return last.bad() ? last : words.earlierViolation(path, own).orElse(last);
  }

  private static TraceConclusion joined(TraceConclusion safety, TraceConclusion more) {
    return safety.bad() ? safety.and(more) : more;
  }

  private TraceConclusion ofInfinite(TraceConclusion safety, Path<Cluster, Event> path, int steps) {
    var cycle = TraceCycle.of(model, path, steps);
    var endless = cycle.endless(); // the tasks that stay in progress
    var denied = cycle.denied(without); // the fair steps that stay enabled but are never taken
    var where = EndingWords.where(path.length(), steps);
    if (!path.last().isAlive()) {
      return safety.with(
          endless.isEmpty()
              ? List.of()
              : List.of(
                  "Because no step follows the abort, " + EndingWords.neverEnd(endless) + "."));
    }
    if (!endless.isEmpty() && denied.isEmpty()) {
      return joined(safety, words.violated(endless, path, steps));
    }
    var harmless =
        endless.isEmpty()
            ? new TraceConclusion(
                /* bad= */ false,
                where + " That violates no liveness property: " + EndingWords.ALL_END)
            : new TraceConclusion(
                /* bad= */ false,
                where
                    + " That violates no liveness property, because the trace is not weakly fair.",
                words.unfair(endless, denied),
                List.of());
    return safety.bad() ? safety.with(asNotes(harmless)) : harmless;
  }

  private static List<String> asNotes(TraceConclusion ending) {
    var notes = new ArrayList<>(List.of(ending.headline()));
    notes.addAll(ending.lines());
    return notes;
  }

  /// Explains the end of a trace that just stops: it has no safety violation, and is not marked as
  /// looping or stuttering forever.
  private TraceConclusion ofFinite(Path<Cluster, Event> path) {
    var earlier = earlierOccurrence(path);
    Optional<TraceConclusion> violation = Optional.empty();
    if (earlier.isPresent()) {
      var premise =
          "The last state equals the state %s, and if the steps since then repeat forever"
              .formatted(EndingWords.after(earlier.getAsInt()));
      violation = violationIfRepeated(path, path.length() - earlier.getAsInt(), premise);
    }
    return violation
        .or(() ->
            violationIfRepeated(
                path,
                STAYS_IN_LAST_STATE,
                "No fair action is enabled, and if no other step is taken"))
        .orElseGet(() -> withoutViolation(path, earlier));
  }

  /// Returns the liveness violation that results if the last `steps` steps of a path repeat
  /// forever. With no steps, the behaviour stays in its last state.
  ///
  /// @param premise the beginning of a sentence that states this assumption
  private Optional<TraceConclusion> violationIfRepeated(
      Path<Cluster, Event> path, int steps, String premise) {
    var cycle = TraceCycle.of(model, path, steps);
    var endless = cycle.endless();
    if (endless.isEmpty() || !cycle.denied(without).isEmpty()) {
      return Optional.empty();
    }
    var headline =
        "The trace ends here. %s, %s: that violates %s."
            .formatted(premise, EndingWords.neverEnd(endless), EndingWords.properties(endless));
    return Optional.of(
        new TraceConclusion(
            /* bad= */ true, headline, words.meaning(endless, path, steps), List.of()));
  }

  private TraceConclusion withoutViolation(Path<Cluster, Event> path, OptionalInt earlier) {
    var inProgress = LivenessProperties.tasks(model, path.last());
    var again =
        earlier.isEmpty() ? "" : ", in the same state as " + EndingWords.after(earlier.getAsInt());
    if (inProgress.isEmpty()) {
      return new TraceConclusion(
          /* bad= */ false, "The trace ends here" + again + "; no property is violated.");
    }
    var fairSteps = TraceCycle.of(model, path, STAYS_IN_LAST_STATE).denied(Set.of());
    return new TraceConclusion(
        /* bad= */ false,
        "The trace ends here%s; no property is violated so far.".formatted(again),
        List.of(words.inProgress(inProgress, fairSteps)),
        List.of());
  }

  /// Finds the most recent earlier occurrence of the path's last state, and returns the number of
  /// steps that lead to that occurrence. Returns empty if the last state occurs only once.
  private static OptionalInt earlierOccurrence(Path<Cluster, Event> path) {
    for (int steps = path.length() - 1; steps >= 0; steps--) {
      if (path.state(steps).equals(path.last())) {
        return OptionalInt.of(steps);
      }
    }
    return OptionalInt.empty();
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
