package tern.spec;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import tern.engine.report.ShrinkingFailure;
import tern.engine.text.Text;

/// The failure of a test: a behaviour at whose end the code differs from the spec.
final class Divergence extends ShrinkingFailure {
  private static final long serialVersionUID = 1;

  private static final int MAX_PROBLEMS = 20;

  /// The failing behaviour; null if it cannot be replayed safely.
  final transient @Nullable Behaviour behaviour;

  private final Kind kind;

  /// The properties by which two failures count as the same during shrinking.
  ///
  /// @param place the action or the driver's method that has failed
  /// @param exception the name of the class of its exception; null if it has thrown none
  private record Kind(String place, @Nullable String exception) implements Serializable {}

  private Divergence(
      String message, @Nullable Behaviour behaviour, Kind kind, @Nullable Throwable cause) {
    super(message, cause, new AtomicBoolean());
    this.behaviour = behaviour;
    this.kind = kind;
  }

  static Divergence of(
      Behaviour behaviour,
      DriverClass driver,
      String place,
      List<String> problems,
      @Nullable Throwable cause) {
    var graph = behaviour.series.spec.graph;
    var lines = new ArrayList<String>();
    lines.add(
        "%s differs from %s after %s:"
            .formatted(driver.name(), graph.name(), Text.count(behaviour.size(), "step")));
    lines.addAll(StepTable.lines(behaviour, edge -> title(driver.command(edge))));
    lines.add(
        behaviour.size() == 0 ? "In the initial state:" : "In step " + behaviour.size() + ":");
    problems.stream().limit(MAX_PROBLEMS).forEach(it -> lines.addAll(StepTable.wrap("  " + it, 4)));
    if (problems.size() > MAX_PROBLEMS) {
      lines.add(Text.format("  and %,d more", problems.size() - MAX_PROBLEMS));
    }
    lines.addAll(StepTable.finalState(behaviour));
    driver
        .replayStatement(behaviour.text(driver::replayed))
        .ifPresent(it -> lines.add("Replay: " + it));
    var kind = new Kind(place, cause == null ? null : cause.getClass().getName());
    return new Divergence(String.join("\n", lines), behaviour, kind, cause);
  }

  /// Whether both failures are in the same action, and are differences or the same exception.
  boolean isLike(Divergence other) {
    return kind.equals(other.kind);
  }

  private static String title(DriverClass.Command command) {
    return command.call() + (command.result() == null ? "" : " -> " + command.result());
  }

  Divergence withNote(String note) {
    return new Divergence(getMessage() + "\n" + note, behaviour, kind, getCause());
  }

  Divergence withoutShrinking() {
    return new Divergence(Objects.requireNonNull(getMessage()), null, kind, getCause());
  }
}
