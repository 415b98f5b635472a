package tern.checker.conform;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.conform.Witnesses.Visit;
import tern.checker.engine.Bounded;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.engine.declare.PropertyLists;
import tern.engine.report.FailureReport;
import tern.engine.shrink.SchedulePrefix;
import tern.engine.store.HeapMonitor;
import tern.engine.system.CurrentViolations;
import tern.engine.system.Subject;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.engine.usercode.ThrowSite;
import tern.engine.verdict.Judgement;
import tern.engine.verdict.Skips;
import tern.engine.verdict.VacuousPasses;
import tern.harness.Fuzz;
import tern.harness.Property;
import tern.harness.Verdict;
import tern.tla.load.LeftOutParts;
import tern.tla.referee.SampledAnswers;

/// One run of a [Refines]. It leads a [PathExplainer] along the fuzzer's walks, or along all paths.
final class RefinementRun<S, E> {
  private final SpecComparison<S, E> comparison;
  private final KeptTlc tlc;
  private final int maxSteps;
  private final Skips skips;
  private final Fuzz<S, E> fuzzer;
  private final PathExplainer explainer;

  /// Whether the fuzzer's first step chooses one of several initial states.
  private final boolean choosesStart;

  /// A state of the protocol that a search has yet to expand.
  private record Open(Object snapshot, SchedulePrefix steps, @Nullable Visit visit) {}

  RefinementRun(
      SpecComparison<S, E> comparison, KeptTlc tlc, SampledAnswers answers, int maxSteps) {
    this.comparison = comparison;
    this.tlc = tlc;
    this.maxSteps = maxSteps;
    this.skips = comparison.skips.knowing(List.copyOf(tlc.spec.service().listedActions()));
    skips.requireKnown(PropertyLists.names(comparison.properties));
    this.fuzzer = Fuzz.of(comparison.protocol).skipping(this.skips);
    var witnesses = new Witnesses<>(comparison, new CachedSpec(tlc.spec, answers), maxSteps);
    var spare = fuzzer.subject();
    this.choosesStart = spare.state().isEmpty();
    this.explainer = new PathExplainer(witnesses, spare);
  }

  Refines.Result fuzz(long events, long seed) {
    Map<SchedulePrefix, Visit> visits = new WeakHashMap<>();
    var walks =
        fuzzer
            .observedBy((steps, subject) -> {
              var before = steps.length == 0 ? null : visits.get(steps.before);
              if (before != null || steps.length == (choosesStart ? 1 : 0)) {
                explainer.explain(before, steps, subject).ifPresent(it -> visits.put(steps, it));
              }
            })
            .reporting(_ -> explainer.failure().isEmpty())
            .until(_ -> explainer.failure().isPresent())
            .untilFirst()
            .events(events)
            .seed(seed)
            .run();
    requireExplained("Again: .fuzz(%s, %sL)".formatted(events, seed));
    if (walks.verdict() == Verdict.VIOLATED) {
      var _ = walks.requireHolds();
    }
    var warnings = new ArrayList<>(walks.judgement().warnings());
    unusedActions("fuzz longer, or add it to the class").ifPresent(warnings::add);
    return pass("%s random", warnings, walks.notes());
  }

  /// Explains each step from each pair of a state and its witness.
  Refines.Result exhaust() {
    var subject = fuzzer.subject();
    var heap = new HeapMonitor(Runtime.getRuntime().maxMemory());
    var goals = new HashSet<String>();
    var seen = new HashSet<List<Object>>();
    var queue = new ArrayDeque<Open>();
    BiConsumer<@Nullable Visit, SchedulePrefix> arrive =
        (before, steps) -> {
          var visit = explainer.explain(before, steps, subject);
          requireExplained(/* origin= */ "");
          goals.addAll(subject.violated());
          requireOwnProperties(subject, steps);
          var snapshot = requireNonNull(subject.save());
          visit
              .filter(it -> seen.add(List.of(snapshot, requireNonNull(it.explanation).state)))
              .ifPresent(it -> queue.add(new Open(snapshot, steps, it)));
        };
    subject.reset();
    if (choosesStart) {
      queue.add(new Open(requireNonNull(subject.save()), SchedulePrefix.START, /* visit= */ null));
    } else {
      arrive.accept(null, SchedulePrefix.START);
    }
    for (var from = queue.poll(); from != null; from = queue.poll()) {
      for (int step = 0; subject.restore(from.snapshot) && step < subject.steps(); step++) {
        var steps = new SchedulePrefix(from.steps, subject.choice(step).name());
        subject.take(step);
        arrive.accept(from.visit, steps);
      }
      if (heap.isTooSmallFor(0)) {
        throw new IllegalStateException(
            Text.format(
                "the heap is full after %,d states: bound every counter and list, or call fuzz",
                seen.size()));
      }
    }
    subject.requireUnchanged();
    return pass("all %s", doubtsOfSearch(goals), boundNote());
  }

