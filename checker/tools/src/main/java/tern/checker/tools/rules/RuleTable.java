package tern.checker.tools.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.checker.tools.rules.CoverageRule.Proof;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;

/// A list of protocol rules that the models should exercise ([CoverageRule]), grouped into
/// sections. A subclass adds its rules in its constructor.
abstract class RuleTable {
  final List<CoverageRule> rules = new ArrayList<>();

  /// Adds rules that a step of a rank can exercise, whatever its event.
  final Trigger onAnyStep = on(Event.AtRank.class);

  /// Adds rules that a rank can exercise when it handles a new MDS map.
  final Trigger onNewMap = on(Event.HandleMdsMap.class);

  private @Nullable Section section;

  /// Sets the section of the rules that are added next.
  final void section(Section next) {
    section = next;
  }

  /// Returns the means of adding rules that only a step with this type of event can exercise.
  final Trigger on(Class<? extends Event> event) {
    return new Trigger(this, event);
  }

  /// Adds a rule that a step exercises if this assertion fails in the step.
  final void assertion(String id, String words, Assertion assertion) {
    add(id, words, new Proof.OfAssertion(assertion));
  }

  /// Adds a rule that no step can exercise. Such a rule needs a reason in
  /// `spec/coverage/rows.json`.
  final void unexercisable(String id, String words) {
    add(id, words, new Proof.None());
  }

  private void add(String id, String words, Proof proof) {
    rules.add(new CoverageRule(id, Objects.requireNonNull(section), words, proof));
  }

  /// Adds the rules for one type of event to a table.
  record Trigger(RuleTable table, Class<? extends Event> event) {
    /// Adds a rule that a step of one rank exercises if it satisfies `taken`.
    Trigger rule(String id, String words, Predicate<RankStep> taken) {
      table.add(id, words, new Proof.OfRank(event, taken));
      return this;
    }

    /// Adds a rule about exports. A step exercises the rule if an export was in `phase`, and the
    /// step's effect on that export satisfies `taken`.
    Trigger exportRule(
        String id, String words, Class<? extends Export> phase, Predicate<ExportStep> taken) {
      return rule(id, words, step -> step.anExport(phase, taken));
    }

    /// Adds a rule about imports. A step exercises the rule if an import was in `phase`, and the
    /// step's effect on that import satisfies `taken`.
    Trigger importRule(
        String id, String words, Class<? extends Import> phase, Predicate<ImportStep> taken) {
      return rule(id, words, step -> step.anImport(phase, taken));
    }

    /// Adds a rule that a step exercises if it satisfies `taken`, which may inspect the state of
    /// the whole cluster.
    Trigger clusterRule(String id, String words, Predicate<ClusterStep> taken) {
      table.add(id, words, new Proof.OfCluster(event, taken));
      return this;
    }
  }
}
