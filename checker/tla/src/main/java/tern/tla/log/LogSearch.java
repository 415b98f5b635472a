package tern.tla.log;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Difference;
import tern.engine.text.Text;
import tern.tla.trace.NamedCall;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceFormatException;

/// Checks a log line by line. A line that omits its action or parameters can match several steps,
/// so the search tracks the states that are consistent with the log so far.
///
/// @param <L> a line of the log
/// @param <S> a state of the model
/// @param <P> the steps that lead to a state
public abstract class LogSearch<L extends LogSearch.Line<S>, S, P> {
  /// The maximum number of candidate states that a search tracks at once.
  public static final int MAX_CANDIDATES = 10_000;

  /// The number of steps between two reports of progress.
  private static final int PROGRESS_STEPS = 1024;

  /// The step number of a line that describes the initial state.
  private static final int INITIAL_STEP = 0;

  protected final Trace header;

  /// The states that match the log so far. A subclass sets the initial ones before [#run].
  protected List<Candidate<S, P>> candidates = List.of();

  /// The number of the last line that has had an action or a state.
  protected int lastChecked;

  /// The maximum number of candidates in this search.
  protected final int width;

  private int steps;
  private int blankSteps;

  /// A line of a log, in the model's terms.
  public interface Line<S> {
    /// Returns the number of this line in its file.
    int line();

    @Nullable NamedCall call();

    /// Returns the line's action and parameters, for a message.
    default String callText() {
      return String.valueOf(call());
    }

    boolean hasState();

    /// Returns the differences between the line's state (left) and a state of the model (right).
    List<Difference> differences(S state);
  }

  /// Creates a search that tracks at most `width` states.
  protected LogSearch(Trace header, int width) {
    this.header = header;
    this.width = width;
  }

  /// Returns the next line, or null at the end of the log.
  protected abstract @Nullable L next();

  /// Returns a line that has neither an action nor a state.
  protected abstract L blank(int line);

  /// Returns the candidates that the line's action leads to from the current ones. A line without
  /// an action may also record a step that does not change the model's state.
  protected abstract List<Candidate<S, P>> successors(L line);

  /// Returns a copy of a candidate that also has the violations of its last step.
  protected abstract Candidate<S, P> checked(Candidate<S, P> candidate, int line, int step);

  /// Returns the actions that are enabled in a state, with their parameters.
  protected abstract Stream<String> enabled(S state);

  /// Returns the last action of these steps, for a message.
  protected abstract String lastAction(P past);

  /// Called if more states match a line than the search tracks. Unless this method throws, the
  /// search continues with the first of them.
  protected abstract void overflow(int line);

  /// Combines two ways of matching the log.
  protected Candidate<S, P> merge(Candidate<S, P> one, Candidate<S, P> other) {
    return one.or(other);
  }

  /// Checks the log, and returns the first mismatch, if any. Throws [TraceFormatException] if a
  /// line names something that the model lacks, or if the log says nothing.
  ///
  /// @param progress receives the number of steps from time to time
  public Optional<RejectedLine> run(IntConsumer progress) {
    // Blank lines cannot fail, so they are followed only when a later line needs their states.
    int pendingBlanks = 0;
    for (var logged = next(); logged != null; logged = next()) {
      if (logged.call() == null && !logged.hasState()) {
        pendingBlanks++;
        blankSteps++;
        steps++;
        continue;
      }
      followBlanks(pendingBlanks, logged.line());
      pendingBlanks = 0;
      var mismatch = follow(logged);
      if (mismatch.isPresent()) {
        return mismatch;
      }
      if (steps % PROGRESS_STEPS == 0) {
        progress.accept(steps);
      }
    }
    if (checkedSteps() == 0) {
      throw refusal(
          header.line(),
          steps == 0
              ? "the trace has no steps"
              : "nothing to check: no line of the log has an action or a part of the state");
    }
    return Optional.empty();
  }

  /// Follows the last `count` lines, which say nothing, until they add no further candidate. What
  /// happens in them is attributed to the line with the number `nextLine`.
  private void followBlanks(int count, int nextLine) {
    List<Candidate<S, P>> before = List.of();
    for (int i = 0; i < count && !candidates.equals(before); i++) {
      before = candidates;
      keep(successors(blank(nextLine)), nextLine, steps + 1);
    }
  }

