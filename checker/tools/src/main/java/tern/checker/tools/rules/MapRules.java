package tern.checker.tools.rules;

import tern.kernel.Assertion;
import tern.kernel.Context;
import tern.kernel.Event.AtRank;
import tern.kernel.Event.BootStart;
import tern.kernel.Event.Completes;
import tern.kernel.Event.Delivery;
import tern.kernel.Event.DropStale;
import tern.kernel.Event.ExportGoSynced;
import tern.kernel.Event.Halt;
import tern.kernel.Event.HandleDiscoverReply;
import tern.kernel.Event.HandleExportDiscover;
import tern.kernel.Event.HandleExportPrepAck;
import tern.kernel.Event.HandleMdsMap;
import tern.kernel.Event.JournalSafe;
import tern.kernel.Event.ResumeExportDiscover;
import tern.kernel.Event.ResumeExportPrep;
import tern.kernel.Event.RetryDiscover;
import tern.kernel.Event.SurviveJournal;
import tern.kernel.Input;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Waiter;
import tern.kernel.exporting.Export;
import tern.kernel.exporting.Export.Prepping;
import tern.kernel.journal.Entry;

/// The rules for the guarantees of MDS maps, message delivery and the journal. Each [CoverageRule]
/// is one rule that the models should exercise.
final class MapRules extends RuleTable {
  MapRules() {
    section(Section.MAPS);
    delivery();
    maps();
    journal();
    deliveryExceptions();
    specialMapCases();
    failures();
  }

  private void delivery() {
    unexercisable("delivery.fifo", "Messages between two incarnations arrive in order, each once.");
    unexercisable(
        "delivery.reset", "A reset of the connection between two ranks loses the queued messages.");
    on(DropStale.class)
        .rule(
            "stale.sender",
            "A message is dropped if its sender is not up in the receiver's MDS map.",
            step -> step.event() instanceof Delivery d && !step.before().map().isUp(d.p()))
        .rule(
            "stale.replaced",
            "A message is dropped if the receiver's MDS map has a newer incarnation of the sender.",
            step ->
                step.event() instanceof Delivery d
                    && step.input() instanceof Input.Mail(var message)
                    && step.before().map().isUp(d.p())
                    && message.sender() < step.before().map().incarnationOf(d.p()))
        .rule(
            "stale.receiver",
            "A message is dropped if it was addressed to an earlier incarnation of the receiver.",
            step ->
                step.input() instanceof Input.Mail(var message)
                    && message.receiver() != step.before().incarnation())
        .rule(
            "stale.expire",
            "A cache expire is dropped if its sender is not up in the receiver's MDS map.",
            step ->
                step.event() instanceof Delivery d
                    && !step.before().map().isUp(d.p())
                    && step.receives(Message.MCacheExpire.class, _ -> true));
    unexercisable("stale.maps", "An MDS map is never dropped as stale.");
    unexercisable(
        "causality",
        "A message is not delivered until the receiver's MDS map is at least as new as the"
            + " sender's was.");
    onNewMap.exportRule(
        "suppressed.cancel",
        "A cancel is not sent to an importer that is not up in the exporter's MDS map.",
        Export.class,
        e ->
            !(e.before() instanceof Export.Locking)
                && e.losesPeer()
                && !e.step().stopped().isEmpty()
                && e.ends()
                && !e.sendsCancel());
    on(HandleExportPrepAck.class)
        .exportRule(
            "suppressed.warning",
            "A warning is not sent to a bystander that is not up, but the exporter still waits for"
                + " its ack.",
            Prepping.class,
            e ->
                e.endsUpIn(Export.Warning.class)
                    && e.notifyAcksAfter().exists(q -> !e.step().before().map().isUp(q)));
  }

