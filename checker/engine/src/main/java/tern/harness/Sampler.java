package tern.harness;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Outline;
import tern.checker.engine.Step;
import tern.checker.engine.Subject;
import tern.checker.engine.Walker;
import tern.checker.engine.fuzz.Scheduler;
import tern.checker.engine.fuzz.Shrinker;

/// Generates and shrinks random schedules of a protocol, for property-based testing libraries such
/// as jqwik. Each schedule ends at its first violation. Not thread-safe.
///
/// @param <S> a state
/// @param <E> an event
public final class Sampler<S, E> {
  private static final Pattern WORD = Pattern.compile("\\p{L}+");

  private final Subject subject;
  private final Function<List<String>, Schedule<S, E>> replay;

  private Sampler(Subject subject, Function<List<String>, Schedule<S, E>> replay) {
    this.subject = subject;
    this.replay = replay;
  }

  static <S extends Simulation> Sampler<S, String> of(
      Supplier<S> start, List<Property<S>> invariants) {
    var simulated = new Simulated<>(start, invariants);
    return new Sampler<>(simulated, simulated::schedule);
  }

  static <S, N, M, E> Sampler<S, E> of(
      NodeSystem<S, N, M, E> system, List<Property<S>> invariants) {
    var walker =
        new Walker<>(
            system,
            invariants.stream().map(Check::<S, N>question).toList(),
            new Outline<N, M, E>(
                Sampler::words,
                _ -> "",
                Sampler::words,
                event -> Names.stored(event).replaceAll("\\R", " ")),
            null);
    return new Sampler<>(
        walker,
        steps -> {
          var path = walker.path(steps);
          var states =
              Stream.concat(Stream.of(path.initial()), path.steps().stream().map(Step::next));
          return new Schedule<>(
              steps,
              path.steps().stream().map(Step::event).toList(),
              states.toList(),
              walker.violated(),
              () -> diagram(Walk.along(system, path)));
        });
  }

  /// Summarises a value for the fuzzer's coverage measurement. The summary is the sorted list of
  /// the words in the value's text; numbers are omitted. Two values thus have the same summary if
  /// they differ only in their counters, or in which of their parts is in which protocol phase.
  private static String words(Object value) {
    return WORD.matcher(Names.stored(value))
        .results()
        .map(it -> it.group())
        .sorted()
        .toList()
        .toString();
  }

  private static String diagram(Walk<?, ?, ?, ?> walk) {
    var diagram = walk.diagram(-1, Paper.PLAIN);
    try {
      var _ = walk.steps();
      return diagram;
    } catch (RuntimeException | AssertionError e) {
      return diagram + Schedule.line(e);
    }
  }

  /// Returns the adapter through which the fuzzer runs the protocol.
  ///
  /// Internal: this method may change with any release.
  public Subject subject() {
    return subject;
  }

  Schedule<S, E> replay(List<String> steps) {
    return replay.apply(steps);
  }

  /// Returns a random schedule of at most `steps` steps. The same seed gives the same schedule.
  public Schedule<S, E> draw(long seed, int steps) {
    var scheduler = new Scheduler(new SplittableRandom(seed));
    scheduler.begin();
    subject.tidy();
    subject.reset();
    var taken = new ArrayList<String>();
    var idle = new BitSet();
    while (taken.size() < steps && !isViolated() && idle.cardinality() < subject.steps()) {
      int step = scheduler.pick(subject, idle);
      var name = subject.choice(step).name();
      var before = subject.save();
      subject.take(step);
      if (before != null && before.equals(subject.save())) {
        idle.set(step);
      } else {
        idle.clear();
        taken.add(name);
      }
    }
    return replay(taken);
  }

  private boolean isViolated() {
    return !subject.violated().isEmpty();
  }

  /// Returns shorter variants of a schedule, as candidates for shrinking. If the schedule has a
  /// violation, the first candidate is the shortest schedule with that violation that the shrinker
  /// finds. Each other candidate omits some consecutive steps, and any later steps that this
  /// omission disables.
  public Stream<Schedule<S, E>> shorter(Schedule<S, E> schedule) {
    var steps = schedule.steps();
    var reduced =
        schedule.violated().stream()
            .limit(1)
            .map(name -> {
              var shrinker = new Shrinker(subject, name, steps, _ -> true);
              shrinker.shrink(Shrinker.STATES);
              return shrinker.schedule();
            });
    var dropped =
        Stream.iterate(steps.size(), size -> size > 0, size -> size / 2)
            .flatMap(size ->
                Stream.iterate(steps.size(), end -> end > 0, end -> end - size)
                    .map(end -> Shrinker.without(steps, end, size)))
            .map(rest -> Shrinker.follow(subject, rest, this::isViolated));
    return Stream.concat(reduced, dropped)
        .filter(it -> it.size() < steps.size())
        .distinct()
        .map(replay);
  }
}
