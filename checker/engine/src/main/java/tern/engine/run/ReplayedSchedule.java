package tern.engine.run;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.engine.report.Diagram;
import tern.engine.report.FailureReport;
import tern.engine.report.ShrinkingFailure;
import tern.engine.text.OneLine;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.trace.ReplayedRun;
import tern.engine.usercode.ThrowSite;
import tern.engine.verdict.Judgement;
import tern.harness.Schedule;

/// A [Schedule] with the results of its replay, and with the hooks of a jqwik property.
public final class ReplayedSchedule<S, E> implements Schedule<S, E> {
  private final List<String> steps;
  private final ReplayedRun<S, E> run;
  private final String remarks;

  /// Whether a shorter variant of this schedule has failed.
  private final AtomicBoolean isShrunk = new AtomicBoolean();

  // The actions that requireHolds runs before it returns or throws.
  private Runnable onSuccess = () -> {};
  private Runnable onFailure = () -> {};

  /// The action that runs when a caller asks for the violations.
  private Runnable onRead = () -> {};

  private boolean hasDiagramAsCause;

  /// The doubts about these steps, which count only if nothing is violated.
  private Judgement judgement = Judgement.passed();

  /// False if the violations are only those that a walk has seen, and no replay has shown them.
  boolean isConfirmed = true;

  /// Whether a violation is that of a property, and neither an exception nor a fatal failure.
  Predicate<String> isProperty = name -> !name.matches("(?s)(.* )?throws .*|close\\(\\).*");

  /// Whether an error has shown the diagram.
  private volatile boolean hasFailed;

  /// The violations under the fuzzer's own names, in which each exception has its [ThrowSite].
  final List<String> violations;

  /// Creates a schedule.
  ///
  /// @param remarks the lines between the diagram and the violations, such as exceptions
  ReplayedSchedule(
      List<String> steps, ReplayedRun<S, E> run, List<String> violations, String remarks) {
    this.steps = List.copyOf(steps);
    this.run = run;
    this.violations = List.copyOf(violations);
    this.remarks = remarks;
  }

  /// Returns these steps with the violations of a schedule that they begin with.
  ReplayedSchedule<S, E> withViolationsOf(ReplayedSchedule<S, E> prefix) {
    var shortened =
        new ReplayedRun<>(prefix.run.length(), events(), states(), run.diagram(), run.save());
    var schedule = new ReplayedSchedule<>(steps, shortened, prefix.violations, prefix.remarks);
    schedule.isProperty = prefix.isProperty;
    return schedule;
  }

  /// Sets the doubts about these steps.
  ReplayedSchedule<S, E> judgedBy(Judgement judgement) {
    this.judgement = judgement;
    return this;
  }

  /// Makes [#requireHolds] run an action if it passes.
  ReplayedSchedule<S, E> whenItHolds(Runnable action) {
    onSuccess = action;
    return this;
  }

  /// Makes [#holds], [#violated] and [#requireHolds] run an action.
  ReplayedSchedule<S, E> whenRead(Runnable action) {
    onRead = action;
    return this;
  }

  /// Moves the diagram from the message of [#requireHolds] to its [cause][Diagram].
  ReplayedSchedule<S, E> withDiagramAsCause() {
    hasDiagramAsCause = true;
    return this;
  }

  /// Marks this schedule as a shorter variant of another, whose failure its own then replaces.
  ReplayedSchedule<S, E> shortening(ReplayedSchedule<S, E> longer) {
    var longerIsShrunk = longer.isShrunk; // keeps no chain of schedules in memory
    onFailure = () -> longerIsShrunk.set(true);
    hasDiagramAsCause = longer.hasDiagramAsCause;
    return this;
  }

  @Override
  public List<String> steps() {
    return steps;
  }

  @Override
  public List<E> events() {
    return run.events();
  }

  @Override
  public List<S> states() {
    return run.states();
  }

  @Override
  public List<String> violated() {
    onRead.run();
    return names();
  }

  /// Like [#violated], but does not count as reading the violations.
  List<String> names() {
    return violations.stream().map(ThrowSite::without).toList();
  }

  @Override
  public boolean holds() {
    onRead.run();
    return violations.isEmpty() && judgement.passes();
  }

  @Override
  public void requireHolds() {
    if (holds()) {
      onSuccess.run();
      return;
    } else if (violations.isEmpty()) {
      throw judgement.failure(String.join("\n", judgement.lines()));
    }
    hasFailed = true;
    onFailure.run();
    if (!hasDiagramAsCause) {
      throw new ShrinkingFailure(verdict() + "\n" + this + save(), /* cause= */ null, isShrunk);
    }
    var diagram = new Diagram(run.diagram().get());
    throw new ShrinkingFailure(verdict() + "\n" + ending() + save(), diagram, isShrunk);
  }

  /// Saves the trace, and returns this schedule's part in the failure of a whole run.
  public FailureReport.Part asPartOfFailure(String name) {
    return new FailureReport.Part(name, run.diagram().get() + verdictLines(), ending(), save());
  }

  private String verdict() {
    var names = violated().stream().map(OneLine::of).collect(joining(", "));
    return "Violation after %s: %s".formatted(Text.count(run.length(), "step"), names);
  }

  /// Returns the text for a report that also has the error of [#requireHolds], if there was one.
  public String asSample() {
    return hasFailed ? Text.count(run.length(), "step") : toString();
  }

  /// Saves the trace, and returns a line with the command that opens it.
  String save() {
    return run.save().apply(conclusion().lines().toList());
  }

  private String conclusion() {
    return Plain.of(remarks, "\n\t") + verdictLines();
  }

  private String verdictLines() {
    return names().stream()
        .map(name ->
            "✗ %s%s after %s\n"
                .formatted(
                    Plain.of(name),
                    isProperty.test(name) ? " does not hold" : ",",
                    Text.count(run.length(), "step")))
        .collect(joining());
  }

  /// Returns the diagram, the violations, and a Java call that replays the schedule.
  @Override
  public String toString() {
    return run.diagram().get() + ending();
  }

  /// Returns the text that follows the diagram.
  public String ending() {
    return conclusion()
        + steps.stream().map(Plain::literal).collect(joining(", ", "Again: .replay(", ")"))
        + (violations.isEmpty() ? "\n" : ".requireHolds()\n");
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ReplayedSchedule<?, ?> schedule && steps.equals(schedule.steps);
  }

  @Override
  public int hashCode() {
    return steps.hashCode();
  }
}