  private void requireOwnProperties(Subject subject, SchedulePrefix steps) {
    var violated =
        subject.violated().stream().filter(it -> !it.endsWith(CurrentViolations.GOAL)).findFirst();
    if (violated.isPresent()) {
      var part = fuzzer.follow(steps.schedule()).asPartOfFailure(ThrowSite.without(violated.get()));
      throw FailureReport.of(List.of(part), /* summary= */ "");
    }
  }

  /// Returns the doubts about a complete search, which has met these violations and goals.
  private List<Warning> doubtsOfSearch(Set<String> met) {
    var doubts = new ArrayList<>(VacuousPasses.ofNetwork(comparison.protocol));
    if (!explainer.hiddenAtReplacement.isEmpty()) {
      doubts.add(
          Warning.unfinished(
              "each step that was tried has an explanation, but some only after another choice of earlier hidden values, so other paths may have none; map %s, or call fuzz"
                  .formatted(String.join(", ", explainer.hiddenAtReplacement))));
    }
    for (var it : comparison.properties) {
      if (it.kind() == Property.Kind.SOMETIMES
          && !skips.covers(it.name())
          && !met.contains(it.name() + CurrentViolations.GOAL)) {
        doubts.add(Warning.doubtAbout(List.of(it.name()), "no state satisfies " + it.name()));
      }
    }
    unusedActions("add it to the class").ifPresent(doubts::add);
    return doubts;
  }

  private List<String> boundNote() {
    return Bounded.of(comparison.protocol).isEmpty()
        ? List.of()
        : List.of("The class's steps beyond its own bound were not checked.");
  }

  private Optional<Warning> unusedActions(String remedy) {
    var unused = explainer.tally.unusedActions().stream().filter(it -> !skips.covers(it)).toList();
    var text =
        "the checked steps never needed %s, so any code for that is untested; %s"
            .formatted(
                String.join(", ", unused),
                unused.size() == 1 ? remedy : remedy.replace(" it ", " them "));
    return unused.isEmpty() ? Optional.empty() : Optional.of(Warning.doubtAbout(unused, text));
  }

  private void requireExplained(String origin) {
    var failure = explainer.failure();
    if (failure.isPresent()) {
      var _ = judged(tlc.spec.remarks().warnings()); // such a doubt may be its cause
      var replay = fuzzer.follow(failure.get().steps());
      var states = replay.states().iterator();
      var initial = states.next();
      var steps = replay.events().stream().map(it -> new Step<>(it, states.next())).toList();
      throw new RefinementReport<>(
              comparison, tlc.spec, maxSteps, new Path<>(initial, steps), origin)
          .of(failure.get());
    }
  }

  /// Returns the texts of some warnings, or throws for a doubt that is not skipped.
  private List<String> judged(List<Warning> warnings) {
    var judgement = new Judgement(/* isViolated= */ false, warnings, skips);
    if (!judgement.passes()) {
      throw judgement.failure(/* summary= */ "");
    }
    return Warning.texts(judgement.warnings());
  }

  /// Prints and returns the result, unless a doubt prevents the pass.
  ///
  /// @param scope the format for the number of steps
  /// @param sentences the notes on the protocol's side
  private Refines.Result pass(String scope, List<Warning> warnings, List<String> sentences) {
    var all = new ArrayList<>(tlc.spec.remarks().warnings());
    all.addAll(new LeftOutParts(tlc.spec).safetyDoubts());
    all.addAll(warnings);
    var notes = new ArrayList<>(comparison.notes);
    notes.addAll(judged(all));
    var result = explainer.tally.result(skips, notes);
    var count = scope.formatted(Text.format("%,d", result.steps()));
    System.err.println(
        Plain.of(
            "%s explains %s steps of %s. That shows safety only, and not that the class makes progress."
                .formatted(comparison.module.getFileName(), count, comparison.protocolName())));
    Stream.of(result.toString().lines(), sentences.stream(), skips.line().stream())
        .flatMap(it -> it)
        .forEach(it -> tlc.printOnce(Plain.of(it)));
    return result;
  }
}
