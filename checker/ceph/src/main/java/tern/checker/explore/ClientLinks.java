package tern.checker.explore;

import java.util.ArrayList;
import java.util.List;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.kernel.Input;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.client.ClientState;
import tern.kernel.client.Reaction.Say;
import tern.kernel.session.Call;
import tern.kernel.session.Client;

/// The channels between ranks and clients. Each client has two channels for each rank: *up* to the
/// rank, and *down* to the client.
///
/// Nodes and channels are identified by index. The nodes are the ranks, then the monitor, then the
/// clients. These channels come after all other channels.
///
/// @param ranks the ranks, in the order of their node indices
/// @param clients the clients, in the order of their node indices
/// @param first the lowest index of a channel between a rank and a client
/// @param watching whether ranks can stop, so that clients are told of stops and of sent messages
record ClientLinks(List<Rank> ranks, List<Client> clients, int first, boolean watching) {
  List<Link> links() {
    var links = new ArrayList<Link>();
    for (int c = 0; c < clients.size(); c++) {
      for (int r = 0; r < ranks.size(); r++) {
        links.add(new Link(node(c), r));
        links.add(new Link(r, node(c)));
      }
    }
    return links;
  }

  private int node(int client) {
    return ranks.size() + 1 + client;
  }

  private int node(Client c) {
    return node(clients.indexOf(c));
  }

  /// Returns the client with this node index.
  Client client(int node) {
    return clients.get(node - ranks.size() - 1);
  }

  int up(Client c, Rank r) {
    if (!ranks.contains(r)) {
      throw new IllegalArgumentException("no link from " + c + " to " + r);
    }
    return first + 2 * (clients.indexOf(c) * ranks.size() + ranks.indexOf(r));
  }

  int down(Client c, Rank r) {
    return up(c, r) + 1;
  }

  /// Returns the effect that sends a client's message to a rank.
  Effect<Input> sendToRank(Client c, Say said) {
    return new Effect.Send<>(up(c, said.to()), new Input.Said(said.call()));
  }

  /// Returns the effects that send a rank's message to a client. A reconnect request from a new
  /// incarnation also discards the client's messages to the previous incarnation.
  List<Effect<Input>> sendToClient(Rank r, Client c, Call call) {
    var effects = new ArrayList<Effect<Input>>();
    if (call instanceof Call.Reconnect) {
      effects.add(new Effect.Empty<>(up(c, r)));
      effects.add(new Effect.Tell<>(node(c), new Note.Calls(r)));
    }
    effects.add(new Effect.Send<>(down(c, r), new Input.Said(call)));
    if (watching) {
      effects.add(new Effect.Tell<>(node(c), new Note.Sends(r)));
    }
    return effects;
  }

  /// Returns the effects that notify every client of the new status of rank `r` in `map`.
  List<Effect<Input>> notifyOfStatus(Rank r, MdsMap map) {
    var effects = new ArrayList<>(notifyClients(new Note.IsUp(r, map.isUp(r))));
    if (watching) {
      effects.addAll(notifyClients(new Note.IsStopped(r, map.stateOf(r) == MdsMap.State.STOPPED)));
    }
    return effects;
  }

  /// Returns the effects that deliver a [Note], an immediate notification, to every client.
  private List<Effect<Input>> notifyClients(Note note) {
    return clients.stream().<Effect<Input>>map(c -> new Effect.Tell<>(node(c), note)).toList();
  }

  /// Returns the effects that deliver a [Note], an immediate notification, to every rank.
  List<Effect<Input>> notifyRanks(Note note) {
    return ranks.stream()
        .<Effect<Input>>map(r -> new Effect.Tell<>(ranks.indexOf(r), note))
        .toList();
  }

  /// Returns the effects that notify each rank for which a client's step changes whether the client
  /// is unaware of a session with it.
  List<Effect<Input>> notifyAwareness(Client c, ClientState before, ClientState next) {
    return ranks.stream()
        .filter(r -> before.isUnawareOf(r) != next.isUnawareOf(r))
        .<Effect<Input>>map(
            r -> new Effect.Tell<>(ranks.indexOf(r), new Note.IsUnaware(c, next.isUnawareOf(r))))
        .toList();
  }

  /// Returns the effect that discards a client's messages to one rank.
  Effect<Input> discardTo(Rank r, Client c) {
    return new Effect.Empty<>(up(c, r));
  }

  /// Returns the effects of a client's disappearance: its channels are emptied, and every rank is
  /// notified.
  List<Effect<Input>> disconnect(Client c) {
    var effects = new ArrayList<Effect<Input>>();
    for (var r : ranks) {
      effects.add(new Effect.Empty<>(up(c, r)));
      effects.add(new Effect.Empty<>(down(c, r)));
      effects.add(new Effect.Tell<>(ranks.indexOf(r), new Note.Goes(c)));
    }
    return effects;
  }
}
