package tern.checker.explore;

import java.util.ArrayList;
import java.util.List;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.kernel.Input;
import tern.kernel.Rank;
import tern.kernel.client.Reaction.Say;
import tern.kernel.session.Call;
import tern.kernel.session.Client;

/// The links between ranks and clients, which come after all others: for each client and each rank
/// one up and one down.
///
/// @param ranks the ranks, whose nodes are the first
/// @param clients the clients, whose nodes come after that of the monitor
/// @param first the number of the first link
record Lines(List<Rank> ranks, List<Client> clients, int first) {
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

  /// The client at a node.
  Client client(int node) {
    return clients.get(node - ranks.size() - 1);
  }

  /// Whether a node is a client's.
  boolean isClient(int node) {
    return node > ranks.size();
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

  /// What a client says.
  Effect<Input> say(Client c, Say said) {
    return new Effect.Send<>(up(c, said.to()), new Input.Said(said.call()));
  }

  /// What a rank says. That another instance calls ends the connection with the one before.
  List<Effect<Input>> tell(Rank r, Client c, Call call) {
    var said = new Effect.Send<Input>(down(c, r), new Input.Said(call));
    return call instanceof Call.Reconnect
        ? List.of(new Effect.Empty<>(up(c, r)), said, new Effect.Tell<>(node(c), new Note.Calls(r)))
        : List.of(said);
  }

  /// What every client is told.
  List<Effect<Input>> tellAll(Note note) {
    return clients.stream().<Effect<Input>>map(c -> new Effect.Tell<>(node(c), note)).toList();
  }

  /// What every rank is told.
  List<Effect<Input>> tellRanks(Note note) {
    return ranks.stream()
        .<Effect<Input>>map(r -> new Effect.Tell<>(ranks.indexOf(r), note))
        .toList();
  }

  /// A client goes away: nothing is under way any more, and each rank will notice.
  List<Effect<Input>> hangUp(Client c) {
    var effects = new ArrayList<Effect<Input>>();
    for (var r : ranks) {
      effects.add(new Effect.Empty<>(up(c, r)));
      effects.add(new Effect.Empty<>(down(c, r)));
      effects.add(new Effect.Tell<>(ranks.indexOf(r), new Note.Goes(c)));
    }
    return effects;
  }
}
