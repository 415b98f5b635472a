package tern.ceph.verify.validate;

import io.vavr.collection.Seq;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.ceph.codec.PartialState;
import tern.ceph.model.claims.Established;
import tern.ceph.model.invariants.OwnInvariants;
import tern.ceph.model.invariants.UnevaluableException;
import tern.ceph.trace.correction.Corrections;
import tern.ceph.trace.describe.Actions;
import tern.ceph.trace.describe.ExplainedTest;
import tern.ceph.trace.shrink.KernelViolation;
import tern.ceph.verify.liveness.TraceEnding;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Property;
import tern.support.UserError;
import tern.tla.log.Candidate;
import tern.tla.log.LogSearch;
import tern.tla.log.RejectedLine;
import tern.tla.trace.LogReader;

/// Checks a log against the kernel. A log that is consistent with more than [#MAX_CANDIDATES]
/// states is refused as too ambiguous.
public final class Validator extends LogSearch<LoggedStep, Cluster, Seq<Validator.Taken>> {
  /// A log of an earlier revision may lack the violation that it names, as it could in version 1.5.
  private static final int FIRST_STRICT_REVISION = 6;

  private static final Seq<Taken> NO_STEPS = io.vavr.collection.List.empty();

  private final Model model;
  private final List<Property> own;
  private final Mode mode;
  private final LoggedSteps lines;
  private final PropertyCheck properties;
  private Corrections corrections;
  private final List<Warning> doubts = new ArrayList<>();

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

  /// Creates a validator that has read only the log's header.
  ///
  /// @param own a user's invariants, which may throw an [UnevaluableException]
  public Validator(Model model, List<Property> own, LogReader log, Mode mode) {
    super(log.header(), MAX_CANDIDATES);
    this.model = model;
    this.own = new ArrayList<>(own);
    this.mode = mode;
    this.lines = new LoggedSteps(model, log);
    this.properties = new PropertyCheck(model);
    this.corrections = new Corrections(model, header.head().revision());
    var initial = new Candidate<>(Cluster.initial(model), NO_STEPS);
    this.candidates =
        List.of(mode == Mode.GENERATED ? initial : withStateViolations(initial, header.line()));
  }

  @Override
  public Optional<RejectedLine> run(IntConsumer progress) {
    var mismatch = super.run(progress);
    boolean accepted = mismatch.isEmpty();
    if (accepted && mode == Mode.GENERATED) {
      candidates = candidates.stream().map(it -> withStateViolations(it, lastChecked)).toList();
    }
    return mismatch;
  }

  /// Checks that a behaviour that matches the log has the violation that its header names, and
  /// returns a warning if there is one. A missing violation is only a warning if the log may
  /// predate a correction, or the claim cannot be checked; otherwise it throws
  /// `TraceFormatException`.
  public Optional<String> checkHeader() {
    var name = header.head().violates();
    if (name == null || candidates.stream().anyMatch(it -> violates(it, name))) {
      return Optional.empty();
    }
    var claim = "the header names a violation of " + name;
    if (!isChecked(name)) {
      return Optional.of(Warning.note(claim + ", which validate does not check").line());
    }
    if (header.head().revision() >= FIRST_STRICT_REVISION
        && corrections.explain(claim, name).isEmpty()) {
      throw refusal(header.line(), claim + ", but the log has none");
    }
    return Optional.of(
        Warning.note(claim + ", but the log has none; it may predate a correction of the model")
            .line());
  }

  /// Whether a validation can find a violation of this property. It checks no liveness property,
  /// and in a generated cluster no action property.
  boolean isChecked(String property) {
    if (TraceEnding.properties().contains(property)) {
      return false;
    }
    return mode != Mode.GENERATED
        || !(KernelViolation.named(property).orElse(null) instanceof KernelViolation.Forbidden);
  }

  private boolean violates(Candidate<Cluster, Seq<Taken>> candidate, String name) {
    var state = candidate.state();
    return candidate.violated().contains(name)
        || KernelViolation.named(name).filter(it -> it.isIn(model, state, state)).isPresent();
  }

  @Override
  protected @Nullable LoggedStep next() {
    var logged = lines.next();
    if (logged == null) {
      return null;
    }
    if (mode == Mode.GENERATED && (logged.call() == null || logged.hasState())) {
      throw refusal(
          logged.line(),
          "in the log of a generated cluster, each line must have an action and no state");
    }
    if (mode == Mode.SPEC && steps() == SpecValidator.MAX_STEPS) {
      throw refusal(
          logged.line(),
          Text.format(
              "TLC validates at most %,d steps, but the log has more; add --kernel-only",
              SpecValidator.MAX_STEPS));
    }
    return logged;
  }

  @Override
  protected LoggedStep blank(int line) {
    return new LoggedStep(line, /* call= */ null, /* event= */ null, PartialState.ANY);
  }

  @Override
  protected RejectedLine rejection(
      LoggedStep logged, int step, List<Candidate<Cluster, Seq<Taken>>> possible) {
    var mismatch = super.rejection(logged, step, possible);
    if (step == 0) { // the initial state does not match
      return mismatch;
    }
    var before = candidates.stream().map(Candidate::state).toList();
    var cause =
        possible.isEmpty()
            ? RejectionCause.ofAction(model, logged, before)
            : RejectionCause.ofState(model, logged, before);
    return attributed(mismatch.because(mismatch.what() + cause, /* correction= */ null), logged);
  }

