package tern.checker.ceph.validate;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import tern.checker.ceph.codec.PartialState;
import tern.checker.ceph.correction.Corrections;
import tern.checker.ceph.liveness.TraceEnding;
import tern.checker.ceph.reduce.KernelViolation;
import tern.checker.engine.Text;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.tla.trace.LogReader;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.TraceHeader;

/// Checks a log against the kernel, line by line. A line that omits its action or parameters can
/// match several steps, so the validator tracks every state that is consistent with the log so far.
public final class Validator {
  /// The maximum number of candidate states that the validator tracks at once. A log that is
  /// consistent with more states is rejected as too ambiguous.
  public static final int MOST_CANDIDATES = 10_000;

  /// The maximum number of candidates in which a correction is sought as the cause of a mismatch.
  private static final int MOST_ATTRIBUTED = 100;

  private final Model model;
  private final Mode mode;
  private final Trace header;
  private final LoggedSteps lines;
  private final PropertyCheck properties;
  private final Corrections corrections;
  private List<CandidateState> candidates;
  private int steps;
  private int blank;
  private int lastChecked;

  /// The use that is made of a validation.
  public enum Mode {
    /// Only the kernel checks the log, in memory that does not grow with its length.
    KERNEL,
    /// The steps are kept for [SpecValidator], so their number is limited.
    SPEC,
    /// The model is a generated cluster. It is too large to try all its steps, or to check its
    /// invariants in any state but the last.
    GENERATED
  }

  /// An event of the kernel, and the number of the line that it matches.
  public record Taken(int line, Event event) {}

  public Validator(Model model, LogReader log, Mode mode) {
    this.model = model;
    this.mode = mode;
    this.header = log.header();
    this.lines = new LoggedSteps(model, log);
    this.properties = new PropertyCheck(model);
    this.corrections = new Corrections(model, header.head().revision());
    var initial = CandidateState.initial(model);
    this.candidates =
        List.of(mode == Mode.GENERATED ? initial : checkedWhole(initial, header.line()));
  }

  /// Checks the log, and returns the first mismatch, if any. Throws [TraceFormatException] if a
  /// line names something that the model lacks, or if the log says nothing or is too ambiguous.
  ///
  /// @param progress receives the number of steps from time to time
  public Optional<RejectedLine> run(IntConsumer progress) {
    // Blank lines cannot fail, so they are followed only when a later line needs their states.
    int waiting = 0;
    for (var line = lines.next(); line != null; line = lines.next()) {
      requireSupported(line);
      if (line.call() == null && !line.hasState()) {
        waiting++;
        blank++;
        steps++;
        continue;
      }
      followBlanks(waiting, line.line());
      waiting = 0;
      var mismatch = follow(line);
      if (mismatch.isPresent()) {
        return mismatch;
      }
      if (steps % 1024 == 0) {
        progress.accept(steps);
      }
    }
    if (checkedSteps() == 0) {
      throw new TraceFormatException(
          header.file(),
          header.line(),
          steps == 0
              ? "the trace has no steps"
              : "nothing to check: no line of the log has an action or a part of the state");
    }
    if (mode == Mode.GENERATED) {
      candidates = candidates.stream().map(it -> checkedWhole(it, lastChecked)).toList();
    }
    return Optional.empty();
  }

  /// Throws [TraceFormatException] if no behaviour that matches the log has the violation that its
  /// header names. Returns a warning instead if the log is from an older revision, or the claim
  /// cannot be checked.
  public Optional<String> checkHeader() {
    var name = header.head().violates();
    if (name == null || candidates.stream().anyMatch(it -> violates(it, name))) {
      return Optional.empty();
    }
    var claim = "the header names a violation of " + name;
    if (TraceEnding.properties().contains(name)
        || (mode == Mode.GENERATED
            && KernelViolation.named(name).orElse(null) instanceof KernelViolation.Forbidden)) {
      return Optional.of("Warning: " + claim + ", which validate does not check");
    }
    if (header.head().revision() >= TraceHeader.REVISION) {
      throw refusal(header.line(), claim + ", but the log has none");
    }
    return Optional.of(
        "Warning: " + claim + ", but the log has none; it may predate a correction of the model");
  }

  private boolean violates(CandidateState candidate, String name) {
    var state = candidate.cluster();
    return candidate.violations().exists(it -> it.property().equals(name))
        || KernelViolation.named(name).filter(it -> it.isIn(model, state, state)).isPresent();
  }

  private void requireSupported(LoggedStep line) {
    if (mode == Mode.GENERATED && (line.call() == null || line.hasState())) {
      throw refusal(
          line.line(),
          "in the log of a generated cluster, each line must have an action and no state");
    }
    if (mode == Mode.SPEC && steps == SpecValidator.MOST_STEPS) {
      throw refusal(
          line.line(),
          Text.format(
              "TLC validates at most %,d steps, but the log has more; add --kernel-only",
              SpecValidator.MOST_STEPS));
    }
  }

