package tern.runtime.local;

import tern.runtime.Answer;
import tern.runtime.Bulletin;
import tern.runtime.Operation;
import tern.runtime.Parcel;
import tern.runtime.Report;

/// A unit of data on a TCP connection between two processes.
sealed interface Packet {
  /// The first packet on a connection. `name` is the sender's name. `key` is the random key from
  /// the intended receiver's `Address`, which distinguishes that process from others that have used
  /// its port. `ownKey` is the sender's key, and `sent` is the number of packets that a reliable
  /// link has sent on its earlier connections.
  record Hello(String name, long key, long ownKey, long sent) implements Packet {}

  record Posted(Parcel parcel) implements Packet {}

  record Reported(Report report) implements Packet {}

  record Published(Bulletin bulletin) implements Packet {}

  record Asked(long id, Operation operation) implements Packet {}

  record Answered(long id, Answer answer) implements Packet {}
}
