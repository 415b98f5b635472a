package tern.harness;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Channels;
import tern.checker.engine.CurrentViolations;
import tern.checker.engine.MachineWalker;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.checker.engine.Question;
import tern.checker.engine.StateMachines;
import tern.checker.engine.Step;
import tern.checker.engine.Subject;
import tern.checker.engine.Walker;
import tern.checker.engine.fuzz.RawViolation;
import tern.checker.engine.fuzz.Shrinker;
import tern.checker.engine.guard.ThrowSite;
import tern.checker.engine.guard.Watchdog;
import tern.harness.page.PageTrace;

/// Turns step names into [Schedule]s by replaying them, and notices if a replay does not repeat
/// what was seen before. Not thread-safe.
final class Replayer<S, E> {
  /// The number of replays in which a violation must recur to count as deterministic.
  private static final int REPEATS = 10;

  final Subject subject;

  /// Replays steps on `subject`, and leaves its walk open.
  private final Function<List<String>, Run<S, E>> runner;

  /// The result of a replay.
  ///
  /// @param length the number of steps up to the violations, apart from the choice of an initial
  ///   state
  /// @param save saves the trace with a conclusion, and returns the command that opens it
  record Run<S, E>(
      int length,
      List<E> events,
      List<S> states,
      Supplier<String> diagram,
      Function<List<String>, String> save) {
    Run {
      events = List.copyOf(events);
      states = List.copyOf(states);
    }
  }

  Replayer(Subject subject, Function<List<String>, Run<S, E>> runner) {
    this.subject = subject;
    this.runner = runner;
  }

  static <S extends Simulation> Replayer<S, String> of(
      Supplier<S> start, List<Property<S>> invariants, SimulationDoubts doubts) {
    var simulated = new SimulationSubject<>(start, invariants, doubts);
    return new Replayer<>(simulated, simulated::run);
  }

  /// Returns a replayer that checks `invariants`, and saves traces with the truth of `shown`.
  static <S, N, M, E> Replayer<S, E> of(
      NodeSystem<S, N, M, E> system, List<Property<S>> invariants, List<Property<S>> shown) {
    var questions = invariants.stream().map(Check::<S, N>question).toList();
    var texts = new StableText<>(system);
    if (StateMachines.applyTo(system, questions)
        && questions.stream().allMatch(Question::isOfStates)) {
      var walker = MachineWalker.of(system, questions, StableText.outline(), texts);
      return of(system, shown, walker, walker::path);
    }
    var walker = Walker.sorting(system, questions, StableText.outline(), texts);
    return of(system, shown, walker, walker::path);
  }

  private static <S, E> Replayer<S, E> of(
      NodeSystem<S, ?, ?, E> system,
      List<Property<S>> shown,
      Subject walker,
      Function<List<String>, Path<S, E>> pathOf) {
    int choices = Channels.starts(system).size() > 1 ? 1 : 0;
    return new Replayer<>(
        walker,
        steps -> {
          var path = pathOf.apply(steps);
          var states =
              Stream.concat(Stream.of(path.initial()), path.steps().stream().map(Step::next));
          var violated = String.join("\n", walker.violated());
          return new Run<>(
              Math.max(0, steps.size() - choices),
              path.steps().stream().map(Step::event).toList(),
              states.toList(),
              () ->
                  Walk.along(system, path)
                      .upToException(violated)
                      .diagram(new TraceEnd.Finite(), Paper.PLAIN),
              conclusion -> PageTrace.save(system, shown, path, new TraceEnd.Finite(), conclusion));
        });
  }

  /// Like [#replay], but if the last state has no violation, reports those of the first that has.
  Schedule<S, E> check(List<String> steps) {
    var whole = replay(steps);
    if (!whole.holds() || steps.isEmpty()) {
      return whole;
    }
    int taken = 0;
    try {
      for (subject.reset(); taken < steps.size() && subject.violated().isEmpty(); taken++) {
        subject.take(subject.require(steps, taken));
      }
    } finally {
      subject.end();
    }
    return taken == steps.size() ? whole : whole.withViolationsOf(replay(steps.subList(0, taken)));
  }

  /// Replays steps, and reports the violations of the last state.
  ///
  /// @throws IllegalArgumentException if a step is not enabled
  Schedule<S, E> replay(List<String> steps) {
    return replay(steps, List.of());
  }

