package tern.checker.rows;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import tern.checker.rows.Row.Proof;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;

/// A builder for a list of coverage rows, grouped into sections.
final class Table {
  private final List<Row> rows = new ArrayList<>();
  private String section = "";

  /// Sets the section of the rows that are added next.
  Table section(String number) {
    section = number;
    return this;
  }

  /// Adds a row that is covered by a matching step of one rank.
  Table step(String id, String words, Class<? extends Event> event, Predicate<RankStep> taken) {
    return add(id, words, new Proof.OfRank(event, taken));
  }

  /// Adds a row that is covered by a step with a matching effect on an export in this phase.
  <E extends Export> Table export(
      String id,
      String words,
      Class<E> phase,
      Class<? extends Event> event,
      Predicate<ExportStep> taken) {
    return step(id, words, event, step -> step.anExport(phase, taken));
  }

  /// Adds a row that is covered by a step with a matching effect on an import in this phase.
  <I extends Import> Table imported(
      String id,
      String words,
      Class<I> phase,
      Class<? extends Event> event,
      Predicate<ImportStep> taken) {
    return step(id, words, event, step -> step.anImport(phase, taken));
  }

  /// Adds a row that is covered by a step in which this assertion fails.
  Table assertion(String id, String words, Assertion assertion) {
    return add(id, words, new Proof.OfAssertion(assertion));
  }

  /// Adds a row whose predicate needs the state of the whole cluster.
  Table cluster(
      String id, String words, Class<? extends Event> event, Predicate<ClusterStep> taken) {
    return add(id, words, new Proof.OfCluster(event, taken));
  }

  /// Adds a row that no step can cover, and that therefore needs a reason in
  /// `spec/coverage/rows.json`.
  Table none(String id, String words) {
    return add(id, words, new Proof.None());
  }

  private Table add(String id, String words, Proof proof) {
    rows.add(new Row(id, section, words, proof));
    return this;
  }

  List<Row> rows() {
    return List.copyOf(rows);
  }
}
