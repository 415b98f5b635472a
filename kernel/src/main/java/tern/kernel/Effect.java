package tern.kernel;

import io.vavr.collection.TreeMap;
import tern.kernel.session.Call;
import tern.kernel.session.Client;

/// An action outside the rank that a step requires. The caller must perform a step's effects in
/// order.
public sealed interface Effect {
  /// Appends a message to the channel to another rank. TLA+: `out`. Ceph:
  /// `MDSRank::send_message_mds`.
  record Send(Rank to, Message message) implements Effect {}

  /// Asks the monitor to move this rank to another state. TLA+: `monitor.asked`. Ceph:
  /// `MDSRank::request_state`.
  record Ask(MdsMap.State wanted) implements Effect {}

  /// Sends a message to a client. TLA+: `calls`. Ceph: `MDSRank::send_message_client`.
  @SuppressWarnings("InvalidParam") // the comment names a variable of the spec
  record Say(Client to, Call call) implements Effect {}

  /// Discards everything in flight to a rank that has crashed: messages from ranks and clients, and
  /// MDS maps. The client capabilities (caps) that the rank had issued are lost too. TLA+:
  /// `LoseMail`, `LoseCalls`.
  ///
  /// @param issued the ids of the caps that the rank had issued, by client and dirfrag
  record LoseMail(TreeMap<Client, TreeMap<Dir, Integer>> issued) implements Effect {}
}