  private Schedule<S, E> replay(List<String> steps, List<RawViolation> seen) {
    Run<S, E> run;
    try {
      run = runner.apply(steps);
    } finally {
      subject.end();
    }
    var lines = new StringBuilder();
    for (var name : subject.violated()) {
      var e = subject.exception(name);
      if (e != null) {
        // Compiled code may throw without message and stack trace, which the first exception had.
        var first = seen.stream().filter(it -> it.name().equals(name)).map(RawViolation::exception);
        lines.append(line(e.getStackTrace().length > 0 ? e : first.findFirst().orElse(e)));
      }
    }
    return new Schedule<>(steps, run, subject.violated(), lines.toString());
  }

  /// Formats an exception with the stack frames that it comes from. Empty for null.
  private static String line(@Nullable Throwable e) {
    if (e == null) {
      return "";
    }
    var frames = ThrowSite.frames(e).stream().map(it -> " at " + it).collect(joining(","));
    return e.toString().replace("\r\n", "\n") + frames + "\n";
  }

  /// Returns the schedule of steps that have been seen to end in the given violations. If replays
  /// do not confirm that, the schedule has the violations as they were seen, and says so.
  Schedule<S, E> confirm(List<String> steps, List<RawViolation> seen) {
    var names = seen.stream().map(RawViolation::name).toList();
    boolean repeats = true;
    for (int i = 0; i < (seen.isEmpty() ? 0 : REPEATS) && repeats && !Watchdog.isOverdue(); i++) {
      repeats = takes(steps) && subject.violated().containsAll(names);
    }
    Watchdog.at(null); // the last replay reports no progress
    try {
      if (repeats) {
        var schedule = replay(steps, seen);
        if (schedule.violations.containsAll(names)) {
          return schedule;
        }
      }
    } catch (IllegalArgumentException e) {
      CurrentViolations.requireViolation(e); // otherwise a step was not enabled this time
    }
    var verb = seen.isEmpty() ? "apply" : "fail";
    return asSeen(
        steps, seen, "The same steps did not %s again: %s".formatted(verb, notDeterministic()));
  }

  /// Returns a schedule with the violations that were seen, without running the protocol.
  ///
  /// @param why a sentence that says why the schedule has no states
  static <S, E> Schedule<S, E> asSeen(List<String> steps, List<RawViolation> seen, String why) {
    return new Schedule<>(
        steps,
        new Run<>(steps.size(), List.of(), List.of(), () -> Schedule.numbered(steps), unused -> ""),
        seen.stream().map(RawViolation::name).toList(),
        seen.stream().map(it -> line(it.exception())).collect(joining()) + why + "\n");
  }

  /// Takes steps as one whole walk, and returns whether all were enabled.
  private boolean takes(List<String> steps) {
    var taken = Shrinker.follow(subject, steps, () -> false);
    subject.end();
    return taken.size() == steps.size();
  }

  /// Replays steps twice, and returns a note if the replays differ in what the fuzzer can observe.
  Optional<String> difference(List<String> steps) {
    var one = observations(steps);
    var other = observations(steps);
    return IntStream.range(0, Math.min(one.size(), other.size()))
        .filter(i -> !one.get(i).equals(other.get(i)))
        .mapToObj(i ->
            "two replays of the same steps differed %s: %s"
                .formatted(i == 0 ? "at the start" : "after step " + i, notDeterministic()))
        .findFirst();
  }

  private List<Object> observations(List<String> steps) {
    var seen = new ArrayList<Object>();
    Watchdog.at(List.of());
    subject.reset();
    for (int i = 0; i <= steps.size() && !Watchdog.isOverdue(); i++) {
      Watchdog.at(steps.subList(0, Math.min(i + 1, steps.size())));
      var enabled = IntStream.range(0, subject.steps()).mapToObj(it -> subject.choice(it).name());
      seen.add(List.of(enabled.toList(), subject.outline(), subject.violated()));
      int step = i < steps.size() ? subject.find(steps.get(i)) : -1;
      if (step >= 0) {
        subject.take(step);
      }
    }
    subject.end();
    return seen;
  }

  private String notDeterministic() {
    return "the %s is not deterministic."
        .formatted(subject.save() == null ? "simulation" : "protocol");
  }

  /// Runs a walk that returns its steps, ends it, and returns its schedule.
  Schedule<S, E> observe(Supplier<List<String>> walk) {
    try {
      var steps = walk.get();
      subject.end();
      var seen =
          subject.violated().stream()
              .map(it -> new RawViolation(it, steps, 0, subject.exception(it)));
      return confirm(steps, seen.toList());
    } finally {
      subject.end();
    }
  }
}
