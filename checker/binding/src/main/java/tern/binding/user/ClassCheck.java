package tern.binding.user;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.binding.CommandResult;
import tern.binding.Detail;
import tern.binding.PropertyVerdicts;
import tern.binding.TraceView;
import tern.binding.report.CaseVerdict;
import tern.binding.report.Deadline;
import tern.binding.report.JUnitXml;
import tern.binding.report.PropertyCase;
import tern.binding.report.PropertyCase.Outcome;
import tern.checker.conform.ComparisonOptions;
import tern.engine.explore.Limits;
import tern.engine.report.Paper;
import tern.engine.text.Doubt;
import tern.engine.text.OneLine;
import tern.engine.text.Plain;
import tern.engine.verdict.Judgement;
import tern.harness.Result;
import tern.harness.Verdict;
import tern.support.UserError;
import tern.tla.tlc.TlcJar;
import tools.jackson.databind.node.ObjectNode;

/// The result of `tern check` for a user's class: the verdicts on its properties, and the
/// comparison with its TLA+ spec if it has one.
public final class ClassCheck implements CommandResult {
  private final ClassBinding binding;
  private final PropertyVerdicts<Object, Object> explored;
  private final Comparison comparison;
  private final double seconds;

  /// The comparison with the spec, or the reason why there was none.
  private sealed interface Comparison {}

  private record Done(ClassConformance.Compared result) implements Comparison {}

  private record Skipped(String reason) implements Comparison {}

  private ClassCheck(
      ClassBinding binding,
      PropertyVerdicts<Object, Object> explored,
      Comparison comparison,
      long beginNanos) {
    this.binding = binding;
    this.explored = explored;
    this.comparison = comparison;
    this.seconds = (System.nanoTime() - beginNanos) / 1e9;
  }

  /// Runs the search and checks the class's properties, as `--kernel-only` asks.
  ///
  /// @param search runs the binding's check
  public static ClassCheck runWithoutTlc(
      ClassBinding binding, Supplier<Result<Object, Object>> search) {
    return runWithoutComparison(binding, search, "--kernel-only was given");
  }

  /// Runs the search, checks the class's properties, and compares the class with its TLA+ spec if
  /// it has one.
  ///
  /// @param search runs the binding's check within `limits`
  /// @param module the TLA+ file, or null to search the default locations
  public static ClassCheck run(
      ClassBinding binding,
      Limits limits,
      Supplier<Result<Object, Object>> search,
      TlcJar tlc,
      @Nullable Path module,
      ComparisonOptions options) {
    long begin = System.nanoTime();
    var deadline = Deadline.in(limits.time());
    boolean hasSpec =
        module != null
            || !options.equals(ComparisonOptions.DEFAULT)
            || binding.declaredModule().isPresent()
            || SpecFile.find(binding).isPresent();
    if (!hasSpec) {
      return runWithoutComparison(binding, search, SpecFile.missing(binding));
    }
    if (!binding.reductionOptions().isEmpty()) {
      throw new UserError(
          "the comparison with a spec needs every state: remove %s, or add --kernel-only"
              .formatted(String.join(" and ", binding.reductionOptions())));
    }
    // A missing file is reported here, before the search.
    var conformance = new ClassConformance(binding, module, options);
    var explored =
        binding
            .verdicts(search.get())
            .withCaveat(
                "A reduction needs --kernel-only, which skips the comparison with the spec.");
    var comparison = compare(explored, () -> conformance.run(tlc, deadline.left()));
    return new ClassCheck(binding, explored, comparison, begin);
  }

  private static ClassCheck runWithoutComparison(
      ClassBinding binding, Supplier<Result<Object, Object>> search, String reason) {
    long begin = System.nanoTime();
    var explored = binding.verdicts(search.get());
    return new ClassCheck(binding, explored, new Skipped(reason), begin);
  }

  /// Runs the comparison if the class has been explored completely. An error in the comparison does
  /// not hide a violation that the search has found.
  private static Comparison compare(
      PropertyVerdicts<Object, Object> explored, Supplier<ClassConformance.Compared> run) {
    var graph = explored.result().graph();
    if (!graph.complete()) {
      return new Skipped("the exploration is incomplete");
    }
    if (!graph.caught().isEmpty()) {
      return new Skipped("the class throws an exception");
    }
    try {
      return new Done(run.get());
    } catch (UserError | IllegalArgumentException e) {
      if (!explored.judgement().isViolated()) {
        throw e;
      }
      return new Skipped(Plain.of(OneLine.of(String.valueOf(e.getMessage()))));
    }
  }

  @Override
  public Judgement judgement() {
    var own = explored.judgement();
    // The comparison is a question of its own, so a class that has one needs no property.
    return comparison instanceof Done(var result)
        ? own.without(Doubt.NO_PROPERTY).and(result.judgement())
        : own;
  }

  @Override
  public Optional<TraceView> counterexample() {
    return explored
        .counterexample()
        .or(() ->
            comparison instanceof Done(var result) ? result.counterexample() : Optional.empty());
  }

  @Override
  public String text(Paper paper, Detail detail) {
    return explored.violations(paper) + summary(paper, detail);
  }

  @Override
  public String summary(Paper paper, Detail detail) {
    return explored.summary(paper, detail) + comparisonText(detail);
  }

  private String comparisonText(Detail detail) {
    return switch (comparison) {
      case Done(var result) -> result.text(Paper.PLAIN, detail);
      case Skipped(var reason) -> "Not compared with a TLA+ spec: " + reason + "\n";
    };
  }

  /// Returns the value of the JSON field `verdict`, which ignores doubts.
  private CaseVerdict caseVerdict() {
    if (comparison instanceof Done(var result) && result.differs()) {
      return CaseVerdict.DIFFERENT;
    } else if (judgement().isViolated()) {
      return CaseVerdict.VIOLATED;
    }
    return explored.result().graph().complete() ? CaseVerdict.HOLDS : CaseVerdict.UNFINISHED;
  }

  @Override
  public ObjectNode json() {
    var json = explored.json().put("verdict", caseVerdict().toString());
    return switch (comparison) {
      case Done(var result) -> json.put("equal", result.equal()).set("comparison", result.json());
      case Skipped(var reason) -> json.putNull("equal").put("notCompared", reason);
    };
  }

  /// Returns a JUnit XML report with the cases of the properties, and one for the comparison.
  public String junitXml() {
    var cases = new ArrayList<>(explored.cases());
    var outcome =
        switch (comparison) {
          case Done(var result) ->
              switch (result.judgement().verdict()) {
                case PASSED -> Outcome.PASSED;
                case VIOLATED -> Outcome.FAILURE;
                case NOT_DECIDED -> Outcome.SKIPPED;
              };
          case Skipped _ -> Outcome.SKIPPED;
        };
    var message = OneLine.of(comparisonText(Detail.FULL));
    cases.add(new PropertyCase("equal to the spec", outcome, message));
    if (judgement().verdict() == Verdict.NOT_DECIDED) {
      cases.add(
          new PropertyCase("everything is decided", Outcome.ERROR, judgement().reasonOfCommand()));
    }
    return JUnitXml.of(List.of(new JUnitXml.Suite(binding.name(), binding.name(), seconds, cases)));
  }
}