  private void maps() {
    onNewMap.rule(
        "map.failed",
        "A new MDS map shows a rank as failed: the migrator handles the failure.",
        step -> step.failed().size() == 1);
    onNewMap.rule(
        "map.stopped",
        "A new MDS map shows a rank as stopped: the migrator handles the stop.",
        step -> step.stopped().size() == 1);
    onNewMap.rule(
        "map.failed.several",
        "A new MDS map shows several ranks as failed: the migrator handles them in rank order.",
        step -> step.failed().size() > 1);
    onNewMap.rule(
        "map.replaced.replay",
        "A rank that was up has a new incarnation in replay: this is handled as a failure.",
        step -> replacesUpRank(step, State.REPLAY));
    onNewMap.rule(
        "map.replaced.resolve",
        "A rank that was up has a new incarnation in resolve: this is handled as a failure.",
        step -> replacesUpRank(step, State.RESOLVE));
    onNewMap.rule(
        "map.restarted",
        "A rank that was up has a new incarnation that is starting or active: only the"
            + " migrator handles the loss, and no recovery begins.",
        step -> !step.restarted().isEmpty());
    onNewMap.rule(
        "map.failed.replaced",
        "One MDS map shows one rank as failed and another as replaced: the failed rank is"
            + " handled first.",
        step -> !step.failed().isEmpty() && !step.replaced().isEmpty());
    onNewMap.rule(
        "map.replaying",
        "A rank that is starting or in replay only stores a new MDS map.",
        step -> !step.stateAfter().isAtLeast(State.RESOLVE));
    onNewMap.rule(
        "map.stopped.recovering",
        "A recovering rank ignores the stop of another rank.",
        step -> step.stateAfter().isRecovering() && !step.stopped().isEmpty());
    onNewMap.rule(
        "map.resolving",
        "The cluster starts resolving: some rank is in resolve, and none is failed or in"
            + " replay.",
        step -> !step.before().map().isResolving() && step.map().isResolving());
    onNewMap.rule(
        "map.rejoining",
        "The cluster starts rejoining: some rank is in rejoin, and none is failed, in replay"
            + " or in resolve.",
        step -> !step.before().map().isRejoining() && step.map().isRejoining());
    onNewMap.rule(
        "map.skips",
        "A rank skips some MDS maps, and learns of a failure or stop from a later map.",
        step ->
            step.event() instanceof HandleMdsMap seen && seen.k() > 1 && !step.lost().isEmpty());
    onNewMap.rule(
        "map.degraded",
        "The cluster becomes degraded when a rank fails.",
        step -> !step.before().map().isDegraded() && step.map().isDegraded());
  }

  /// Whether the new map has a new incarnation, in `state`, of a rank that was up.
  private static boolean replacesUpRank(RankStep step, State state) {
    return step.replaced()
        .exists(q -> step.map().stateOf(q) == state && step.before().map().isUp(q));
  }

  /// Whether the new map has a new incarnation, in `state`, of a rank that was not up.
  private static boolean replacesDownRank(RankStep step, State state) {
    return step.replaced()
        .exists(q -> step.map().stateOf(q) == state && !step.before().map().isUp(q));
  }

  private void journal() {
    on(BootStart.class)
        .rule(
            "journal.lost",
            "Journal entries that are not yet durable when a rank is replaced are lost.",
            step -> !step.before().journal().isEmpty());
    unexercisable(
        "journal.fence",
        "A new incarnation reads the journal only after the old one has been fenced.");
    unexercisable(
        "journal.order",
        "Journal entries become durable in the order in which they were submitted.");
    on(Completes.class)
        .rule(
            "journal.overtakes",
            "A journal entry completes before an earlier sync of export_go.",
            step ->
                step.before().journal().head() instanceof Entry.ExportGo
                    && !(step.event() instanceof ExportGoSynced));
    on(SurviveJournal.class)
        .rule(
            "journal.kept",
            "A journal entry that a rank submitted just before it crashed turns out to be durable.",
            step -> !step.before().journal().isEmpty());
    on(JournalSafe.class)
        .rule(
            "journal.slow",
            "A journal entry becomes durable only after later entries have been submitted.",
            step -> step.before().journal().size() > 1);
  }

