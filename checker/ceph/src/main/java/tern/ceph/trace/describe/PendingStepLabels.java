package tern.ceph.trace.describe;

import tern.kernel.Event;
import tern.kernel.MdsMap;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Enabled;

/// The texts for the steps that the `--waiting` report lists as bound to happen.
public final class PendingStepLabels {
  private PendingStepLabels() {}

  /// Describes a weakly fair step that is enabled in `state`, such as `r2 receives MExportDirNotify
  /// t1 (/a) of step 17 from r0`.
  ///
  /// @param log the deliveries of a trace that ends in `state`
  /// @throws IllegalArgumentException if the event is one that never has to happen
  public static String of(Event event, Cluster state, DeliveryLog log) {
    var at = Participant.at(event);
    return switch (event) {
      case Event.DropStale it -> at + " drops " + nextMessage(it, log);
      case Event.Delivery it -> at + " receives " + nextMessage(it, log);
      case Event.HandleMdsMap it -> at + " receives " + nextMap(it, log);
      case Event.BootStart it -> "a new incarnation of " + at + " starts with " + nextMap(it, log);
      case Event.RunsContext _ ->
          at
              + " runs "
              + CallbackLabels.brief(at.mds(state).contexts().head())
              + ", which is queued";
      case Event.ExportGoSynced _ ->
          "the journal of " + at + " is flushed, so that the subtree can be sent";
      case Event.Completes it ->
          EntryLabel.brief(Enabled.completedBy(at.mds(state), it).get())
              + " becomes durable at "
              + at;
      case Event.ExportSessionsFlushed it ->
          "the clients of " + at + " acknowledge the flush for " + it.d();
      case Event.AuthUnpin it -> "the client's request at " + at + " that pins " + it.d() + " ends";
      case Event.ReleaseLock it ->
          "the client's request at " + at + " that holds the lock of " + it.d() + " ends";
      case Event.DirCommitted it -> "the dentry of " + it.d() + " is committed at " + at;
      case Event.ScatterAcked it ->
          at + " gets the answer of r" + it.p() + " about the scatter lock of " + it.d();
      case Event.FindStaleExportFreeze it ->
          at + " finds the freeze of " + it.d() + " stale and cancels";
      case Event.ShutdownExport _ -> at + " queues exports of all its subtrees";
      case Event.ShutdownTrimDirfrag it -> at + " drops its replica of " + it.d();
      case Event.ShutdownTrimInode it -> at + " drops its inode of " + it.d();
      case Event.ShutdownTrimEmptyImport it ->
          at + " begins to return " + it.d() + ", which is empty";
      case Event.ShutdownSessions _ -> at + " closes its clients' sessions";
      case Event.ShutdownPass _ -> at + " asks the monitor to mark it stopped";
      case Event.FindIdleSessions it -> at + " finds the session of " + it.c() + " stale";
      case Event.KillSession it -> at + " ends the session of " + it.c();
      case Event.ApplyBlacklist it -> at + " learns that " + it.c() + " is blacklisted";
      case Event.Environment _, Event.SurviveJournal _ ->
          throw new IllegalArgumentException("not a weakly fair step: " + event);
      case Event.ClientReconnect it -> at + " learns that r" + it.r() + " waits for reconnects";
      case Event.ClientHandleMdsMap it -> at + " learns that r" + it.r() + " has stopped";
      case Event.DropCall it ->
          "the message from r" + it.r() + " to " + at + ", which is gone, is lost";
      case Event.ReconnectTick it when Participant.of(it.c()).isHalted(state) ->
          at + " stops waiting for " + it.c() + " to reconnect";
      case Event.Hearing it -> received(log.inFlight(Participant.of(it.c()), at).getFirst());
      case Event.Listening it -> received(log.inFlight(Participant.of(it.r()), at).getFirst());
      case Event.Halt _ -> at + " crashes";
      case Event.PublishStopped it -> "the monitor marks r" + it.r() + " stopped";
      case Event.PublishFailed it -> "the monitor marks r" + it.r() + " failed";
      case Event.PublishReplay it -> "a standby takes over for r" + it.r();
      case Event.PublishWanted(var r) ->
          "the monitor marks r" + r + " " + state.monitor().asked().get(r).get();
      case Event.PublishTarget it ->
          "the monitor makes r" + it.p() + " an export target of r" + it.r();
    };
  }

  private static String nextMessage(Event.Delivery event, DeliveryLog log) {
    var head = log.inFlight(Participant.of(event.p()), Participant.of(event.r())).getFirst();
    return head.label().briefTitle() + ofStep(head) + " from " + head.from();
  }

  private static String nextMap(Event.Seeing event, DeliveryLog log) {
    var map = log.inFlight(Participant.monitor(), Participant.of(event.r())).get(event.k() - 1);
    return "map " + ((MdsMap) map.message()).epoch() + ofStep(map);
  }

  private static String ofStep(InFlight message) {
    return message.sentIn() == 0 ? "" : " of step " + message.sentIn();
  }

  private static String received(InFlight call) {
    var name = call.message().getClass().getSimpleName();
    return call.to() + " receives " + name + " from " + call.from();
  }
}
