package tern.checker.ceph.validate;

import io.vavr.collection.Seq;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.ceph.codec.PartialState;
import tern.checker.ceph.correction.Corrections;
import tern.checker.ceph.describe.Actions;
import tern.checker.ceph.liveness.TraceEnding;
import tern.checker.ceph.reduce.KernelViolation;
import tern.checker.engine.Text;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.tla.log.Candidate;
import tern.tla.log.LogSearch;
import tern.tla.log.RejectedLine;
import tern.tla.trace.LogReader;
import tern.tla.trace.TraceHeader;

/// Checks a log against the kernel. A log that is consistent with more than [#MAX_CANDIDATES]
/// states is refused as too ambiguous.
public final class Validator extends LogSearch<LoggedStep, Cluster, Seq<Validator.Taken>> {
  /// The maximum number of candidates in which a correction is sought as the cause of a mismatch.
  private static final int MAX_ATTRIBUTED = 100;

  private static final Seq<Taken> NO_STEPS = io.vavr.collection.List.empty();

  private final Model model;
  private final Mode mode;
  private final LoggedSteps lines;
  private final PropertyCheck properties;
  private final Corrections corrections;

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
    super(log.header(), MAX_CANDIDATES);
    this.model = model;
    this.mode = mode;
    this.lines = new LoggedSteps(model, log);
    this.properties = new PropertyCheck(model);
    this.corrections = new Corrections(model, header.head().revision());
    var initial = new Candidate<>(Cluster.initial(model), NO_STEPS);
    this.candidates =
        List.of(mode == Mode.GENERATED ? initial : checkedWhole(initial, header.line()));
  }

  @Override
  public Optional<RejectedLine> run(IntConsumer progress) {
    var mismatch = super.run(progress);
    if (mismatch.isEmpty() && mode == Mode.GENERATED) {
      candidates = candidates.stream().map(it -> checkedWhole(it, lastChecked)).toList();
    }
    return mismatch;
  }

  /// Throws `TraceFormatException` if no behaviour that matches the log has the violation that its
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

  private boolean violates(Candidate<Cluster, Seq<Taken>> candidate, String name) {
    var state = candidate.state();
    return candidate.violated().contains(name)
        || KernelViolation.named(name).filter(it -> it.isIn(model, state, state)).isPresent();
  }

  @Override
  protected @Nullable LoggedStep next() {
    var line = lines.next();
    if (line == null) {
      return null;
    }
    if (mode == Mode.GENERATED && (line.call() == null || line.hasState())) {
      throw refusal(
          line.line(),
          "in the log of a generated cluster, each line must have an action and no state");
    }
    if (mode == Mode.SPEC && steps() == SpecValidator.MAX_STEPS) {
      throw refusal(
          line.line(),
          Text.format(
              "TLC validates at most %,d steps, but the log has more; add --kernel-only",
              SpecValidator.MAX_STEPS));
    }
    return line;
  }

  @Override
  protected LoggedStep blank(int line) {
    return new LoggedStep(line, null, null, PartialState.ANY);
  }

  @Override
  protected RejectedLine rejection(
      LoggedStep line, int step, List<Candidate<Cluster, Seq<Taken>>> possible) {
    var mismatch = super.rejection(line, step, possible);
    if (step == 0) {
      return mismatch;
    }
    var before = candidates.stream().map(Candidate::state).toList();
    var cause =
        possible.isEmpty()
            ? RejectionCause.ofAction(model, line, before)
            : RejectionCause.ofState(model, line, before);
    return attributed(mismatch.because(mismatch.what() + cause, null), line);
  }

  /// Names the correction of the model that causes a mismatch in an older log, if one does.
  private RejectedLine attributed(RejectedLine mismatch, LoggedStep line) {
    return candidates.stream()
        .limit(MAX_ATTRIBUTED)
        .flatMap(
            it -> corrections.explainRejection(it.state(), line.call(), line::differences).stream())
        .findFirst()
        .map(cause -> mismatch.because(cause.toString(), cause.correction()))
        .orElse(mismatch);
  }

  @Override
  protected List<Candidate<Cluster, Seq<Taken>>> successors(LoggedStep line) {
    var event = line.event();
    // A line without an action may also stand for a step that changes nothing.
    var next =
        new ArrayList<Candidate<Cluster, Seq<Taken>>>(line.call() == null ? candidates : List.of());
    for (var from : candidates) {
      if (event == null) {
        for (var step : from.state().steps(model)) {
          if (line.names(step.event())) {
            next.add(after(from, new Taken(line.line(), step.event()), step.next()));
          }
        }
      } else if (!hasAborted(from)
          && from.state().applyAlive(model, event) instanceof Cluster.Outcome.Happened(var after)) {
        next.add(after(from, new Taken(line.line(), event), after));
      }
    }
    return next;
  }

  /// Whether a candidate's last step has failed an assertion. No earlier step can have failed one.
  private static boolean hasAborted(Candidate<Cluster, Seq<Taken>> candidate) {
    var past = candidate.past();
    return !past.isEmpty() && candidate.state().assertionAt(past.head().event()) != null;
  }

  private Candidate<Cluster, Seq<Taken>> after(
      Candidate<Cluster, Seq<Taken>> from, Taken step, Cluster next) {
    return from.after((mode == Mode.SPEC ? from.past() : NO_STEPS).prepend(step), next);
  }

  @Override
  protected Candidate<Cluster, Seq<Taken>> checked(
      Candidate<Cluster, Seq<Taken>> candidate, int line, int step) {
    var before = candidate.unchecked();
    if (before == null) {
      return candidate;
    }
    var after = candidate.state();
    corrections.followStep(step, before, new Cluster.Step(candidate.past().head().event(), after));
    return mode == Mode.GENERATED
        ? candidate
        : candidate.violating(
            properties.violatedBy(before, after, candidate.violated()), line, step);
  }

  private Candidate<Cluster, Seq<Taken>> checkedWhole(
      Candidate<Cluster, Seq<Taken>> candidate, int line) {
    return candidate.violating(properties.violatedIn(candidate.state()), line, steps());
  }

  @Override
  protected Stream<String> enabled(Cluster state) {
    return state.enabled(model).toJavaStream().map(it -> Actions.call(it).toString());
  }

  @Override
  protected String lastAction(Seq<Taken> past) {
    return Actions.call(past.head().event()).toString();
  }

  @Override
  protected void overflow(int line) {
    throw refusal(line, "the trace is too ambiguous: " + ambiguity());
  }

  public Mode mode() {
    return mode;
  }

  /// Returns the assertion that has failed in every state that matches the lines accepted so far.
  public Optional<Assertion> assertion() {
    return KernelViolation.deaths(last()).stream()
        .filter(
            it -> candidates.stream().allMatch(c -> KernelViolation.deaths(c.state()).contains(it)))
        .findFirst();
  }

  /// Returns one sequence of kernel steps that matches the lines accepted so far. Requires
  /// [Mode#SPEC].
  public List<Taken> explanation() {
    return candidates.getFirst().past().reverse().toJavaList();
  }

  /// Returns the state after the steps of [#explanation].
  public Cluster last() {
    return candidates.getFirst().state();
  }
}
