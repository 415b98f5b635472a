package tern.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tern.support.UserError;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The standard output of a [Driver]: a line of JSON for each step, and then one for the run's
/// result or for an error. The JVM may add lines of its own, such as a stack trace.
final class DriverOutput {
  /// The kinds of line. Each is an object with one field.
  private enum Kind {
    STEP,
    RUN,
    ERROR;

    final String field = name().toLowerCase(Locale.ROOT);

    void print(Object value) {
      System.out.println(JsonMapper.shared().writeValueAsString(Map.of(field, value)));
    }

    boolean matches(String line) {
      return line.startsWith("{\"" + field + "\":");
    }

    JsonNode value(String line) {
      return JsonMapper.shared().readTree(line).path(field);
    }
  }

  private DriverOutput() {}

  static void printStep(String step) {
    Kind.STEP.print(step);
  }

  static void printResult(PlanResult result) {
    Kind.RUN.print(result);
  }

  static void printError(UserError error) {
    Kind.ERROR.print(String.valueOf(error.getMessage()));
  }

  /// Reads a driver's output to its end, and passes each step to `steps` at once.
  static PlanResult read(Stream<String> lines, Consumer<String> steps) {
    Optional<PlanResult> run = Optional.empty();
    var other = new ArrayList<String>();
    for (var rest = lines.iterator(); rest.hasNext(); ) {
      var line = rest.next();
      if (Kind.STEP.matches(line)) {
        steps.accept(Kind.STEP.value(line).asString());
      } else if (Kind.RUN.matches(line)) {
        run = Optional.of(JsonMapper.shared().treeToValue(Kind.RUN.value(line), PlanResult.class));
      } else if (Kind.ERROR.matches(line)) {
        throw new UserError(Kind.ERROR.value(line).asString());
      } else {
        other.add(line);
      }
    }
    return run.orElseThrow(() -> noVerdict(other));
  }

  /// Explains a missing result by the driver's other lines.
  private static RuntimeException noVerdict(List<String> lines) {
    boolean hasStackTrace = lines.stream().anyMatch(line -> line.startsWith("\tat "));
    if (hasStackTrace) {
      return new IllegalStateException(String.join("\n", lines));
    }
    return new UserError(
        "the cluster ended without a verdict, perhaps for lack of memory: free some, or lower"
            + " --jobs"
            + (lines.isEmpty() ? "" : " (" + lines.getLast() + ")"));
  }
}
