package tern.words.story;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tern.checker.value.Value;
import tern.tla.trace.Fields;

/// What a rank believes, and what it is busy with.
///
/// @param state its state in the map that it knows, or `halted`
/// @param instance which instance of it runs
/// @param epoch the map that it knows
/// @param died the assertion that it has aborted on, or nothing
/// @param dirs directory by directory
/// @param waiting the requests and exports that wait, a line each
/// @param durable what its journal has on disk, a line each
/// @param journal what is not durable yet, a line each
public record Beliefs(
    Node rank,
    String state,
    int instance,
    int epoch,
    String died,
    List<OfDir> dirs,
    List<Migration> exports,
    List<Migration> imports,
    List<String> waiting,
    List<String> durable,
    List<String> journal) {
  public Beliefs {
    dirs = List.copyOf(dirs);
    exports = List.copyOf(exports);
    imports = List.copyOf(imports);
    journal = List.copyOf(journal);
    waiting = List.copyOf(waiting);
    durable = List.copyOf(durable);
  }

  /// A directory in the cache of a rank.
  ///
  /// @param auth whether the rank has its auth bit
  /// @param own whether it is the root of a subtree
  /// @param owner who is its authority, as the rank sees it: `(0)`, `(0,1)`; `?` if it cannot know
  /// @param freeze `freezing`, `frozen` or nothing
  /// @param pins how many pins keep it from freezing
  /// @param request whether one of them is that of a client's request
  /// @param copies the ranks in its replica map
  public record Cached(
      boolean auth,
      boolean own,
      String owner,
      String freeze,
      int pins,
      boolean request,
      List<String> copies) {}

  /// What a rank knows of a directory; nothing if it is not in its cache.
  public record OfDir(String dir, Optional<Cached> cached) {}

  /// A migration that the rank takes part in.
  public record Migration(String dir, Node peer, String phase) {}

  /// What every rank believes in a state, of these directories.
  public static List<Beliefs> in(Value state, List<String> dirs) {
    return Story.ranks(state).stream()
        .map(rank -> of(rank, Story.rank(state, rank), dirs))
        .toList();
  }

  private static Beliefs of(Node rank, Value mds, List<String> dirs) {
    return new Beliefs(
        rank,
        Claims.isHalted(mds) ? "halted" : Claims.state(mds, rank),
        Claims.incarnation(mds),
        Fields.number(Fields.field(Fields.field(mds, "map"), "epoch")),
        Claims.assertion(mds),
        dirs.stream().map(dir -> new OfDir(dir, cached(mds, dir))).toList(),
        migrations(mds, "exports"),
        migrations(mds, "imports"),
        waiting(mds),
        durable(mds),
        Fields.sequence(Fields.field(mds, "journal")).stream().map(Speech::entry).toList());
  }

  private static List<String> waiting(Value mds) {
    var lines = new ArrayList<String>();
    Fields.mappings(Fields.field(mds, "requests"))
        .forEach((dir, rank) ->
            lines.add("the request in " + Fields.text(dir) + " waits for a pin from r" + rank));
    var queue = Fields.field(mds, "exportQueue");
    var paused = Fields.number(Fields.field(queue, "maxSize")) == 0 ? " (paused)" : "";
    for (var entry : Fields.sequence(Fields.field(queue, "entries"))) {
      lines.add(Words.dir(entry) + " waits in the queue" + paused);
    }
    return lines;
  }

  private static List<String> durable(Value mds) {
    var lines = new ArrayList<String>();
    Fields.mappings(Fields.field(mds, "durable"))
        .forEach((dir, standing) ->
            lines.add(
                Fields.text(standing).equals("owned")
                    ? Fields.text(dir) + " is mine"
                    : "I am taking " + Fields.text(dir)));
    return lines;
  }

  private static Optional<Cached> cached(Value mds, String dir) {
    return Claims.dirfrag(mds, dir)
        .map(it ->
            new Cached(
                Fields.truth(Fields.field(it, "auth")),
                !Words.auth(Fields.field(it, "dirAuth")).equals(Claims.INHERITED),
                owner(mds, dir),
                freeze(mds, dir),
                Fields.number(Fields.field(it, "authPins")),
                Claims.works(mds, dir),
                Fields.mappings(Fields.field(it, "replicas")).keySet().stream()
                    .map(rank -> "r" + rank)
                    .toList()));
  }

  private static String freeze(Value mds, String dir) {
    if (Claims.freezes(mds, dir, true)) {
      return "frozen";
    }
    return Claims.freezes(mds, dir, false) ? "freezing" : "";
  }

  /// Who is the authority of a directory is what is said of the next one above that says it.
  private static String owner(Value mds, String dir) {
    return Claims.dirfrag(mds, dir)
        .map(it -> Words.auth(Fields.field(it, "dirAuth")))
        .map(auth ->
            auth.equals(Claims.INHERITED) && !dir.equals("/")
                ? owner(mds, Claims.parent(dir))
                : auth)
        .orElse("?");
  }

  private static List<Migration> migrations(Value mds, String field) {
    var all = new ArrayList<Migration>();
    Fields.mappings(Fields.field(mds, field))
        .forEach((dir, entry) ->
            all.add(
                new Migration(
                    Fields.text(dir),
                    new Node(Fields.number(Fields.field(entry, "peer"))),
                    Fields.text(Fields.field(entry, "state")))));
    return all;
  }

  /// What the monitor's map says, in a few words.
  public static String map(Value state) {
    return Speech.map(Fields.field(Fields.field(state, "monitor"), "map"));
  }
}
