package tern.kernel.client;

import io.vavr.collection.Vector;
import tern.kernel.Rank;
import tern.kernel.session.Call;

/// The outcome of an event at a client.
public sealed interface Reaction {
  /// The event happened: `next` is the client's new state, and `said` holds its messages in order.
  record Taken(ClientState next, Vector<Say> said) implements Reaction {}

  /// The client has disappeared, and all messages in flight to and from it are lost.
  record Gone(ClientState next) implements Reaction {}

  /// The client failed the assertion that [ClientState#assertion] returns, and sends nothing more.
  record Died(ClientState next) implements Reaction {}

  /// The event cannot happen in this state. `guard` quotes the conjunct of the spec that is false.
  record Disabled(String guard) implements Reaction {}

  /// A message from the client to a rank.
  record Say(Rank to, Call call) {}
}
