package tern.words.story;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import tern.checker.value.Value;
import tern.tla.trace.Fields;

/// The claims of a predicate, each as a question about a rank's value (`mds[r]`) or about a state.
public final class Claims {
  public static final String INHERITED = "as its parent";

  /// How a session of a living client can stand.
  private static final Set<String> SESSIONS = Set.of("opening", "open");

  private Claims() {}

  /// Whether there is such an entry in `exports` or `imports`; no peers and no phase mean any.
  public static boolean migrates(
      Value mds, String field, String dir, List<Node> peers, String phase) {
    return Fields.get(Fields.field(mds, field), dir)
        .filter(entry ->
            peers.isEmpty() || peers.contains(new Node(Fields.number(Fields.field(entry, "peer")))))
        .filter(entry -> phase.isEmpty() || Fields.text(Fields.field(entry, "state")).equals(phase))
        .isPresent();
  }

  /// A dirfrag of the rank's cache.
  public static Optional<Value> dirfrag(Value mds, String dir) {
    return Fields.get(Fields.field(mds, "cache"), dir);
  }

  public static boolean owns(Value mds, String dir) {
    return dirfrag(mds, dir).filter(it -> Fields.truth(Fields.field(it, "auth"))).isPresent();
  }

  /// Whether an import of the dirfrag is left in doubt at the rank.
  public static boolean doubts(Value mds, String dir) {
    return Fields.get(Fields.field(mds, "ambiguousImports"), dir).isPresent();
  }

  /// Whether the pair of the dirfrag names two ranks.
  public static boolean isInDoubt(Value mds, String dir) {
    return dirfrag(mds, dir)
        .filter(it -> Words.auth(Fields.field(it, "dirAuth")).contains(","))
        .isPresent();
  }

  /// Whether `auth` is the pair of the dirfrag, its own or that of the subtree which it is in.
  public static boolean sees(Value mds, String dir, String auth) {
    Optional<Value> dirfrag = dirfrag(mds, dir);
    if (dirfrag.isEmpty()) {
      return false;
    }
    String pair = Words.auth(Fields.field(dirfrag.get(), "dirAuth"));
    return pair.equals(auth)
        || (pair.equals(INHERITED) && !dir.equals("/") && sees(mds, parent(dir), auth));
  }

  static String parent(String dir) {
    int slash = dir.lastIndexOf('/');
    return slash == 0 ? "/" : dir.substring(0, slash);
  }

  public static boolean freezes(Value mds, String dir, boolean frozen) {
    return dirfrag(mds, dir)
        .filter(it -> !Fields.text(Fields.field(it, "freeze")).isEmpty())
        .filter(it -> Fields.truth(Fields.field(it, "frozen")) == frozen)
        .isPresent();
  }

  /// The state that the rank has in the map that it knows; without an instance it knows none.
  public static boolean isInState(Value mds, Node rank, String state) {
    return (isHalted(mds) ? "halted" : state(mds, rank)).equals(state);
  }

  /// Whether no instance of the rank runs.
  public static boolean isHalted(Value mds) {
    return Fields.get(mds, "halted").filter(Fields::truth).isPresent();
  }

  /// Whether a client has gone away.
  public static boolean isGone(Value client) {
    return Fields.truth(Fields.field(client, "gone"));
  }

  /// Whether a client waits for the end of its sessions.
  public static boolean isUnmounting(Value client) {
    return Fields.get(client, "unmounting").isPresent();
  }

  /// Whether a client is barred from the cluster.
  public static boolean isBlacklisted(Value client) {
    return Fields.get(client, "blacklisted").isPresent();
  }

  /// The clients that a rank knows to be blacklisted, by its `sessionMap`.
  public static List<String> blacklist(Value sessionMap) {
    return Fields.get(sessionMap, "blacklist").map(Fields::texts).orElse(List.of());
  }

  /// Whether a rank gets no mail, in this map.
  public static boolean isDown(Value map, Node rank) {
    String state = Fields.text(Fields.at(Fields.field(map, "state"), rank.rank()));
    return state.equals("stopped") || state.equals("failed");
  }

  /// Which instance of a rank runs, or ran last.
  public static int incarnation(Value mds) {
    return Fields.number(Fields.field(mds, "incarnation"));
  }

  /// The instance of a rank that a map speaks of.
  public static int incarnation(Value map, Node rank) {
    return Fields.number(Fields.at(Fields.field(map, "incarnation"), rank.rank()));
  }

  /// The state of a rank in the map that this one knows.
  public static String state(Value mds, Node rank) {
    return Fields.text(Fields.at(Fields.field(Fields.field(mds, "map"), "state"), rank.rank()));
  }

  /// What a rank has died of, or nothing.
  public static String assertion(Value mds) {
    return Fields.text(Fields.field(mds, "assertion"));
  }

  /// What a client has died of, or nothing: so stands the session that it was to open.
  static String assertionOfClient(Value client) {
    return Fields.get(client, "sessions").stream()
        .flatMap(sessions -> Fields.mappings(sessions).values().stream())
        .map(Fields::text)
        .filter(standing -> !SESSIONS.contains(standing))
        .findFirst()
        .orElse("");
  }

  /// What a rank or a client has died of, or nothing.
  public static String assertion(Value state, Node node) {
    return node.isClient()
        ? assertionOfClient(Story.client(state, node))
        : assertion(Story.rank(state, node));
  }

  /// Whether a client's request is at work in a directory.
  public static boolean works(Value mds, String dir) {
    return Fields.texts(Fields.field(mds, "clientPins")).contains(dir)
        || Fields.get(Fields.field(mds, "requests"), dir).isPresent();
  }
}
