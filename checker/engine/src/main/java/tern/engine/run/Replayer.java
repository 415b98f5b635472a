package tern.engine.run;

import static java.util.stream.Collectors.joining;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.engine.actors.StableText;
import tern.engine.declare.PropertyLists;
import tern.engine.page.TraceFiles;
import tern.engine.report.Paper;
import tern.engine.report.TraceEnd;
import tern.engine.shrink.RawViolation;
import tern.engine.shrink.Shrinker;
import tern.engine.simulator.MutableSubject;
import tern.engine.system.Channels;
import tern.engine.system.CurrentViolations;
import tern.engine.system.Question;
import tern.engine.system.StateMachines;
import tern.engine.system.Subject;
import tern.engine.trace.ReplayedRun;
import tern.engine.usercode.ThrowSite;
import tern.engine.usercode.Watchdog;
import tern.engine.verdict.DeterminismCheck;
import tern.engine.walk.MachineWalker;
import tern.engine.walk.Walker;
import tern.harness.Property;
import tern.harness.Walk;

/// Turns step names into `Schedule`s by replaying them, and notices if a replay does not repeat
/// what was seen before. Not thread-safe.
final class Replayer<S, E> {
  /// The number of replays in which a violation must recur to count as deterministic.
  private static final int REPEATS = 10;

  /// Matches the beginning of the message of [Subject#require].
  private static final Pattern NOT_ENABLED = Pattern.compile("step \\d+: .* is not enabled; ");

  final Subject subject;

  /// The names of a protocol's properties, which tell them from its fatal failures; null for a
  /// simulation.
  private @Nullable Collection<String> properties;

  /// Replays steps on `subject`, and leaves its walk open.
  private final Function<List<String>, ReplayedRun<S, E>> runner;

  Replayer(Subject subject, Function<List<String>, ReplayedRun<S, E>> runner) {
    this.subject = subject;
    this.runner = runner;
  }

  /// Returns a replayer that checks the properties `checked`, and saves traces with the truth of
  /// `shown`.
  static <S, N, M, E> Replayer<S, E> ofProtocol(
      NodeSystem<S, N, M, E> system, List<Property<S>> checked, List<Property<S>> shown) {
    var questions = Questions.<S, N>of(checked);
    var liveness = Questions.watch(checked);
    var texts = new StableText<>(system);
    if (StateMachines.applyTo(system, questions)
        && questions.stream().allMatch(Question::isOfStates)) {
      var walker = MachineWalker.of(system, questions, liveness, StableText.outline(), texts);
      return ofWalker(system, shown, walker, walker::path);
    }
    var walker = Walker.sorting(system, questions, liveness, StableText.outline(), texts);
    return ofWalker(system, shown, walker, walker::path);
  }

  private static <S, E> Replayer<S, E> ofWalker(
      NodeSystem<S, ?, ?, E> system,
      List<Property<S>> shown,
      Subject walker,
      Function<List<String>, Path<S, E>> pathOf) {
    var liveness = PropertyLists.names(PropertyLists.liveness(shown));
    int startChoices = Channels.starts(system).size() > 1 ? 1 : 0; // a first step chooses the start
    var replayer =
        new Replayer<S, E>(
            walker,
            steps -> {
              var path = pathOf.apply(steps);
              var states =
                  Stream.concat(Stream.of(path.initial()), path.steps().stream().map(Step::next));
              var violated = String.join("\n", walker.violated());
              boolean staysForever = liveness.stream().anyMatch(walker.violated()::contains);
              var end = staysForever ? TraceEnd.forever(0) : new TraceEnd.Finite();
              return new ReplayedRun<>(
                  Math.max(0, steps.size() - startChoices),
                  path.steps().stream().map(Step::event).toList(),
                  states.toList(),
                  () -> Walk.along(system, path).upToException(violated).diagram(end, Paper.PLAIN),
                  conclusion -> TraceFiles.save(system, shown, path, end, conclusion));
            });
    replayer.properties = PropertyLists.names(shown);
    return replayer;
  }

  /// Like [#replay], but if the last state has no violation, reports those of the first that has.
  /// If the walk is abandoned, the result has no verdict.
  ReplayedSchedule<S, E> replayToFirstViolation(List<String> steps) {
    if (subject instanceof MutableSubject<?> mutable) {
      mutable.isReplay = true;
    }
    var whole = replayWritten(steps);
    if (subject.hasAbandonedWalk()) {
      return withoutVerdict(whole, whole.events().size());
    } else if (!whole.holds() || steps.isEmpty()) {
      return whole;
    }
    int taken = 0;
    try {
      subject.reset();
      while (taken < steps.size() && subject.violated().isEmpty()) {
        subject.take(subject.require(steps, taken));
        taken++;
        if (subject.hasAbandonedWalk()) {
          return withoutVerdict(whole, taken);
        }
      }
    } finally {
      subject.end();
    }
    return taken == steps.size() ? whole : whole.withViolationsOf(replay(steps.subList(0, taken)));
  }

