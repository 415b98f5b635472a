package tern.checker.tools.rules;

import tern.kernel.Assertion;
import tern.kernel.Event.HandleExportNotifyAck;
import tern.kernel.Message;
import tern.kernel.cache.DirAuth;
import tern.kernel.importing.Import;
import tern.kernel.importing.Import.Aborting;
import tern.kernel.importing.Import.Acking;
import tern.kernel.importing.Import.Finishing;
import tern.kernel.importing.Import.LoggingStart;
import tern.kernel.importing.Import.Prepped;

/// The rules for a rank's imports when another rank fails or stops. Each [CoverageRule] is one rule
/// that the models should exercise.
final class ImportLossRules extends RuleTable {
  ImportLossRules() {
    section(Section.FAILURE);
    imports();
    aborts();
  }

  private void imports() {
    onNewMap.importRule(
        "loss.import.discovering",
        "The exporter fails or stops while the import is in DISCOVERING: the importer drops"
            + " the import.",
        Import.Discovering.class,
        i -> i.losesPeer() && i.ends());
    onNewMap.importRule(
        "loss.import.discovered",
        "The exporter fails or stops while the import is in DISCOVERED: the importer unpins"
            + " the inode and drops the import.",
        Import.Discovered.class,
        i ->
            i.losesPeer()
                && i.ends()
                && i.step().after().inodes().get(i.dir()).exists(pins -> pins.isEmpty()));
    onNewMap.importRule(
        "loss.import.prepping",
        "The exporter fails or stops while the import is in PREPPING: the importer unpins the"
            + " root, the bounds and their inodes, and drops the import.",
        Import.Prepping.class,
        i -> i.losesPeer() && i.ends());
    onNewMap.importRule(
        "loss.import.prepped",
        "The exporter fails or stops while the import is in PREPPED: the importer unpins,"
            + " restores the exporter's authority and notifies the bystanders.",
        Prepped.class,
        i -> i.losesPeer() && isExporterAuthority(i) && (i.endsUpIn(Aborting.class) || i.ends()));
    onNewMap.importRule(
        "loss.import.logging-start",
        "The exporter fails or stops while the import is in LOGGINGSTART: the importer reverts"
            + " the import, journals that and notifies the bystanders.",
        LoggingStart.class,
        i ->
            i.losesPeer()
                && isExporterAuthority(i)
                && i.journalsFailure()
                && (i.endsUpIn(Aborting.class) || i.ends()));
    onNewMap.importRule(
        "loss.import.acking",
        "The exporter fails or stops while the import is in ACKING: the import is recorded as"
            + " ambiguous, and the subtree stays frozen.",
        Acking.class,
        i ->
            i.losesPeer()
                && i.isUnchanged()
                && isAmbiguous(i)
                && Dirfrags.freezes(i.step().after(), i.dir()));
    onNewMap.importRule(
        "loss.import.finishing",
        "The exporter fails or stops while the import is in FINISHING: the import succeeds,"
            + " and the importer notifies the bystanders.",
        Finishing.class,
        i -> i.losesPeer() && i.ends() && i.journalsSuccess());
    onNewMap.importRule(
        "loss.import.aborting",
        "The exporter fails or stops while the import is in ABORTING: the abort continues.",
        Aborting.class,
        i -> i.losesPeer() && i.isUnchanged());
    onNewMap.importRule(
        "loss.import.bystander",
        "A bystander of an import fails or stops: the importer will not notify it.",
        Import.Named.class,
        i ->
            !(i.before() instanceof Aborting)
                && i.losesBystander()
                && i.bystandersAfter().size() == i.bystanders().size() - 1);
    onNewMap.importRule(
        "loss.import.aborting.more",
        "In ABORTING, a bystander fails or stops before it acks: the importer waits only for"
            + " the others.",
        Aborting.class,
        i -> i.losesBystander() && i.endsUpIn(Aborting.class));
    onNewMap.importRule(
        "loss.import.aborting.last",
        "In ABORTING, the last bystander that has not acked fails or stops: the importer"
            + " unfreezes the subtree and ends the import.",
        Aborting.class,
        i -> i.losesBystander() && i.ends() && unfreezes(i));
  }

