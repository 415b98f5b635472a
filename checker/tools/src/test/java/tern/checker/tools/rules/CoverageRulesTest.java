package tern.checker.tools.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.checker.tools.coverage.AllModels;
import tern.checker.tools.coverage.RuleReport;
import tern.checker.tools.rules.CoverageRule.Proof;

final class CoverageRulesTest {
  private static final Pattern ID = Pattern.compile("[a-z]+(-[a-z]+)*(\\.[a-z]+(-[a-z]+)*)*");
  private static final Reasons REASONS =
      Reasons.read(AllModels.HOME.resolve("spec/coverage/rows.json"));

  @Test
  @Tag("exhaustive")
  void everyRowIsTakenOrHasAReasonAndNoneHasBoth() {
    assertEquals(List.of(), RuleReport.of(AllModels.coverage(), REASONS).problems());
  }

  @Test
  void everyRowWithoutAPredicateHasAReason() {
    for (var row : CoverageRules.byId().values()) {
      assertTrue(!(row.proof() instanceof Proof.None) || REASONS.of(row).isPresent(), row.id());
    }
  }

  @Test
  void everyRuleHasAValidIdAndAOneLineDescription() {
    for (var row : CoverageRules.byId().values()) {
      assertTrue(ID.matcher(row.id()).matches(), row.id());
      assertTrue(row.words().endsWith(".") && row.words().length() <= 160, row.words());
    }
  }

  @Test
  void everySectionHasRowsAndTheyComeInItsOrder() {
    var sections = CoverageRules.byId().values().stream().map(CoverageRule::section).distinct();
    assertEquals(List.of(Section.values()), sections.toList());
  }

  @Test
  void noRowHasTwoReasons() {
    var named = REASONS.reasons().stream().flatMap(reason -> reason.rows().stream()).toList();
    assertEquals(named.size(), new TreeSet<>(named).size());
  }
}
