package tern.checker.tools.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import tern.checker.tools.rules.CoverageRule.Proof;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;

/// A builder for a list of protocol rules that the models should exercise ([CoverageRule]), grouped
/// into sections.
final class RuleListBuilder {
  private final List<CoverageRule> rows = new ArrayList<>();
  private String section = "";

  /// Sets the section number for the rules that are added next.
  RuleListBuilder section(String number) {
    section = number;
    return this;
  }

  /// Adds a protocol rule to the coverage table. A step of one rank exercises the rule if it has
  /// this type of event and satisfies `taken`.
  RuleListBuilder step(
      String id, String words, Class<? extends Event> event, Predicate<RankStep> taken) {
    return add(id, words, new Proof.OfRank(event, taken));
  }

  /// Adds a protocol rule about exports to the coverage table. A step exercises the rule if an
  /// export was in `phase`, and the step's effect on that export satisfies `taken`.
  <E extends Export> RuleListBuilder export(
      String id,
      String words,
      Class<E> phase,
      Class<? extends Event> event,
      Predicate<ExportStep> taken) {
    return step(id, words, event, step -> step.anExport(phase, taken));
  }

  /// Adds a protocol rule about imports to the coverage table. A step exercises the rule if an
  /// import was in `phase`, and the step's effect on that import satisfies `taken`.
  <I extends Import> RuleListBuilder imported(
      String id,
      String words,
      Class<I> phase,
      Class<? extends Event> event,
      Predicate<ImportStep> taken) {
    return step(id, words, event, step -> step.anImport(phase, taken));
  }

  /// Adds a protocol rule to the coverage table. A step exercises the rule if this assertion fails
  /// in the step.
  RuleListBuilder assertion(String id, String words, Assertion assertion) {
    return add(id, words, new Proof.OfAssertion(assertion));
  }

  /// Adds a protocol rule to the coverage table. A step exercises the rule if it satisfies `taken`,
  /// which may inspect the state of the whole cluster.
  RuleListBuilder cluster(
      String id, String words, Class<? extends Event> event, Predicate<ClusterStep> taken) {
    return add(id, words, new Proof.OfCluster(event, taken));
  }

  /// Adds a protocol rule that no step can exercise. Such a rule needs a reason in
  /// `spec/coverage/rows.json`.
  RuleListBuilder none(String id, String words) {
    return add(id, words, new Proof.None());
  }

  private RuleListBuilder add(String id, String words, Proof proof) {
    rows.add(new CoverageRule(id, section, words, proof));
    return this;
  }

  List<CoverageRule> rows() {
    return List.copyOf(rows);
  }
}
