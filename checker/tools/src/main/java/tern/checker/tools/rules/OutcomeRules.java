package tern.checker.tools.rules;

import java.util.Set;
import tern.kernel.Dir;
import tern.kernel.Event.Halt;
import tern.kernel.Event.SurviveJournal;
import tern.kernel.Message.MExportDirFinish;
import tern.kernel.Rank;
import tern.kernel.cluster.Network;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.journal.Entry;

/// The rules for a crash of the exporter or the importer, one for each combination of their phases.
/// Each [CoverageRule] is one rule that the models should exercise. A rule's description states the
/// required outcome, but its predicate checks only that the crash occurs. `tern killpoints` checks
/// the outcome.
final class OutcomeRules extends RuleTable {
  OutcomeRules() {
    section(Section.FAILURE);
    exporter();
    importer();
    both();
  }

  private void exporter() {
    exporterHalts(
        "early",
        "before the importer is in PREPPED: the exporter keeps the subtree.",
        Set.of(Export.Discovering.class, Export.Freezing.class, Export.Prepping.class),
        Set.of(Import.Discovering.class, Import.Discovered.class, Import.Prepping.class));
    exporterHalts(
        "prepping-prepped",
        "in PREPPING, with the importer in PREPPED: the exporter keeps the subtree, and the"
            + " importer notifies the bystanders.",
        Set.of(Export.Prepping.class),
        Set.of(Import.Prepped.class));
    exporterHalts(
        "warning-prepped",
        "in WARNING, with the importer in PREPPED: the exporter keeps the subtree, and the"
            + " importer notifies the bystanders.",
        Set.of(Export.Warning.class),
        Set.of(Import.Prepped.class));
    exporterHalts(
        "exporting-prepped",
        "in EXPORTING, with the importer in PREPPED: the exporter keeps the subtree, and the"
            + " importer notifies the bystanders.",
        Set.of(Export.Exporting.class),
        Set.of(Import.Prepped.class));
    exporterHalts(
        "exporting-logging-start",
        "in EXPORTING, with the importer in LOGGINGSTART: the exporter keeps the subtree, and"
            + " the importer journals the failure.",
        Set.of(Export.Exporting.class),
        Set.of(Import.LoggingStart.class));
    exporterHalts(
        "exporting-acking",
        "in EXPORTING, with the importer in ACKING: the exporter keeps the subtree, and claims"
            + " it in its resolve message.",
        Set.of(Export.Exporting.class),
        Set.of(Import.Acking.class));
    exporterHalts(
        "logging-finish-acking",
        "in LOGGINGFINISH, with the importer in ACKING: the exporter keeps the subtree unless"
            + " its EExport turns out to be durable.",
        Set.of(Export.LoggingFinish.class),
        Set.of(Import.Acking.class));
    on(SurviveJournal.class)
        .clusterRule(
            "outcome.exporter.durable-acking",
            "The exporter has crashed, and its EExport turns out to be durable: the importer gets"
                + " the subtree.",
            OutcomeRules::makesExportDurable);
    exporterHalts(
        "notifying-acking",
        "in NOTIFYING, with the importer in ACKING: the importer gets the subtree, and"
            + " notifies the bystanders.",
        Set.of(Export.Notifying.class),
        Set.of(Import.Acking.class));
    exporterHalts(
        "notifying-finishing",
        "in NOTIFYING, with the importer in FINISHING: the importer gets the subtree, and ends"
            + " the import immediately.",
        Set.of(Export.Notifying.class),
        Set.of(Import.Finishing.class));
    section(Section.FAILURE_DETAILS);
    on(Halt.class)
        .clusterRule(
            "outcome.exporter.done-acking",
            "The exporter crashes while its last MExportDirFinish is in flight to an importer in"
                + " ACKING: the importer gets the subtree.",
            step -> haltsAfterExport(step, Import.Acking.class))
        .clusterRule(
            "outcome.exporter.done-finishing",
            "The exporter crashes while its last MExportDirFinish is in flight to an importer in"
                + " FINISHING: the importer gets the subtree.",
            step -> haltsAfterExport(step, Import.Finishing.class));
    section(Section.FAILURE);
  }

  private void exporterHalts(
      String id, String words, Set<Class<?>> exports, Set<Class<?>> imports) {
    on(Halt.class)
        .clusterRule(
            "outcome.exporter." + id,
            "The exporter crashes " + words,
            step ->
                step.event() instanceof Halt(var r)
                    && step.rank(r)
                        .exports()
                        .keysIterator()
                        .exists(d ->
                            isInPhases(
                                step, d, r, step.rank(r).exportOf(d).peer(), exports, imports)));
  }

  /// Whether `d` is migrating from `exporter` to `importer`, with the export in one of the phases
  /// `exports`, and the import in one of the phases `imports`.
  private static boolean isInPhases(
      ClusterStep step,
      Dir d,
      Rank exporter,
      Rank importer,
      Set<Class<?>> exports,
      Set<Class<?>> imports) {
    return step.rank(exporter)
            .exports()
            .get(d)
            .exists(e -> e.peer().equals(importer) && exports.contains(e.getClass()))
        && step.rank(importer)
            .imports()
            .get(d)
            .exists(i -> i.peer().equals(exporter) && imports.contains(i.getClass()));
  }

