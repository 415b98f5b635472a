package tern.checker.binding.userclass;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.binding.CommandResult;
import tern.checker.binding.Detail;
import tern.checker.binding.PropertyVerdicts;
import tern.checker.binding.TraceView;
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
import tern.harness.Plain;
import tern.tla.UserError;
import tools.jackson.databind.node.ObjectNode;

/// Implements `tern check` for a user's class: checks its properties, then compares it with its
/// TLA+ spec if it has one.
public final class ClassCheck implements CommandResult {
  private final ClassBinding binding;
  private final PropertyVerdicts<Object, Object> explored;
  private ClassConformance.@Nullable Compared compared;
  private String skipped;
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
    this.skipped =
        tlc == null
            ? "--kernel-only was given"
            : hasSpec ? obstacle(graph) : SpecFile.missing(binding);
    try {
      if (tlc != null && comparison != null && graph.complete() && graph.caught().isEmpty()) {
        this.compared = comparison.run(tlc, deadline.left());
      }
    } catch (UserError | IllegalArgumentException e) {
      if (explored.verdict() != CaseVerdict.VIOLATED) {
        throw e;
      }
      this.skipped = Plain.of(OneLine.of(String.valueOf(e.getMessage())));
    }
    this.seconds = (System.nanoTime() - begin) / 1e9;
  }

  private static String obstacle(StateGraph<?, ?> graph) {
    return graph.complete() ? "the class throws an exception" : "the exploration is incomplete";
  }

  @Override
  public boolean holds() {
    return explored.holds() && !comparisonFails();
  }

  private boolean comparisonFails() {
    return compared != null && !compared.holds();
  }

  @Override
  public Optional<TraceView> counterexample() {
    return explored
        .counterexample()
        .or(() -> compared == null ? Optional.empty() : compared.counterexample());
  }

  @Override
  public String text(Paper paper, Detail detail, Set<String> printed) {
    return explored.text(paper, detail, printed) + comparison(detail);
  }

  private String comparison(Detail detail) {
    return compared == null
        ? "Not compared with a TLA+ spec: " + skipped + "\n"
        : compared.text(Paper.PLAIN, detail, Set.of());
  }

  private CaseVerdict verdict() {
    if (compared != null && compared.differs()) {
      return CaseVerdict.DIFFERENT;
    }
    return comparisonFails() ? CaseVerdict.VIOLATED : explored.verdict();
  }

  @Override
  public ObjectNode json() {
    var json = explored.json().put("verdict", verdict().toString());
    return compared == null
        ? json.putNull("equal").put("notCompared", skipped)
        : json.put("equal", compared.equal()).set("comparison", compared.json());
  }

  /// Returns a JUnit XML report with the cases of the properties, and one for the comparison.
  public String junitXml() {
    var cases = new ArrayList<>(explored.cases());
    var outcome =
        compared == null ? Outcome.SKIPPED : comparisonFails() ? Outcome.FAILURE : Outcome.PASSED;
    cases.add(new PropertyCase("equal to the spec", outcome, OneLine.of(comparison(Detail.FULL))));
    return JUnitXml.of(List.of(new JUnitXml.Suite(binding.name(), binding.name(), seconds, cases)));
  }
}
