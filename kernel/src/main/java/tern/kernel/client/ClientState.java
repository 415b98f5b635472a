package tern.kernel.client;

import static lombok.AccessLevel.PACKAGE;
import static lombok.AccessLevel.PRIVATE;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import lombok.With;
import org.jspecify.annotations.Nullable;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Internal;
import tern.kernel.Rank;
import tern.kernel.session.Cap;

/// The state of one client. Each dirfrag has one file in the model, so a dirfrag also identifies
/// the file that a cap is for.
///
/// TLA+: `clients[c]`. Ceph: `Client`.
///
/// @param sessions the state of the client's session with each rank
/// @param caps the client's caps on the file in each dirfrag, by the rank that issued them. An
///   empty entry says that the client has released the file
/// @param authCap for each dirfrag, the rank whose cap is the authoritative one (the auth cap)
/// @param instances for each rank, the latest incarnation that has asked the client to reconnect
/// @param unheard the dirfrags on which the client was told that its cap has ended, and has not
///   received a new one. A cap ends with an incarnation that no longer exists, or with the client's
///   session at a replica holder
/// @param gone whether the client has disappeared for good
/// @param pushes how many cap messages the client has received in its session with each rank; empty
///   in models without unmounts, which need no count
/// @param unmounting whether the client is waiting for its sessions to close
/// @param blacklisted whether the client is barred from the cluster
@With(PRIVATE)
public record ClientState(
    TreeMap<Rank, Standing> sessions,
    TreeMap<Dir, TreeMap<Rank, Held>> caps,
    TreeMap<Dir, Rank> authCap,
    TreeMap<Rank, Integer> instances,
    TreeSet<Dir> unheard,
    boolean gone,
    TreeMap<Rank, Integer> pushes,
    boolean unmounting,
    @With(PACKAGE) boolean blacklisted) {

  /// The state of a client's session with one rank.
  public enum Standing {
    /// The client has asked to open the session.
    OPENING,
    /// The session is open.
    OPEN,
    /// The client failed an assertion because it found no address for the rank when opening the
    /// session.
    NO_ADDRESS,
    /// The client failed an assertion because an out-of-date `CapImport` message had a cap id that
    /// did not match the client's cap.
    OTHER_CAP;

    @Override
    public String toString() {
      return switch (this) {
        case OPENING -> "opening";
        case OPEN -> "open";
        case NO_ADDRESS -> Assertion.OpenMdsSessionAddress.toString();
        case OTHER_CAP -> Assertion.AddUpdateCapId.toString();
      };
    }
  }

  /// The client's record of a cap. Ceph: `Cap`.
  ///
  /// @param capId the cap's id at the issuing rank
  /// @param seq the sequence number of the latest message about the cap
  /// @param mseq how often the cap had migrated at the time of that message
  public record Held(int capId, @With(PACKAGE) int seq, int mseq) {}

  private static ClientState gone(boolean gone) {
    return new ClientState(
        TreeMap.empty(),
        TreeMap.empty(),
        TreeMap.empty(),
        TreeMap.empty(),
        TreeSet.empty(),
        gone,
        /* pushes= */ TreeMap.empty(),
        /* unmounting= */ false,
        /* blacklisted= */ false);
  }

  /// The state of a client that has disappeared.
  static final ClientState GONE = gone(true);

  /// The state of a client without sessions or caps.
  public static final ClientState NEW = gone(false);

  /// Returns the assertion that the client has failed, or null. TLA+: `Alive`.
  public @Nullable Assertion assertion() {
    if (sessions.containsValue(Standing.OTHER_CAP)) {
      return Assertion.AddUpdateCapId;
    }
    return sessions.containsValue(Standing.NO_ADDRESS) ? Assertion.OpenMdsSessionAddress : null;
  }

  /// Whether the client has not disappeared, is not unmounting and is not blacklisted. TLA+:
  /// `IsMounted`.
  public boolean isMounted() {
    return !gone && !unmounting && !blacklisted;
  }

  /// Whether the client is mounted, but knows of no session with rank `r`. TLA+: `IsUnaware`.
  public boolean isUnawareOf(Rank r) {
    return isMounted() && !sessions.containsKey(r);
  }

  /// Whether the client has released the file in `d`, and wants no cap on it. TLA+: `HasReleased`.
  @Internal
  public boolean hasReleased(Dir d) {
    return caps.get(d).exists(TreeMap::isEmpty);
  }

  /// Returns a copy that has released the file in `d`. TLA+: `ClientReleaseCap`.
  ClientState released(Dir d) {
    return withCaps(caps.put(d, TreeMap.empty())).withAuthCap(authCap.remove(d));
  }

  /// Returns the client's state after it has disappeared. TLA+: `Disappear`.
  ClientState disappeared() {
    return GONE.withBlacklisted(blacklisted);
  }

  /// Returns a copy that has dropped all caps and waits for its sessions to close. TLA+:
  /// `ClientUnmount`.
  ClientState unmounted() {
    return withCaps(TreeMap.empty())
        .withAuthCap(TreeMap.empty())
        .withUnheard(TreeSet.empty())
        .withUnmounting(true);
  }

  /// Returns a copy of this client that counts the cap messages from each of the given ranks,
  /// starting at 0. TLA+: `FirstClient`.
  public ClientState counting(TreeSet<Rank> ranks) {
    return withPushes(ranks.foldLeft(pushes, (all, r) -> all.put(r, 0)));
  }

  /// Returns how many cap messages the client has received in its session with rank `r`, or 0 if it
  /// does not count them. TLA+: `Pushes`.
  int pushesOf(Rank r) {
    return pushes.getOrElse(r, 0);
  }

  /// Returns a copy in which the number of cap messages received from rank `r` is `count`. Changes
  /// nothing if this client does not count cap messages. TLA+: `WithPushes`.
  ClientState withPushesOf(Rank r, int count) {
    return pushes.containsKey(r) ? withPushes(pushes.put(r, count)) : this;
  }

  /// Returns a copy without the record of a failed assertion.
  public ClientState revived() {
    return withSessions(
        sessions
            .rejectValues(Standing.NO_ADDRESS::equals)
            .mapValues(s -> s == Standing.OTHER_CAP ? Standing.OPEN : s));
  }

  /// Returns a copy with open sessions to the given ranks, for the initial state. TLA+:
  /// `FirstClient`.
  public ClientState withFirstSessions(TreeSet<Rank> ranks) {
    return ranks.foldLeft(this, (k, r) -> k.with(r, Standing.OPEN));
  }

  /// Returns a copy that has an open session with rank `r`, and a cap from `r` on the file in `d`.
  /// Used to build the initial state. TLA+: `FirstClient`.
  public ClientState withFirstCap(Dir d, Rank r, Cap cap) {
    return with(r, Standing.OPEN).put(d, r, new Held(cap.capId(), cap.seq(), cap.mseq()));
  }

  /// Whether the client holds a cap from rank `r` on the file in dirfrag `d`. TLA+: `HasCap`.
  boolean has(Dir d, Rank r) {
    return caps.get(d).exists(from -> from.containsKey(r));
  }

  /// Returns the client's cap from rank `r` on the file in dirfrag `d`. The cap must exist. TLA+:
  /// `k.caps[d][r]`.
  Held cap(Dir d, Rank r) {
    return caps.get(d).get().get(r).get();
  }

  /// Whether the client treats its cap from rank `r` as the authoritative one (the auth cap) for
  /// the file in dirfrag `d`.
  boolean counts(Dir d, Rank r) {
    return authCap.get(d).contains(r);
  }

  /// Returns the lowest of the ranks whose cap on the file in `d` has migrated most often. The
  /// client must have a cap on that file.
  Rank issuerOfMostMigrated(Dir d) {
    var issuers = caps.get(d).get().keySet();
    return issuers.reduceLeft((r, p) -> cap(d, p).mseq() > cap(d, r).mseq() ? p : r);
  }

  /// Returns a copy with a cap added or replaced. TLA+: `AddCap`.
  ClientState put(Dir d, Rank r, Held cap) {
    var from = caps.getOrElse(d, TreeMap.empty()).put(r, cap);
    return withCaps(caps.put(d, from)).withUnheard(unheard.remove(d));
  }

  /// Returns a copy without the cap from rank `r` on the file in dirfrag `d`. The cap must exist.
  /// TLA+: `RemoveCap`.
  ClientState remove(Dir d, Rank r) {
    var rest = caps.get(d).get().remove(r);
    var left = withCaps(rest.isEmpty() ? caps.remove(d) : caps.put(d, rest));
    return counts(d, r) ? left.withAuthCap(authCap.remove(d)) : left;
  }

  /// Returns a copy that has given up its cap from rank `r` on the file in dirfrag `d`, because it
  /// was told that the cap has ended.
  ClientState giveUp(Dir d, Rank r) {
    return remove(d, r).withUnheard(unheard.add(d));
  }

  /// Returns a copy without a cap that has ended with the client's session at rank `r`. The copy
  /// records that if it was the client's only cap on the file, and not an auth cap. TLA+: `EndCap`.
  ClientState endCap(Dir d, Rank r) {
    return caps.get(d).get().size() == 1 && !authCap.containsKey(d) ? giveUp(d, r) : remove(d, r);
  }

  /// Returns a copy that treats its cap from rank `r` as the authoritative one (the auth cap) for
  /// the file in dirfrag `d`.
  public ClientState withAuthCap(Dir d, Rank r) {
    return withAuthCap(authCap.put(d, r));
  }

  /// Returns a copy whose session with rank `r` is in the given state.
  ClientState with(Rank r, Standing standing) {
    return withSessions(sessions.put(r, standing));
  }

  /// Returns the ids of the client's caps from a rank.
  TreeMap<Dir, Integer> capIds(Rank r) {
    return caps.filterValues(from -> from.containsKey(r))
        .mapValues(from -> from.get(r).get().capId());
  }

  /// Returns a copy in which the sequence numbers of all caps from a rank are reset to 0. No cap is
  /// new, so `unheard` stays. TLA+: `ClientReconnect`.
  ClientState withCapsReset(Rank r) {
    return withCaps(
        caps.mapValues(from ->
            from.computeIfPresent(r, (_, cap) -> new Held(cap.capId(), /* seq= */ 0, /* mseq= */ 0))
                ._2));
  }

  /// Returns a copy without the session with rank `r`, and without the caps that `r` issued. TLA+:
  /// `Closed`.
  ClientState closed(Rank r) {
    var left =
        caps.filterValues(from -> from.containsKey(r))
            .keySet()
            .foldLeft(this, (k, d) -> k.endCap(d, r));
    return left.withSessions(sessions.remove(r)).withPushesOf(r, 0);
  }

  /// Returns a copy that records that a new incarnation of a rank has asked the client to
  /// reconnect.
  ClientState withIncarnation(Rank r, int instance) {
    return withInstances(instances.put(r, instance)).withPushesOf(r, 0);
  }

  /// Whether `peer` refers to a newer incarnation of its rank than this client knows of. A client
  /// learns of a new incarnation when that incarnation asks it to reconnect. TLA+: `Awaits`.
  boolean isUnknownIncarnation(Cap.Peer peer) {
    return peer.instance() > instances.getOrElse(peer.rank(), 1);
  }

  /// Whether `peer` refers to an older incarnation of its rank than this client knows of, which
  /// means that the rank has since restarted. TLA+: `Replaced_`.
  boolean isReplaced(Cap.Peer peer) {
    return instances.get(peer.rank()).exists(known -> peer.instance() < known);
  }
}
