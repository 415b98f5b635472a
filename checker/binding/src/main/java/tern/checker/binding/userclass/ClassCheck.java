package tern.checker.binding.userclass;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.binding.CommandResult;
import tern.checker.binding.report.CaseVerdict;
import tern.checker.binding.report.Deadline;
import tern.checker.binding.report.JUnitXml;
import tern.checker.binding.report.PropertyCase;
import tern.checker.binding.report.PropertyCase.Outcome;
import tern.checker.conform.ComparisonOptions;
import tern.checker.engine.Limits;
import tern.checker.engine.StateGraph;
import tern.checker.tlc.TlcJar;
import tern.harness.OneLine;
import tern.harness.Paper;
import tern.tla.UserError;
import tools.jackson.databind.node.ObjectNode;

/// Implements `tern check` for a user's class: checks its properties, then compares it with its
/// TLA+ spec if it has one.
public final class ClassCheck {
  private final ClassBinding binding;
  private final CommandResult explored;
  private final @Nullable CommandResult compared;
  private final String skipped;
  private final double seconds;

  /// Checks the class's properties, and compares the class with its TLA+ spec if it has one.
  ///
  /// @param search explores the class within `limits`
  /// @param tlc the jar of the TLC model checker, or null to skip the comparison with the spec
  /// @param module the TLA+ file, or null to search the default locations
  public ClassCheck(
      ClassBinding binding,
      Limits limits,
      Supplier<StateGraph<Object, Object>> search,
      @Nullable TlcJar tlc,
      @Nullable Path module,
      ComparisonOptions options) {
    long begin = System.nanoTime();
    var deadline = Deadline.in(limits.time());
    boolean hasSpec =
        module != null
            || !options.equals(ComparisonOptions.DEFAULT)
            || !binding.module().isEmpty()
            || SpecFile.find(binding).isPresent();
    if (binding.symmetry() && tlc != null && hasSpec) {
      throw new UserError(
          "the comparison with a spec needs every state: remove --symmetry, or add --kernel-only");
    }
    var comparison = tlc != null && hasSpec ? new ClassConformance(binding, module, options) : null;
    var graph = search.get();
    this.binding = binding;
    this.explored = binding.evaluate(graph, limits, 0);
    this.compared =
        tlc != null && comparison != null && graph.complete() && graph.caught().isEmpty()
            ? comparison.run(tlc, deadline.left())
            : null;
    this.skipped =
        tlc == null
            ? "--kernel-only was given"
            : hasSpec ? obstacle(graph) : SpecFile.missing(binding);
    this.seconds = (System.nanoTime() - begin) / 1e9;
  }

  private static String obstacle(StateGraph<?, ?> graph) {
    return graph.complete() ? "the class throws an exception" : "the exploration is incomplete";
  }

  /// Returns the combined result of checking the class's properties and of comparing the class with
  /// its TLA+ spec.
  public CommandResult result() {
    return new CommandResult(
        () -> explored.holds().getAsBoolean() && !comparisonFails(),
        paper -> explored.text().apply(paper) + comparison(),
        this::json,
        () ->
            explored
                .counterexample()
                .get()
                .or(() -> compared == null ? Optional.empty() : compared.counterexample().get()),
        "");
  }

  private boolean comparisonFails() {
    return compared != null && !compared.holds().getAsBoolean();
  }

  private String comparison() {
    if (compared == null) {
      return "Not compared with a TLA+ spec: " + skipped + "\n";
    }
    return compared.text().apply(Paper.PLAIN);
  }

  private ObjectNode json() {
    var json = explored.json().get();
    var comparison = compared == null ? null : compared.json().get();
    var verdict = json.get("complete").asBoolean() ? CaseVerdict.HOLDS : CaseVerdict.UNFINISHED;
    if (comparison != null && comparison.has("story")) {
      verdict = CaseVerdict.DIFFERENT;
    } else if (comparisonFails() || !json.get("violations").isEmpty()) {
      verdict = CaseVerdict.VIOLATED;
    }
    json.put("verdict", verdict.toString());
    return comparison == null
        ? json.putNull("equal").put("notCompared", skipped)
        : json.set("equal", comparison.get("equal")).set("comparison", comparison);
  }

  /// Returns the results as a JUnit XML report. Each property is a test case, and so is the
  /// comparison with the spec. A violation that belongs to no property, such as a node's fatal
  /// failure, adds another test case.
  public String junitXml() {
    var json = explored.json().get();
    var cases = new LinkedHashMap<String, PropertyCase>();
    for (var property : json.get("properties")) {
      var name = property.get("name").asString();
      var outcome = property.get("decided").asBoolean() ? Outcome.PASSED : Outcome.SKIPPED;
      cases.put(name, new PropertyCase(name, outcome, ""));
    }
    for (var violation : json.get("violations")) {
      var name = violation.get("property").asString();
      cases.put(name, new PropertyCase(name, Outcome.FAILURE, violation.get("what").asString()));
    }
    var outcome =
        compared == null ? Outcome.SKIPPED : comparisonFails() ? Outcome.FAILURE : Outcome.PASSED;
    cases.put("", new PropertyCase("equal to the spec", outcome, OneLine.of(comparison())));
    return JUnitXml.of(
        List.of(
            new JUnitXml.Suite(
                binding.name(), binding.name(), seconds, List.copyOf(cases.values()))));
  }
}
