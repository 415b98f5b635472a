package tern.runtime;

import io.vavr.collection.TreeMap;
import tern.kernel.Dir;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.session.Call;
import tern.kernel.session.Client;
import tern.runtime.wire.Bytes;

/// A network message between ranks and clients, with its sender and receiver. A [Transport] carries
/// it.
public sealed interface Parcel {
  /// Returns the sender's name, as [Names] defines it.
  default String sender() {
    return switch (this) {
      case Mail mail -> Names.of(mail.from());
      case ToClient told -> Names.of(told.from());
      case FromClient said -> said.from().name();
      case Marker marker -> Names.of(marker.from());
    };
  }

  /// Returns the receiver's name, as [Names] defines it.
  default String receiver() {
    return switch (this) {
      case Mail mail -> Names.of(mail.to());
      case ToClient told -> told.to().name();
      case FromClient said -> Names.of(said.to());
      case Marker marker -> Names.of(marker.to());
    };
  }

  /// Returns the incarnation of the receiver that the message is addressed to, or 0 for any.
  default int instance() {
    return this instanceof Mail mail ? mail.message().receiver() : 0;
  }

  /// A kernel message from one rank to another. For an `MExportDir`, `contents` holds the contents
  /// of the exported directories. For an `MExportDirDiscover`, it announces their size.
  record Mail(Rank from, Rank to, Message message, TreeMap<Dir, Bytes> contents)
      implements Parcel {}

  /// A message from a rank to a client.
  record ToClient(Rank from, Client to, Call call) implements Parcel {}

  /// A message from a client to a rank. `instance` is the incarnation of the rank that should
  /// receive it: the latest incarnation that has asked the client to reconnect.
  record FromClient(Client from, Rank to, int instance, Call call) implements Parcel {}

  /// A barrier message that ranks exchange before they vote on a [TreeChange]. A rank that has sent
  /// its markers sends no further parcels until the vote is decided. `bulletin` is the number of
  /// the [Bulletin] that proposed the change.
  record Marker(Rank from, Rank to, int bulletin) implements Parcel {}
}
