package tern.tools.docs;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.SpecActions;
import tern.ceph.model.phases.Edge;
import tern.ceph.model.phases.PhaseMachine;
import tern.ceph.model.phases.Role;
import tern.support.TextFiles;
import tern.tools.coverage.AllModels;

/// Checks the tables in `spec/README.md` that lead from `OneMigration` to the spec and the kernel.
final class MigrationTableTest {
  private static final String SUMMARY =
      TextFiles.read(AllModels.HOME.resolve("spec/OneMigration.tla"));
  private static final String PLACES =
      "\\| \\[`(?<action>\\w+)`]\\((?<module>\\w+).tla\\) \\| (?<java>.*) \\|";
  private static final List<MatchResult> ROWS = rows("\\| `(?<step>\\w+)` \\|.*" + PLACES);

  private static List<MatchResult> rows(String pattern) {
    var text = TextFiles.read(AllModels.HOME.resolve("spec/README.md"));
    return Pattern.compile(pattern).matcher(text).results().toList();
  }

  @Test
  void theFirstTableHasTheNormalStepsInOrder() {
    var normal = SUMMARY.substring(SUMMARY.indexOf("Lock \\/"), SUMMARY.indexOf("\\/ Cancel"));
    assertEquals(
        Pattern.compile("\\W+").splitAsStream(normal).toList(),
        ROWS.stream().map(it -> it.group("step")).distinct().toList());
  }

  @Test
  void eachActionHasItsModuleAndMethod() {
    var actions = SpecActions.read(AllModels.HOME.resolve("spec"));
    var methods = KernelMethods.read(AllModels.HOME);
    for (var row : rows(PLACES)) {
      var method = requireNonNull(methods.get(row.group("action")));
      assertEquals(requireNonNull(actions.get(row.group("action"))).module(), row.group("module"));
      assertEquals(
          "[`%s.%s`](../%s)".formatted(method.type(), method.name(), method.file()),
          row.group("java"));
    }
  }

  /// The last step changes no phase. `WholeMigrationTest` shows its effect on the journal.
  @Test
  @Tag("exhaustive")
  void eachActionChangesThePhaseAsItsStepDoes() {
    Set<Edge> edges = AllModels.coverage().edges(Protocol.SEED);
    for (var row : ROWS.subList(0, ROWS.size() - 1)) {
      var call =
          "(?s)\n"
              + row.group("step")
              + " *==.*?\\b(?<role>Ex|Im)\\w*\\(\\{(?<from>.*?)}.*?}, *(?<to>\"\\w+\")";
      var step = Pattern.compile(call).matcher(SUMMARY).results().findFirst().orElseThrow();
      var role = step.group("role").equals("Ex") ? Role.EXPORTER : Role.IMPORTER;
      assertTrue(
          Stream.of(step.group("from").split(", "))
              .map(
                  from -> new Edge(role, phase(from), phase(step.group("to")), row.group("action")))
              .anyMatch(edges::contains),
          row.group());
    }
  }

  /// Only the phases in upper case are those of a migration in progress.
  private static String phase(String quoted) {
    return quoted.matches("\"[A-Z]+\"") ? quoted.replace("\"", "") : PhaseMachine.NONE;
  }
}