  /// Adds the coverage rules for exceptions to the normal handling of messages. Normally, a rank
  /// drops a stale message, and handles a message only after the MDS maps that precede it.
  private void deliveryExceptions() {
    section(Section.CRASH);
    on(ResumeExportDiscover.class)
        .rule(
            "stale.resumed.discover",
            "An MExportDirDiscover that resumes after a wait is not checked for staleness again,"
                + " although its sender is now down.",
            step ->
                step.before().contexts().head() instanceof Context.ResumeExportDiscover c
                    && !step.before().map().isUp(c.from()));
    on(ResumeExportPrep.class)
        .rule(
            "stale.resumed.prep",
            "An MExportDirPrep that resumes after a wait is not checked for staleness again,"
                + " although its sender is now down.",
            step ->
                step.before().contexts().head() instanceof Context.ResumeExportPrep c
                    && !step.before().map().isUp(c.from()));
    on(RetryDiscover.class)
        .rule(
            "stale.put-aside",
            "A deferred MDiscover is checked for staleness again, and dropped because its sender"
                + " is now down.",
            step ->
                step.before().contexts().head() instanceof Context.RetryDiscover c
                    && !step.before().map().isUp(c.from())
                    && step.effects().isEmpty());
    on(HandleExportPrepAck.class)
        .clusterRule(
            "causality.prep-ack",
            "A PrepAck arrives at an exporter whose MDS map is older than the importer's.",
            MapRules::receiverHasOlderMap);
    unexercisable(
        "causality.resolve-ack",
        "A resolve ack arrives at a rank whose MDS map is older than the sender's.");
    on(HandleDiscoverReply.class)
        .clusterRule(
            "causality.discover-reply",
            "A discover reply arrives at a rank whose MDS map is older than the sender's.",
            MapRules::receiverHasOlderMap);
  }

  private static boolean receiverHasOlderMap(ClusterStep step) {
    return step.event() instanceof Delivery d
        && step.rank(d.r()).map().epoch() < step.rank(d.p()).map().epoch();
  }

  /// Adds the coverage rules for special cases in the handling of a new MDS map, such as a rank
  /// that comes back up. Also adds the rules for the order in which a rank handles the map's
  /// changes.
  private void specialMapCases() {
    section(Section.FAILURE_DETAILS);
    onNewMap.rule(
        "map.joined.replay",
        "A rank that was not up appears in replay: this is handled as a failure, for the"
            + " second time.",
        step -> replacesDownRank(step, State.REPLAY));
    onNewMap.rule(
        "map.joined.resolve",
        "A rank that was not up appears in resolve: this is handled as a failure, for the"
            + " second time.",
        step -> replacesDownRank(step, State.RESOLVE));
    onNewMap.rule(
        "map.joined.active",
        "A rank that was stopped appears as starting or active: the other ranks do nothing.",
        step ->
            step.map()
                .state()
                .filterValues(state -> state == State.STARTING || state == State.ACTIVE)
                .keysIterator()
                .exists(q -> step.before().map().stateOf(q) == State.STOPPED));
    assertion(
        "map.replaced.other",
        "An assertion fails if a rank that was up has a new incarnation in a state other than"
            + " replay, resolve, starting or active.",
        Assertion.HandleMdsMapIncarnation);
    assertion(
        "map.joined.other",
        "An assertion fails if a rank that was not up appears in a state other than replay,"
            + " resolve, starting or active.",
        Assertion.HandleMdsMapJoined);
    unexercisable(
        "map.order",
        "A rank handles a new MDS map in this order: failures, its own state, resolves,"
            + " rejoins, discovers, stops.");
    onNewMap.rule(
        "map.order.own-resolve",
        "One MDS map first moves a rank to resolve, then makes it send its resolve messages.",
        step ->
            step.state() == State.REPLAY
                && step.map().isResolving()
                && step.sends(Message.MMDSResolve.class));
    onNewMap.rule(
        "map.discovers",
        "A discover that was sent to a lost rank is sent again once that rank can answer.",
        step -> step.sends(Message.MDiscover.class) && !addsDiscover(step));
    onNewMap.rule(
        "map.root",
        "A recovered rank that owns no subtree discovers the root when it becomes active.",
        step -> step.state() == State.REJOIN && addsDiscover(step));
    onNewMap.rule(
        "map.waiters.active",
        "When a rank becomes active, the operations that waited for that resume.",
        step ->
            step.before().waiting().exists(w -> w.on() == Waiter.On.Active)
                && !step.after().waiting().exists(w -> w.on() == Waiter.On.Active));
    onNewMap.rule(
        "map.waiters",
        "Operations that waited for a new MDS map are queued after the map has been handled.",
        step ->
            step.before().waiting().exists(w -> w.on() == Waiter.On.Map)
                && !step.after().waiting().exists(w -> w.on() == Waiter.On.Map));
  }

