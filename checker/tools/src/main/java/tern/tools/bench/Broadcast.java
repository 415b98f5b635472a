package tern.tools.bench;

import java.util.Set;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Copy;

/// Symmetric actors for benchmarks: uniform reliable broadcast. Each peer relays the first copy of
/// a message to all others, and delivers the message once a majority has relayed it.
public record Broadcast(int peers) implements ActorSystem<Broadcast.Relay> {

  /// A copy of the message.
  public record Relay() {}

  /// A peer's state, with the peers that are known to have relayed the message.
  public record Seen(Set<Address> relayed, boolean delivered) {}

  private record Peer(int majority) implements Actor<Seen, Relay> {
    @Override
    public Seen start(Context<Relay> me) {
      return new Seen(Set.of(), false);
    }

    @Override
    public void steps(Seen seen, Steps<Seen, Relay> steps) {
      if (seen.relayed.isEmpty()) {
        steps.addOptional("Send", me -> relay(seen, me));
      } else if (!seen.delivered && seen.relayed.size() >= majority) {
        steps.add("Deliver", _ -> new Seen(seen.relayed, true));
      }
    }

    @Override
    public Seen receive(Seen seen, Address from, Relay copy, Context<Relay> me) {
      var relaying = seen.relayed.isEmpty() ? relay(seen, me) : seen;
      return new Seen(Copy.with(relaying.relayed, from), seen.delivered);
    }

    private static Seen relay(Seen seen, Context<Relay> me) {
      me.broadcast(me.peers(), new Relay());
      return new Seen(Set.of(me.self()), seen.delivered);
    }
  }

  @Override
  public void define(Actors<Relay> system) {
    int majority = peers / 2 + 1;
    var all = system.addSymmetric("peer", peers, new Peer(majority));
    system.always(
        "MajorityHasIt",
        w ->
            w.states(all).values().stream().noneMatch(Seen::delivered)
                || w.states(all).values().stream().filter(it -> !it.relayed.isEmpty()).count()
                    >= majority);
  }
}