  /// Like [#replay], for steps in a user's test, which may be older than the protocol.
  private ReplayedSchedule<S, E> replayWritten(List<String> steps) {
    try {
      return replay(steps);
    } catch (IllegalArgumentException e) {
      if (!NOT_ENABLED.matcher(String.valueOf(e.getMessage())).lookingAt()) {
        throw e;
      }
      var advice =
          subject.violated().isEmpty()
              ? "That is normal after a fix: as a regression test, keep the search that found the bug. Otherwise, spell the step as in this list"
              : "The state before that step has a violation: "
                  + String.join(", ", subject.violated());
      throw new IllegalArgumentException(e.getMessage() + ". " + advice);
    }
  }

  private ReplayedSchedule<S, E> withoutVerdict(ReplayedSchedule<S, E> abandoned, int lastStep) {
    var message =
        "the replay has no verdict, since step %s of %s cannot finish while Tern delays a task; remove Busy and StayBusy from the steps, or use a callback instead of a wait"
            .formatted(lastStep, abandoned.steps().size());
    return abandoned.whenRead(() -> {
      throw new IllegalStateException(message);
    });
  }

  /// Replays steps, and reports the violations of the last state.
  ///
  /// @throws IllegalArgumentException if a step is not enabled
  ReplayedSchedule<S, E> replay(List<String> steps) {
    return replaySeen(steps, List.of());
  }

  /// Like [#replay], for steps that have been seen to end in the given violations.
  private ReplayedSchedule<S, E> replaySeen(List<String> steps, List<RawViolation> seen) {
    ReplayedRun<S, E> run;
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
        lines.append(exceptionLine(e.getStackTrace().length > 0 ? e : first.findFirst().orElse(e)));
      }
    }
    var schedule = new ReplayedSchedule<>(steps, run, subject.violated(), lines.toString());
    if (properties != null) {
      schedule.isProperty = properties::contains;
    }
    return schedule;
  }

  /// Formats an exception with the stack frames that it comes from. Empty for null.
  private static String exceptionLine(@Nullable Throwable e) {
    if (e == null) {
      return "";
    }
    var frames = ThrowSite.frames(e).stream().map(it -> " at " + it).collect(joining(","));
    return e.toString().replace("\r\n", "\n") + frames + "\n";
  }

  /// Returns the schedule of steps that have been seen to end in the given violations. If replays
  /// do not confirm that, the schedule has the violations as they were seen, and says so.
  ReplayedSchedule<S, E> confirm(List<String> steps, List<RawViolation> seen) {
    var names = seen.stream().map(RawViolation::name).toList();
    boolean repeats = seen.isEmpty() || recursEachTime(steps, names);
    Watchdog.inOwnCode(); // the last replay reports no progress
    try {
      if (repeats) {
        var schedule = replaySeen(steps, seen);
        if (schedule.violations.containsAll(names)) {
          return schedule;
        }
      }
    } catch (IllegalArgumentException e) {
      CurrentViolations.requireViolation(e); // otherwise a step was not enabled this time
    }
    var verb = seen.isEmpty() ? "apply" : "fail";
    var diagnosis = DeterminismCheck.diagnosis(subject);
    return asSeen(steps, seen, "The same steps did not %s again: %s.".formatted(verb, diagnosis));
  }

  /// Whether repeated walks all end in the named violations, as far as time allows.
  private boolean recursEachTime(List<String> steps, List<String> names) {
    for (int i = 0; i < REPEATS && !Watchdog.isOverdue(); i++) {
      if (!takesAll(steps) || !subject.violated().containsAll(names)) {
        return false;
      }
    }
    return true;
  }

  /// Returns a schedule with the violations that were seen, without running the protocol.
  ///
  /// @param why a sentence that says why the schedule has no states
  static <S, E> ReplayedSchedule<S, E> asSeen(
      List<String> steps, List<RawViolation> seen, String why) {
    var schedule =
        new ReplayedSchedule<S, E>(
            steps,
            ReplayedRun.notReplayed(steps),
            seen.stream().map(RawViolation::name).toList(),
            seen.stream().map(it -> exceptionLine(it.exception())).collect(joining()) + why + "\n");
    schedule.isConfirmed = false;
    return schedule;
  }

  /// Takes steps as one whole walk, and returns whether all were enabled.
  private boolean takesAll(List<String> steps) {
    var taken = Shrinker.follow(subject, steps, () -> false);
    subject.end();
    return taken.size() == steps.size();
  }

  /// Runs a walk that returns its steps, ends it, and returns its schedule.
  ReplayedSchedule<S, E> observe(Supplier<List<String>> walk) {
    try {
      var steps = walk.get();
      subject.end();
      var seen =
          subject.violated().stream()
              .map(it -> new RawViolation(it, steps, /* events= */ 0, subject.exception(it)));
      return confirm(steps, seen.toList());
    } finally {
      subject.end();
    }
  }
}
