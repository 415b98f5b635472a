package tern.runtime;

import io.vavr.collection.TreeMap;
import tern.kernel.Dir;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.session.Call;
import tern.kernel.session.Client;
import tern.runtime.wire.Bytes;

/// What a [Transport] carries.
public sealed interface Parcel {
  /// The sender, by [Names].
  default String sender() {
    return switch (this) {
      case Mail mail -> Names.of(mail.from());
      case ToClient told -> Names.of(told.from());
      case FromClient said -> said.from().name();
      case Marker marker -> Names.of(marker.from());
    };
  }

  /// The receiver, by [Names].
  default String receiver() {
    return switch (this) {
      case Mail mail -> Names.of(mail.to());
      case ToClient told -> told.to().name();
      case FromClient said -> Names.of(said.to());
      case Marker marker -> Names.of(marker.to());
    };
  }

  /// The incarnation of the receiver, or 0 for any.
  default int instance() {
    return this instanceof Mail mail ? mail.message().receiver() : 0;
  }

  /// A message of the kernel. Beside an `MExportDir` travel the contents of its tree.
  record Mail(Rank from, Rank to, Message message, TreeMap<Dir, Bytes> contents)
      implements Parcel {}

  /// What a rank says to a client.
  record ToClient(Rank from, Client to, Call call) implements Parcel {}

  /// What a client says to the instance that has last called on it.
  record FromClient(Client from, Rank to, int instance, Call call) implements Parcel {}

  /// No message follows until the proposal of this bulletin is decided.
  record Marker(Rank from, Rank to, int bulletin) implements Parcel {}
}
