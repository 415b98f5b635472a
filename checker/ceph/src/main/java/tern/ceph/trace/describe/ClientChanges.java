package tern.ceph.trace.describe;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.client.ClientState;

/// Describes how one step has changed a client: first its sessions, then its caps.

final class ClientChanges extends Changes<ClientState> {
  private ClientChanges(ClientState before, ClientState after) {
    super(before, after);
  }

  static List<String> between(ClientState before, ClientState after) {
    if (after.assertion() != null) {
      return List.of("✗ aborts on assertion " + after.assertion());
    }
    if (after.gone()) {
      return before.gone() ? List.of() : List.of("✗ is gone");
    }
    return new ClientChanges(before, after).describe();
  }

  private List<String> describe() {
    sayIf(after.blacklisted() && !before.blacklisted(), "✗ is blacklisted");
    sayIf(after.unmounting() && !before.unmounting(), "waits for its sessions to close");
    each(ClientState::sessions, this::describeSession);
    each(
        ClientState::caps,
        (dir, old, now) -> eachDifference(old, now, (r, _, cap) -> describeCap(dir, r, cap)));
    each(ClientState::authCap, (dir, _, rank) -> describeAuthCap(dir, rank));
    for (var dir : added(ClientState::unheard)) {
      say(
          "✗ gives up its cap on the file in "
              + dir
              + ", because the rank that was to take it over has restarted");
    }
    return lines;
  }

  private void describeAuthCap(Dir dir, @Nullable Rank rank) {
    say("auth cap for the file in " + dir + ": " + (rank == null ? "none" : "from r" + rank));
  }

  private void describeSession(Rank rank, @Nullable Object was, @Nullable Object is) {
    var old = was == null ? "none " : was + " ";
    say("session with r" + rank + ": " + old + "→ " + Objects.toString(is, "ended"));
  }

  private void describeCap(Dir dir, Rank rank, ClientState.@Nullable Held cap) {
    var now = cap == null ? "gone" : SessionChanges.capText(cap.capId(), cap.seq(), cap.mseq());
    say("cap on the file in " + dir + " from r" + rank + ": " + now);
  }
}