  /// Whether the step makes the `EExport` of a crashed exporter durable, while its importer is in
  /// `ACKING`.
  private static boolean makesExportDurable(ClusterStep step) {
    return step.event() instanceof SurviveJournal(var r)
        && step.rank(r).journal().head() instanceof Entry.EExport entry
        && step.before()
            .mds()
            .values()
            .exists(importer ->
                importer
                    .imports()
                    .get(entry.dir())
                    .exists(i -> i instanceof Import.Acking && i.peer().equals(r)));
  }

  /// Whether the step crashes an exporter that has ended its export, while its last
  /// `MExportDirFinish` is in flight to an importer in `phase`.
  private static boolean haltsAfterExport(ClusterStep step, Class<? extends Import> phase) {
    return step.event() instanceof Halt(var r)
        && step.before()
            .mds()
            .values()
            .exists(importer ->
                importer
                    .imports()
                    .filterValues(i -> i.peer().equals(r) && phase.isInstance(i))
                    .keysIterator()
                    .exists(d ->
                        !step.rank(r).exports().containsKey(d)
                            && hasLastFinishInFlight(step, r, importer.rank(), d)));
  }

  private static boolean hasLastFinishInFlight(ClusterStep step, Rank from, Rank to, Dir d) {
    return Network.channel(step.before().net(), from, to)
        .exists(m -> m instanceof MExportDirFinish f && f.last() && f.dir().equals(d));
  }

  private void importer() {
    importerHalts(
        "early",
        "before the exporter is in WARNING: the exporter keeps the subtree.",
        Set.of(
            Import.Discovering.class,
            Import.Discovered.class,
            Import.Prepping.class,
            Import.Prepped.class),
        Set.of(Export.Discovering.class, Export.Freezing.class, Export.Prepping.class));
    importerHalts(
        "prepped-warning",
        "in PREPPED, with the exporter in WARNING: the exporter keeps the subtree, and"
            + " notifies the warned bystanders.",
        Set.of(Import.Prepped.class),
        Set.of(Export.Warning.class));
    importerHalts(
        "logging-start-exporting",
        "in LOGGINGSTART, with the exporter in EXPORTING: the exporter takes the subtree back,"
            + " and claims it in its resolve message.",
        Set.of(Import.LoggingStart.class),
        Set.of(Export.Exporting.class));
    importerHalts(
        "acking-exporting",
        "in ACKING, with the exporter in EXPORTING: the exporter takes the subtree back, and"
            + " claims it in its resolve message.",
        Set.of(Import.Acking.class),
        Set.of(Export.Exporting.class));
    importerHalts(
        "acking-logging-finish",
        "in ACKING, with the exporter in LOGGINGFINISH: the importer gets the subtree, because"
            + " no other rank claims it.",
        Set.of(Import.Acking.class),
        Set.of(Export.LoggingFinish.class));
    importerHalts(
        "acking-notifying",
        "in ACKING, with the exporter in NOTIFYING: the importer gets the subtree, because no"
            + " other rank claims it.",
        Set.of(Import.Acking.class),
        Set.of(Export.Notifying.class));
    importerHalts(
        "finishing-notifying",
        "in FINISHING, with the exporter in NOTIFYING: the importer gets the subtree, because"
            + " no other rank claims it.",
        Set.of(Import.Finishing.class),
        Set.of(Export.Notifying.class));
    section(Section.FAILURE_DETAILS);
    importerHalts(
        "prepped-exporting",
        "in PREPPED, while the subtree is in flight to it: the exporter takes the subtree"
            + " back.",
        Set.of(Import.Prepped.class),
        Set.of(Export.Exporting.class));
    section(Section.FAILURE);
  }

  private void importerHalts(
      String id, String words, Set<Class<?>> imports, Set<Class<?>> exports) {
    on(Halt.class)
        .clusterRule(
            "outcome.importer." + id,
            "The importer crashes " + words,
            step ->
                step.event() instanceof Halt(var r)
                    && step.rank(r)
                        .imports()
                        .keysIterator()
                        .exists(
                            d -> isInPhases(step, d, exporterOf(step, r, d), r, exports, imports)));
  }

  /// Returns the rank from which `importer` is importing `d`.
  private static Rank exporterOf(ClusterStep step, Rank importer, Dir d) {
    return step.rank(importer).imports().get(d).get().peer();
  }

  private void both() {
    on(Halt.class)
        .clusterRule(
            "outcome.both.durable",
            "Exporter and importer have both crashed, and EExport is durable: the importer gets"
                + " the subtree.",
            step -> haltsSecond(step, /* exporterKeeps= */ false))
        .clusterRule(
            "outcome.both.not-durable",
            "Exporter and importer have both crashed, and EExport is not durable: the exporter"
                + " keeps the subtree.",
            step -> haltsSecond(step, /* exporterKeeps= */ true));
  }

  /// Whether the step crashes an importer whose exporter has already crashed.
  ///
  /// @param exporterKeeps whether the exporter's durable journal must still own the subtree, or
  ///   must not own it
  private static boolean haltsSecond(ClusterStep step, boolean exporterKeeps) {
    return step.event() instanceof Halt(var r)
        && step.rank(r)
            .imports()
            .filterValues(Import.Named.class::isInstance)
            .keysIterator()
            .exists(d -> {
              var exporter = step.rank(exporterOf(step, r, d));
              return exporter.halted() && exporter.durable().containsKey(d) == exporterKeeps;
            });
  }
}