  /// Names the corrections of the model that may cause a mismatch in an older log.
  private RejectedLine attributed(RejectedLine mismatch, LoggedStep logged) {
    var call = logged.call();
    return corrections
        .explain((call == null ? "the step" : call) + " is not allowed")
        .map(cause -> mismatch.because(cause.toString(), cause.correction()))
        .orElse(mismatch);
  }

  @Override
  protected List<Candidate<Cluster, Seq<Taken>>> successors(LoggedStep logged) {
    var event = logged.event();
    var next = new ArrayList<Candidate<Cluster, Seq<Taken>>>();
    if (logged.call() == null) {
      // A line without an action may also stand for a step that changes nothing.
      next.addAll(candidates);
    }
    for (var from : candidates) {
      if (event == null) {
        for (var step : from.state().steps(model)) {
          if (logged.names(step.event())) {
            next.add(extended(from, new Taken(logged.line(), step.event()), step.next()));
          }
        }
      } else if (!hasAborted(from)
          && from.state().applyAlive(model, event) instanceof Cluster.Outcome.Happened(var after)) {
        next.add(extended(from, new Taken(logged.line(), event), after));
      }
    }
    return next;
  }

  /// Whether a candidate's last step has failed an assertion. No earlier step can have failed one.
  private static boolean hasAborted(Candidate<Cluster, Seq<Taken>> candidate) {
    var past = candidate.past();
    return !past.isEmpty() && candidate.state().assertionAt(past.head().event()) != null;
  }

  /// Returns a candidate extended by a step. Its past has the latest step first, and keeps the
  /// earlier steps only in [Mode#SPEC].
  private Candidate<Cluster, Seq<Taken>> extended(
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
    corrections = corrections.after(List.of(candidate.past().head().event()));
    return mode == Mode.GENERATED
        ? candidate
        : withOwnViolations(
            candidate.violating(
                properties.violatedBy(before, after, candidate.violated()), line, step),
            line,
            step);
  }

  /// Returns a copy of a candidate that also has the invariants that its state violates.
  private Candidate<Cluster, Seq<Taken>> withStateViolations(
      Candidate<Cluster, Seq<Taken>> candidate, int line) {
    var violated = properties.violatedIn(candidate.state());
    return withOwnViolations(candidate.violating(violated, line, steps()), line, steps());
  }

  /// Returns a copy of a candidate that also has the user's invariants that its state violates.
  /// Stops testing an invariant that TLC cannot load or evaluate.
  private Candidate<Cluster, Seq<Taken>> withOwnViolations(
      Candidate<Cluster, Seq<Taken>> candidate, int line, int step) {
    if (own.isEmpty()) {
      return candidate;
    }
    var violated = new ArrayList<String>();
    for (var invariant : List.copyOf(own)) {
      try {
        if (!invariant.holds(model, candidate.state())) {
          violated.add(invariant.name());
        }
      } catch (UnevaluableException e) {
        var state =
            step == 0
                ? "the initial state"
                : "the state after step %s, on line %s of the log".formatted(step, line);
        doubts.add(OwnInvariants.notChecking(List.of(invariant.name()), e.in(state)));
        own.remove(invariant);
      } catch (UserError e) { // TLC would fail on each of them
        doubts.add(OwnInvariants.notChecking(ownNames(), e));
        own.clear();
        break;
      }
    }
    violated.removeAll(candidate.violated());
    return candidate.violating(violated, line, step);
  }

  /// Returns the reason for each of the user's invariants that this validator no longer tests.
  public List<Warning> doubts() {
    return List.copyOf(doubts);
  }

  /// Returns the names of the user's invariants that this validator tests.
  public List<String> ownNames() {
    return own.stream().map(Property::name).toList();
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

  /// Adds `NoAssertionInv` if a matching behaviour aborts, but there is no common [#assertion].
  @Override
  public List<String> disputed() {
    boolean aborts = assertion().isEmpty() && candidates.stream().anyMatch(Validator::hasAborted);
    var abort = aborts ? Stream.of(Established.NO_ASSERTION) : Stream.<String>empty();
    return Stream.concat(abort, super.disputed().stream()).toList();
  }

  /// Whether a behaviour that matches the log has a violation that the log's header does not name.
  public boolean hasUnexpectedViolation() {
    var named = header.head().violates();
    var aborts =
        candidates.stream()
            .filter(_ -> !Established.NO_ASSERTION.equals(named))
            .flatMap(it -> KernelViolation.deaths(it.state()).stream().map(Object::toString));
    return Stream.of(
            violations().stream().map(it -> it.property()), super.disputed().stream(), aborts)
        .flatMap(it -> it)
        .anyMatch(it -> !it.equals(named));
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

  @Override
  protected Optional<String> failingPart(String property, Cluster state) {
    return own.stream()
        .filter(it -> it.name().equals(property))
        .findFirst()
        .flatMap(it -> ExplainedTest.failingPart(it, state));
  }
}
