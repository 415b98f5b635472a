package tern.page;

import static java.util.stream.Collectors.joining;

import io.vavr.collection.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tern.binding.report.TraceConclusion;
import tern.ceph.codec.ConstantLines;
import tern.ceph.codec.ModelCodec;
import tern.ceph.explain.HeaderValidation;
import tern.ceph.explain.TraceConclusions;
import tern.ceph.fuzz.generated.ClusterSize;
import tern.ceph.play.PlayRules;
import tern.ceph.trace.correction.StoredTrace;
import tern.ceph.trace.describe.Actions;
import tern.ceph.trace.format.EnabledRepairs;
import tern.ceph.trace.format.TraceFile;
import tern.ceph.trace.format.TraceFormat;
import tern.ceph.verify.liveness.TraceEnding;
import tern.kernel.cluster.Model;
import tern.tla.trace.Fields;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.TraceReader;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.TraceSpec;

/// Converts the text of a trace into data for the page: a run of the kernel if the trace's model is
/// known, or else a plain list of steps.
final class TraceOpener {
  private static final int MAX_STEPS = TraceFormat.MAX_PAGE_STEPS;
  private static final String REPAIRS = "Repairs";

  /// The constants of each registered model, by its name.
  private final Map<String, String> models = new LinkedHashMap<>();

  /// The result of replaying a trace on one candidate model.
  private record Attempt(String name, String config, Model model, TraceReplay.Outcome outcome) {

    /// Returns the step at which the replay fails; larger than any step if it succeeds.
    int failingStep() {
      return outcome instanceof TraceReplay.Divergence divergence
          ? divergence.step()
          : Integer.MAX_VALUE;
    }

    boolean isBetterThan(Attempt other) {
      return failingStep() > other.failingStep()
          || (failingStep() == other.failingStep() && fit() > other.fit());
    }

    /// Returns the rating of [StoredTrace#fit].
    int fit() {
      return StoredTrace.fit(outcome);
    }
  }

  /// Adds a model to those on which traces are replayed.
  void register(String name, String config) {
    models.put(name, config);
  }

  /// Parses a trace and returns the data that the page shows for it.
  ///
  /// @param config the constants of the trace's model, or an empty string to look among the
  ///   registered models
  JsonObject open(String file, String text, String config) {
    var parsed = TraceReader.parse(file, text, new TraceSpec(Map.of(), _ -> true));
    if (ClusterSize.named(String.valueOf(parsed.head().model())).isPresent()) {
      throw new TraceFormatException(
          file + " is a trace of a generated cluster; check it with tern validate");
    }
    // A trace with states lists the initial state as a step.
    int steps = parsed.steps().size() - (parsed.hasStates() ? 1 : 0);
    if (steps > MAX_STEPS) {
      throw new TraceFormatException(
          file + " has more than " + MAX_STEPS + " steps: shorten it with tern explain --reduce");
    }
    if (!isOfKernel(parsed)) {
      return PlainTrace.ofAnyProtocol(parsed, unchecked(parsed)).toJson();
    }
    var trace = TraceFile.parse(file, text);
    var best =
        config.isEmpty()
            ? bestAttempt(trace)
            : attempt(trace, String.valueOf(trace.head().model()), config, /* repairs= */ "");
    if (best == null && !trace.hasStates()) {
      throw new TraceFormatException(
          trace.place()
              + ": this page does not include the trace's model: create a page for it with tern explain --format html");
    }
    var problem =
        best != null && best.outcome() instanceof TraceReplay.Divergence divergence
            ? TraceConclusion.of(trace, divergence)
            : null;
    return best == null || (best.fit() == StoredTrace.NO_FIT && trace.hasStates())
        ? PlainTrace.ofKernel(trace, problem == null ? null : problem.headline()).toJson()
        : runJson(best, problem != null ? problem : conclusion(trace, best));
  }

  /// Returns any verdict that the trace of an unknown protocol states, and says how to check it.
  private static String unchecked(Trace trace) {
    var command =
        trace.head().model() == null ? "tern explain FILE --model MODEL" : "tern page FILE";
    return trace.head().reportedEnding().map(it -> it + ". ").orElse("")
        + "These are only the recorded steps; to check them and draw their nodes, give the file to "
        + command
        + ".";
  }

  /// Returns what the last state of a replayed trace does not show: the verdict on its loop, or
  /// that it lacks the violation that the file names.
  private static @Nullable TraceConclusion conclusion(Trace trace, Attempt attempt) {
    var behaviour = attempt.outcome().behaviour().withoutStuttering();
    var none = TraceConclusions.Repairs.NONE;
    if (behaviour.repeated().isPresent()) {
      return new TraceEnding(attempt.model(), Set.of(), none).ofLoop(behaviour);
    } else if (HeaderValidation.lacksViolation(trace, attempt.model(), behaviour)) {
      return new TraceConclusion(
          /* bad= */ true, HeaderValidation.missingViolation(trace, attempt.model(), behaviour));
    }
    return trace
        .head()
        .reportedEnding()
        .filter(_ -> !TraceConclusions.of(attempt.model(), behaviour, none, "").bad())
        .map(it ->
            new TraceConclusion(
                /* bad= */ true,
                it.replaceFirst("\\.?$", ".")
                    + " This page cannot confirm that, as the last state violates no invariant that it knows."))
        .orElse(null);
  }