  private void aborts() {
    onNewMap.importRule(
        "reverse.cleared",
        "import_reverse clears the importer's auth bits throughout the subtree.",
        LoggingStart.class,
        i ->
            !i.endsUpIn(LoggingStart.class)
                && Dirfrags.isAuth(i.step().before(), i.dir())
                && !Dirfrags.isAuth(i.step().after(), i.dir()));
    onAnyStep.importRule(
        "reverse.caps",
        "import_reverse never runs its cap cleanup for the phase ACKING, so the client"
            + " sessions stay marked as importing.",
        Acking.class,
        i ->
            i.journalsFailure()
                && (i.endsUpIn(Aborting.class) || i.ends())
                && i.step().after().importing() == i.step().before().importing());
    onNewMap.importRule(
        "abort.told",
        "import_notify_abort notifies each bystander and waits for its ack.",
        Prepped.class,
        i -> i.endsUpIn(Aborting.class) && i.abortRecipients().equals(i.bystandersAfter()));
    onNewMap.importRule(
        "abort.skips",
        "import_notify_abort neither notifies nor waits for a bystander that has failed or is"
            + " recovering.",
        Import.Named.class,
        i ->
            (i.before() instanceof Prepped || i.before() instanceof LoggingStart)
                && i.step().failed().contains(i.peer())
                && isExporterAuthority(i)
                && i.bystanders()
                    .exists(b -> i.step().failed().contains(b) && b.compareTo(i.peer()) > 0));
    onNewMap.importRule(
        "abort.nobody",
        "With no bystander to notify, import_notify_abort unfreezes the subtree and ends the"
            + " import.",
        Import.Named.class,
        i ->
            (i.before() instanceof Prepped || i.before() instanceof LoggingStart)
                && i.losesPeer()
                && i.ends()
                && unfreezes(i));
    onAnyStep.importRule(
        "abort.expires",
        "When an aborted import ends, the importer discards the deferred cache expires.",
        Aborting.class,
        i -> i.ends() && i.releasesExpires());
    onAnyStep.importRule(
        "abort.resolves",
        "When an aborted import ends, the rank sends the resolve messages that waited for it.",
        Aborting.class,
        i -> i.ends() && i.step().sends(Message.MMDSResolve.class));
    on(HandleExportNotifyAck.class)
        .importRule(
            "abort.ack",
            "In ABORTING, one bystander acks the abort, and the importer keeps waiting for the"
                + " others.",
            Aborting.class,
            i -> i.endsUpIn(Aborting.class) && !i.isUnchanged())
        .importRule(
            "abort.last-ack",
            "In ABORTING, the last bystander acks the abort: the importer unfreezes the subtree"
                + " and ends the import.",
            Aborting.class,
            i -> i.ends() && unfreezes(i))
        .importRule(
            "abort.merges",
            "When an aborted import ends, the subtree merges into the enclosing subtree.",
            Import.Named.class,
            i -> i.ends() && i.wasRoot() && !i.isRoot());
    assertion(
        "abort.stranger",
        "An assertion fails if an importer in ABORTING gets an ack from a rank that it is not"
            + " waiting for.",
        Assertion.HandleExportNotifyAckBystander);
    onNewMap.importRule(
        "finish.told",
        "import_notify_finish notifies the bystanders, and asks for no ack.",
        Finishing.class,
        i -> i.losesPeer() && i.ends() && !i.finishRecipients().isEmpty());
  }

  private static boolean isExporterAuthority(ImportStep i) {
    var m = i.step().after();
    return Dirfrags.hasAuthority(m, i.dir(), DirAuth.sole(i.peer()))
        || Dirfrags.hasAuthority(m, i.dir(), DirAuth.INHERIT);
  }

  static boolean isAmbiguous(ImportStep i) {
    return i.step().after().ambiguousImports().containsKey(i.dir());
  }

  static boolean unfreezes(ImportStep i) {
    return Dirfrags.freezes(i.step().before(), i.dir())
        && !Dirfrags.inFreeze(i.step().after(), i.dir());
  }
}
