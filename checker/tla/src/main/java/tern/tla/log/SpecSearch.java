package tern.tla.log;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.support.UserError;
import tern.tla.load.SpecEvaluator;
import tern.tla.trace.TraceFormatException;

/// Checks a log against any spec and the safety properties of its configuration. Constraints are
/// not applied, because they bound a model and not an implementation.
public final class SpecSearch extends LogSearch<SpecLine, Value, ActionCall> {
  private final SpecEvaluator spec;
  private final LogAnswers answers;
  private final SpecLines lines;

  /// The invariants that each state of the current line violates.
  private final Map<Value, List<String>> violated = new HashMap<>();

  private boolean exhaustive = true;

  /// Thrown if more than [#MAX_CANDIDATES] states match a log.
  static final class Undecided extends TraceFormatException {
    private static final long serialVersionUID = 1;

    Undecided(String file, int line) {
      super(file, line, "undecided: the log is too ambiguous: " + ambiguity());
    }
  }

  /// Creates a search that tracks at most `width` states, and drops others unless that is the
  /// maximum.
  static SpecSearch of(LogAnswers answers, String file, byte[] log, LogOptions options, int width) {
    return new SpecSearch(
        answers, new SpecLines(answers.spec, file, new ByteArrayInputStream(log), options), width);
  }

  private SpecSearch(LogAnswers answers, SpecLines lines, int width) {
    super(lines.log.header(), width);
    this.spec = answers.spec;
    this.answers = answers;
    this.lines = lines;
    candidates =
        spec.service().initialStates().stream()
            .map(it -> checked(new Candidate<>(it, ActionCall.INIT), header.line(), 0))
            .toList();
    if (candidates.isEmpty()) {
      throw new UserError(spec.module() + " has no initial state");
    }
  }

  /// Returns the variables that the log has had so far, but that were not compared.
  public Set<String> skippedVariables() {
    return lines.log.skippedVariables();
  }

  /// Whether the search has dropped no state.
  boolean isExhaustive() {
    return exhaustive;
  }

  @Override
  protected void overflow(int line) {
    if (width == MAX_CANDIDATES) {
      throw new Undecided(header.file(), line);
    }
    exhaustive = false;
  }

  @Override
  protected @Nullable SpecLine next() {
    return lines.next();
  }

  @Override
  protected SpecLine blank(int line) {
    return lines.blank(line);
  }

  /// Puts the likeliest successors of each state first: no step if the line has no action, and then
  /// the steps that change the state.
  @Override
  protected List<Candidate<Value, ActionCall>> successors(SpecLine line) {
    var next = new ArrayList<Candidate<Value, ActionCall>>();
    if (!answers.findsAllSteps()
        && candidates.stream().noneMatch(it -> it.violations().isEmpty())) {
      return next; // only TLC can tell whether another behaviour matches
    }
    var steps = answers.steps(candidates.stream().map(Candidate::state).toList(), line).iterator();
    violated.clear();
    for (var from : candidates) {
      if (line.call() == null) {
        next.add(from);
      }
      steps.next().stream()
          .sorted(Comparator.comparing(it -> it.state().equals(from.state())))
          .forEach(it -> next.add(from.after(it.action(), it.state())));
    }
    return next;
  }

  @Override
  protected Candidate<Value, ActionCall> checked(
      Candidate<Value, ActionCall> candidate, int line, int step) {
    var before = candidate.unchecked();
    var ofStep =
        before == null && step > 0
            ? List.<String>of()
            : answers.violatedBy(before, candidate.state());
    var found =
        Stream.concat(
            violated.computeIfAbsent(candidate.state(), answers::violatedIn).stream(),
            ofStep.stream());
    return candidate.violating(
        found.filter(it -> !candidate.violated().contains(it)).toList(), line, step);
  }

  /// Keeps the violations of one way if both have some, but none in common.
  @Override
  protected Candidate<Value, ActionCall> merge(
      Candidate<Value, ActionCall> one, Candidate<Value, ActionCall> other) {
    var both = one.or(other);
    return both.violations().isEmpty()
            && !one.violations().isEmpty()
            && !other.violations().isEmpty()
        ? one
        : both;
  }

  @Override
  protected Stream<String> enabled(Value state) {
    return spec.namedSteps(state).stream().map(it -> it.action().toString());
  }

  @Override
  protected String lastAction(ActionCall past) {
    return past.toString();
  }

  @Override
  protected Optional<String> failingPart(String property, Value state) {
    return spec.invariants().contains(property)
        ? spec.failingPart(property, state)
        : Optional.empty();
  }
}