  /// Advances the candidates by one line, or returns the reason why none can follow it.
  private Optional<RejectedLine> follow(L logged) {
    var call = logged.call();
    boolean isInit = steps == 0 && call != null && call.action().equals(NamedCall.INIT);
    int step = isInit ? INITIAL_STEP : steps + 1;
    var possible = isInit ? candidates : successors(logged);
    var fitting =
        logged.hasState()
            ? possible.stream().filter(it -> logged.differences(it.state()).isEmpty()).toList()
            : possible;
    if (fitting.isEmpty()) {
      return Optional.of(rejection(logged, step, possible));
    }
    keep(fitting, logged.line(), step);
    steps = step;
    lastChecked = logged.line();
    return Optional.empty();
  }

  /// Explains why the model does not allow a line.
  ///
  /// @param possible the candidates that the line's action leads to, none of which has its state
  protected RejectedLine rejection(L logged, int step, List<Candidate<S, P>> possible) {
    var allowed = candidates.stream().flatMap(it -> enabled(it.state())).distinct().toList();
    if (possible.isEmpty()) {
      return new RejectedLine(
          logged.line(), step, logged.callText() + " is not enabled", allowed, List.of());
    }
    var nearest =
        Collections.min(
            possible, Comparator.comparingInt(it -> logged.differences(it.state()).size()));
    var differences = logged.differences(nearest.state());
    var apart = " differs in " + Text.count(differences.size(), "place");
    if (step == INITIAL_STEP) {
      return new RejectedLine(
          logged.line(), step, "the initial state" + apart, List.of(), differences);
    }
    var how =
        candidates.contains(nearest) ? "without a step" : "after " + lastAction(nearest.past());
    var what = "the closest state of the model, " + how + "," + apart;
    return new RejectedLine(logged.line(), step, what, allowed, differences);
  }

  /// Checks the properties of the candidates that match a line, and keeps one for each state.
  private void keep(List<Candidate<S, P>> fitting, int line, int step) {
    if (fitting.size() == 1) {
      candidates = List.of(checked(fitting.getFirst(), line, step));
      return;
    }
    var distinct = new LinkedHashMap<S, Candidate<S, P>>();
    for (var candidate : fitting) {
      if (distinct.size() == width && !distinct.containsKey(candidate.state())) {
        overflow(line);
        break;
      }
      distinct.merge(candidate.state(), checked(candidate, line, step), this::merge);
    }
    candidates = List.copyOf(distinct.values());
  }

  /// Returns the reason why a search cannot go on once it has [#MAX_CANDIDATES].
  protected static String ambiguity() {
    return Text.format(
        "more than %,d states match it up to this line; log the actions, their parameters, or more of the state",
        MAX_CANDIDATES);
  }

  protected TraceFormatException refusal(int line, String message) {
    return new TraceFormatException(header.file(), line, message);
  }

  /// Returns the number of steps of the log that have been matched.
  public int steps() {
    return steps;
  }

  /// Returns the number of matched steps that have an action or a part of the state.
  public int checkedSteps() {
    return steps - blankSteps;
  }

  /// Returns the fewest steps of the model that match the lines accepted so far.
  public int fewestSteps() {
    return mergedCandidates().fewestSteps();
  }

  /// Returns the violations of every behaviour that matches the lines accepted so far.
  public List<LoggedViolation<S>> violations() {
    return mergedCandidates().violations();
  }

  /// Returns the failing part of the user's invariant with this name, if the log violates it.
  Optional<String> failingPart(String property) {
    return violations().stream()
        .filter(it -> it.property().equals(property))
        .findFirst()
        .flatMap(it -> failingPart(property, it.state()));
  }

  /// Returns the part of a user's invariant that is false in a state.
  protected abstract Optional<String> failingPart(String property, S state);

  /// Returns the properties that some matching behaviours violate, but not all, sorted by name.
  public List<String> disputed() {
    var all = mergedCandidates();
    return all.disputed().stream().filter(it -> !all.violated().contains(it)).sorted().toList();
  }

  private Candidate<S, P> mergedCandidates() {
    return candidates.stream().reduce(this::merge).orElseThrow();
  }
}