  /// Follows the last `count` lines, which say nothing, until they add no further candidate. What
  /// happens in them is attributed to the line `next`.
  private void followBlanks(int count, int next) {
    List<CandidateState> before = List.of();
    for (int i = 0; i < count && !candidates.equals(before); i++) {
      before = candidates;
      keep(successors(new LoggedStep(next, null, null, PartialState.ANY)), next, steps + 1);
    }
  }

  private Optional<RejectedLine> follow(LoggedStep line) {
    boolean init = steps == 0 && line.isInit();
    int step = init ? 0 : steps + 1;
    var possible = init ? candidates : successors(line);
    var fitting =
        line.hasState()
            ? possible.stream().filter(it -> line.differences(it.cluster()).isEmpty()).toList()
            : possible;
    if (fitting.isEmpty()) {
      var mismatch = RejectedLine.of(model, line, step, candidates, possible);
      return Optional.of(init ? mismatch : attributed(mismatch, line));
    }
    keep(fitting, line.line(), step);
    steps = step;
    lastChecked = line.line();
    return Optional.empty();
  }

  /// Names the correction of the model that causes a mismatch in an older log, if one does.
  private RejectedLine attributed(RejectedLine mismatch, LoggedStep line) {
    return candidates.stream()
        .limit(MOST_ATTRIBUTED)
        .flatMap(it -> corrections.explain(it.cluster(), line.call(), line::differences).stream())
        .findFirst()
        .map(mismatch::causedBy)
        .orElse(mismatch);
  }

  private List<CandidateState> successors(LoggedStep line) {
    var event = line.event();
    boolean remembers = mode == Mode.SPEC;
    // A line without an action may record a step that does not change the model's state.
    var next = new ArrayList<CandidateState>(line.call() == null ? candidates : List.of());
    for (var from : candidates) {
      if (event == null) {
        for (var step : from.cluster().steps(model)) {
          if (line.names(step.event())) {
            next.add(from.after(new Taken(line.line(), step.event()), step.next(), remembers));
          }
        }
      } else if (from.isAlive()
          && from.cluster().applyAlive(model, event)
              instanceof Cluster.Outcome.Happened(var after)) {
        next.add(from.after(new Taken(line.line(), event), after, remembers));
      }
    }
    return next;
  }

  /// Checks the properties of the candidates that match a line, and keeps one for each state.
  private void keep(List<CandidateState> fitting, int line, int step) {
    if (fitting.size() == 1) {
      candidates = List.of(checked(fitting.getFirst(), line, step));
      return;
    }
    var distinct = new LinkedHashMap<Cluster, CandidateState>();
    for (var candidate : fitting) {
      distinct.merge(candidate.cluster(), checked(candidate, line, step), CandidateState::or);
      if (distinct.size() > MOST_CANDIDATES) {
        throw refusal(
            line,
            Text.format(
                "the trace is too ambiguous: more than %,d states match it up to this line; log the actions, their parameters, or more of the state",
                MOST_CANDIDATES));
      }
    }
    candidates = List.copyOf(distinct.values());
  }

  private CandidateState checked(CandidateState candidate, int line, int step) {
    var before = candidate.unchecked();
    if (before != null) {
      corrections.follow(
          step, before, new Cluster.Step(candidate.past().head().event(), candidate.cluster()));
    }
    return mode == Mode.GENERATED ? candidate : candidate.checked(properties, line, step);
  }

  private CandidateState checkedWhole(CandidateState candidate, int line) {
    return candidate.violating(properties.violatedIn(candidate.cluster()), line, steps);
  }

  private TraceFormatException refusal(int line, String message) {
    return new TraceFormatException(header.file(), line, message);
  }

  public Mode mode() {
    return mode;
  }

  /// Returns the number of steps of the log that have been matched.
  public int steps() {
    return steps;
  }

  /// Returns the number of matched steps that have an action or a part of the state.
  public int checkedSteps() {
    return steps - blank;
  }

  /// Returns the fewest steps of the kernel that match the lines accepted so far.
  public int fewestSteps() {
    return certain().fewestSteps();
  }

  /// Returns the violations of every behaviour that matches the lines accepted so far.
  public List<LoggedViolation> violations() {
    return certain().violations().asJava();
  }

  /// Returns the assertion that has failed in every state that matches the lines accepted so far.
  public Optional<Assertion> assertion() {
    return KernelViolation.deaths(last()).stream()
        .filter(it ->
            candidates.stream().allMatch(c -> KernelViolation.deaths(c.cluster()).contains(it)))
        .findFirst();
  }

  private CandidateState certain() {
    return candidates.stream().reduce(CandidateState::or).orElseThrow();
  }

  /// Returns one sequence of kernel steps that matches the lines accepted so far. Requires
  /// [Mode#SPEC].
  public List<Taken> explanation() {
    return candidates.getFirst().past().reverse().toJavaList();
  }

  /// Returns the state after the steps of [#explanation].
  public Cluster last() {
    return candidates.getFirst().cluster();
  }
}