  private static boolean addsDiscover(RankStep step) {
    return !step.after().discovers().equals(step.before().discovers());
  }

  /// Adds the coverage rules for the ways in which a rank can fail.
  private void failures() {
    section(Section.CRASH);
    on(Halt.class)
        .rule(
            "failure.halts-first",
            "A rank crashes while the monitor's map still shows it as up.",
            step -> step.input() instanceof Input.Standing(var state) && state != State.FAILED)
        .rule(
            "failure.map-first",
            "A rank crashes after the monitor has already marked it as failed.",
            step -> step.input() instanceof Input.Standing(var state) && state == State.FAILED);
    onAnyStep.clusterRule(
        "failure.runs-on",
        "A rank keeps running for a while after the monitor has marked it as failed.",
        step -> step.event() instanceof AtRank at && !(at instanceof Halt) && step.runsOn(at.r()));
    on(Delivery.class)
        .clusterRule(
            "failure.is-heard",
            "A rank that is marked as failed but still runs has its message accepted by a rank"
                + " with an older MDS map.",
            step ->
                step.event() instanceof Delivery d
                    && !(d instanceof DropStale)
                    && step.runsOn(d.p()))
        .clusterRule(
            "failure.last-words",
            "A message is delivered after its sender has crashed.",
            step ->
                step.event() instanceof Delivery d
                    && !(d instanceof DropStale)
                    && step.rank(d.p()).halted());
    on(DropStale.class)
        .clusterRule(
            "failure.lost-words",
            "A message from a crashed rank is dropped by a receiver that knows of the failure.",
            step -> step.event() instanceof Delivery d && step.rank(d.p()).halted());
    on(Halt.class)
        .clusterRule(
            "failure.lost-mail",
            "Messages in flight to a rank are lost when that rank crashes.",
            step -> step.event() instanceof Halt(var r) && hasMessagesInFlight(step, r));
    on(BootStart.class)
        .rule(
            "restart",
            "A rank that had stopped starts again, with an empty cache and no journal to replay.",
            step -> step.stateAfter() == State.STARTING);
    on(HandleExportDiscover.class)
        .rule(
            "degraded.late-discover",
            "An MExportDirDiscover sent before a failure starts an import at a rank that already"
                + " knows of the failure.",
            step ->
                step.map().isDegraded()
                    && step.after().imports().size() > step.before().imports().size());
    unexercisable(
        "degraded.no-export",
        "A rank starts no export while its MDS map shows the cluster as degraded.");
    unexercisable(
        "failure.fence",
        "No journal entry that a rank submits after it is marked as failed becomes durable.");
  }

  private static boolean hasMessagesInFlight(ClusterStep step, Rank r) {
    return step.before()
        .net()
        .values()
        .exists(to -> to.get(r).exists(channel -> !channel.isEmpty()));
  }
}