  private static boolean isOfKernel(Trace trace) {
    var state = trace.steps().getFirst().state();
    return state != null
        ? Fields.names(state).containsAll(List.of("mds", "net"))
        : trace.steps().stream()
            .anyMatch(it -> it.call() != null && Actions.find(it.call().action()).isPresent());
  }

  /// Finds the registered model that fits a trace best, and returns the replay on that model. The
  /// best model is the first that replays the whole trace, or else the one that gets furthest.
  /// Returns null if no model fits. Several models are tried because a trace from TLC names neither
  /// its model nor its repairs.
  private @Nullable Attempt bestAttempt(Trace trace) {
    var head = trace.head();
    var reef = "reef".equals(head.protocol()) ? "\nReef=TRUE" : "";
    // A model's file may also set constants of its own module, which the kernel lacks.
    boolean isFile = head.model() != null && head.model().endsWith(".cfg");
    var overrides =
        head.set().entrySet().stream()
            .filter(it -> !isFile || ModelCodec.isConstant(it.getKey()))
            .map(it -> "\n" + it)
            .collect(joining("", reef, ""));
    var namedRepairs = "sound".equals(head.protocol()) ? "all" : String.join(" ", head.repairs());
    Attempt best = null;
    for (var model : models.entrySet()) {
      boolean mayFit =
          head.model() == null ? trace.hasStates() : head.model().equals(model.getKey());
      if (!mayFit) {
        continue;
      }
      var choices = head.model() == null ? List.of(namedRepairs, "all") : List.of(namedRepairs);
      for (var repairs : choices) {
        var attempt = attempt(trace, model.getKey(), model.getValue() + overrides, repairs);
        if (attempt.outcome() instanceof TraceReplay.Agreement) {
          return attempt;
        }
        if (attempt.failingStep() == 0) {
          break; // the initial state differs, which no repair changes
        }
        best = best == null || attempt.isBetterThan(best) ? attempt : best;
      }
    }
    return best != null && namedRepairs.equals("all") ? retryWithEarlierRepairs(trace, best) : best;
  }

  /// Retries a failed replay with all repairs of each earlier release.
  private static Attempt retryWithEarlierRepairs(Trace trace, Attempt failed) {
    var former =
        Iterator.ofAll(EnabledRepairs.formerlySound())
            .map(it -> attempt(trace, failed.name(), failed.config(), String.join(" ", it)));
    return StoredTrace.bestFitting(failed, former, Attempt::fit);
  }

  private static Attempt attempt(Trace trace, String name, String config, String repairs) {
    var model = PlayRules.of(config, repairs, /* rules= */ "").model();
    var stored = new StoredTrace(trace, model);
    var outcome = stored.replay();
    if (outcome instanceof TraceReplay.Agreement(var behaviour)
        && HeaderValidation.lacksViolation(trace, model, behaviour)) {
      outcome = stored.withoutViolation(behaviour).orElse(outcome);
    }
    return new Attempt(name, config, model, outcome);
  }

  private JsonObject runJson(Attempt attempt, @Nullable TraceConclusion problem) {
    var constants = ConstantLines.read(attempt.config());
    constants.remove(REPAIRS);
    var behaviour = attempt.outcome().behaviour().withoutStuttering();
    return new JsonObject()
        .with("model", attempt.name())
        .with(
            "set",
            ConstantLines.write(
                constants, ConstantLines.read(models.getOrDefault(attempt.name(), ""))))
        .with("repairs", repairs(attempt.model()))
        .with("steps", behaviour.moves().stream().map(move -> String.valueOf(move.call())).toList())
        .with("loop", behaviour.repeated().orElse(PlainTrace.NO_LOOP))
        .with("headline", problem == null ? null : problem.headline())
        .with(
            "unchecked",
            problem == null
                ? List.of()
                : attempt.outcome() instanceof TraceReplay.Agreement
                    ? problem.lines()
                    : problem.uncheckedSteps());
  }

  /// Returns the model's enabled repairs in the page's notation. For example, `sound-X` (every
  /// repair except X) becomes `all -X`, and `seed+X` (only the repair X) becomes `X`.
  private static String repairs(Model model) {
    return EnabledRepairs.of(model.repairs())
        .word()
        .replace("sound", "all")
        .replace("seed", "")
        .replace("-", " -")
        .replace('+', ' ')
        .strip();
  }
}
