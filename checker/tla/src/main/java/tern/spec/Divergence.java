package tern.spec;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Text;
import tern.checker.value.Diff;
import tern.checker.value.Difference;
import tern.checker.value.Value;
import tern.spec.LazyGraph.Edge;
import tern.tla.support.Excerpt;

/// The failure of a test: a behaviour at whose end the code differs from the spec.
final class Divergence extends AssertionError {
  private static final long serialVersionUID = 1;

  /// The number of characters after which the changes of a step are cut off.
  private static final int WIDTH = 100;

  private static final int MAX_PROBLEMS = 20;

  /// The failing behaviour; null if it cannot be replayed safely.
  final transient @Nullable Behaviour behaviour;

  /// The action or method that has failed, followed by the class of its exception, if any.
  private final String kind;

  private Divergence(
      String message, @Nullable Behaviour behaviour, String kind, @Nullable Throwable cause) {
    super(message, cause);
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
    var rows =
        new ArrayList<>(
            List.of(List.of("Init", Excerpt.of(behaviour.start.state.toString(), 4 * WIDTH))));
    for (var edge : behaviour.edges) {
      var command = driver.command(edge);
      var result = command.result() == null ? "" : " -> " + command.result();
      rows.add(List.of(command.call() + result, Excerpt.of(changes(edge), WIDTH)));
    }
    int width = rows.stream().mapToInt(it -> it.getFirst().length()).max().orElseThrow();
    for (int i = 0; i < rows.size(); i++) {
      var row = rows.get(i);
      lines.add(
          Text.format("%4d  %-" + width + "s  %s", i, row.getFirst(), row.getLast())
              .stripTrailing());
    }
    lines.add(
        behaviour.size() == 0 ? "In the initial state:" : "In step " + behaviour.size() + ":");
    problems.stream().limit(MAX_PROBLEMS).forEach(it -> lines.add("  " + it));
    if (problems.size() > MAX_PROBLEMS) {
      lines.add(Text.format("  and %,d more", problems.size() - MAX_PROBLEMS));
    }
    driver
        .replay(behaviour.text(edge -> driver.command(edge).call()))
        .ifPresent(it -> lines.add("Replay: " + it));
    var kind = cause == null ? place : place + " " + cause.getClass().getName();
    return new Divergence(String.join("\n", lines), behaviour, kind, cause);
  }

  /// Whether both failures are in the same action, and are differences or the same exception.
  boolean isLike(Divergence other) {
    return kind.equals(other.kind);
  }

  /// Returns the new values that an edge gives to the spec's variables.
  private static String changes(Edge edge) {
    return Diff.between(edge.from.state, edge.to.state).stream()
        .map(Divergence::change)
        .collect(Collectors.joining(", "));
  }

  private static String change(Difference it) {
    if (!it.path().endsWith("{}")) {
      return it.path() + (it.right() == null ? " removed" : " = " + it.right());
    }
    return it.path().replace("{}", "") + part(" - ", it.left()) + part(" + ", it.right());
  }

  private static String part(String label, @Nullable Value set) {
    return Value.set().equals(set) ? "" : label + set;
  }

  /// Describes a difference whose left side is the spec, and whose right side is the code.
  static String describe(Difference it) {
    if (it.path().endsWith("{}")) {
      return it.path().replace("{}", ":")
          + (part("; only the spec has ", it.left()) + part("; only the code has ", it.right()))
              .substring(1);
    }
    return "%s: %s in the spec, %s in the code"
        .formatted(
            it.path(),
            Objects.toString(it.left(), "absent"),
            Objects.toString(it.right(), "absent"));
  }

  Divergence withNote(String note) {
    return new Divergence(getMessage() + "\n" + note, behaviour, kind, getCause());
  }

  Divergence withoutShrinking() {
    return new Divergence(Objects.requireNonNull(getMessage()), null, kind, getCause());
  }
}
