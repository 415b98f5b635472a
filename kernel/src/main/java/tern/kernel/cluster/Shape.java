package tern.kernel.cluster;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import lombok.With;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.Rules.Request;
import tern.kernel.Rules.Wish;
import tern.kernel.Settings;
import tern.kernel.session.Client;

/// The layout of a model: its ranks, directory tree and clients, what each rank and client holds at
/// first, and the exports that may be requested.
///
/// TLA+: a field of `Shapes`; `Tree`.
///
/// @param ranks the number of ranks
/// @param parent the parent of each dirfrag, [Dir#NONE] for the root
/// @param owner the initial subtree roots, and the rank that owns each
/// @param holds the extra replicas that each rank holds at first, beyond those that its own
///   subtrees need
/// @param exports the migrations that the balancer may ask for
/// @param caps the dirfrags in which unnamed clients hold caps. The model represents such clients
///   only by the session flush that an export must wait for
/// @param clients the clients, each with its initial caps and sessions
/// @param untargeted the pairs of ranks for which the first MDS map does not allow an export from
///   the first rank to the second
/// @param uncommitted dirfrags whose inode has no committed parent dentry yet
/// @param requests the client requests that may need a second auth pin, at another rank or in
///   another frozen subtree
/// @param settings the configuration
/// @param sizing the sizes of the dirfrags, and the size limit of an export
public record Shape(
    int ranks,
    TreeMap<Dir, Dir> parent,
    TreeMap<Dir, Rank> owner,
    @With TreeMap<Rank, TreeSet<Dir>> holds,
    TreeSet<Wish> exports,
    @With TreeSet<Dir> caps,
    @With TreeMap<Client, Holding> clients,
    @With TreeSet<Link> untargeted,
    @With TreeSet<Dir> uncommitted,
    @With TreeSet<Request> requests,
    @With Settings settings,
    @With Sizing sizing) {

  /// Validates the shape, and throws an [IllegalArgumentException] if it is inconsistent.
  public Shape {
    var validator = new ShapeValidator(ranks, parent);
    validator.requireTree();
    validator.requireOwners(owner);
    holds.forEach((r, dirs) -> {
      validator.requireRank(r, "given replicas");
      validator.requireDirs(dirs, "held by rank " + r);
    });
    exports.forEach(wish -> {
      validator.requireDir(wish.dir(), "to be exported");
      validator.requireLink(wish.from(), wish.to(), "an export of " + wish.dir());
    });
    validator.requireDirs(caps, "listed for a client's cap");
    clients.forEach((client, has) -> {
      validator.requireDirs(has.caps(), "listed for a cap of " + client.name());
      validator.requireRanks(has.ranks(), "given a session with " + client.name());
      has.elsewhere()
          .forEach((r, dirs) -> {
            validator.requireRank(r, "the issuer of a cap of " + client.name());
            validator.requireDirs(dirs, "listed for a cap of " + client.name() + " from rank " + r);
          });
    });
    untargeted.forEach(link -> validator.requireLink(link.from(), link.to(), "an untargeted pair"));
    validator.requireDirs(uncommitted, "listed as uncommitted");
    requests.forEach(request -> {
      validator.requireRank(request.at(), "given a request");
      validator.requireDir(request.dir(), "used by a request");
      validator.requireDir(request.want(), "wanted by a request");
    });
    settings
        .exportPins()
        .forEach((d, r) -> {
          validator.requireDir(d, "pinned to a rank");
          validator.requireRank(r, "the export pin of " + d);
        });
    settings
        .unanswered()
        .forEach(d -> validator.requireDir(d, "listed for an unanswered revocation"));
    validator.requireSizes(sizing);
  }

  /// The sizes that decide whether an export is split or throttled. TLA+: `sizing`.
  ///
  /// @param size the size of each dirfrag, excluding its descendants
  /// @param maxSize the size at which a subtree is too large to be exported whole
  /// @param resizes the other values that the administrator may give `maxSize`
  public record Sizing(TreeMap<Dir, Integer> size, int maxSize, TreeSet<Integer> resizes) {
    /// Returns a sizing in which every dirfrag has size 0, so that no export is split for its size.
    /// TLA+: `Plain`.
    public static Sizing none(TreeMap<Dir, Dir> parent) {
      return new Sizing(parent.mapValues(_ -> 0), 1, TreeSet.empty());
    }
  }

  /// A client's initial caps and sessions. Each dirfrag has one file in the model, so a dirfrag
  /// identifies the file that a cap is for.
  ///
  /// @param caps the dirfrags for which the client holds a cap from the authority
  /// @param ranks the ranks with which the client has a session, besides those that issued its caps
  /// @param elsewhere for each rank, the dirfrags for which that rank has issued the client a cap
  ///   on a replica
  public record Holding(
      TreeSet<Dir> caps, TreeSet<Rank> ranks, TreeMap<Rank, TreeSet<Dir>> elsewhere) {
    /// Whether rank `r` has issued the client a cap on its replica of the file in dirfrag `d`.
    /// TLA+: `Elsewhere`.
    public boolean isElsewhere(Rank r, Dir d) {
      return elsewhere.get(r).exists(dirs -> dirs.contains(d));
    }

    /// Returns the dirfrags on whose file the client holds a cap, from either the authority or a
    /// replica holder.
    public TreeSet<Dir> dirs() {
      return elsewhere.values().foldLeft(caps, TreeSet::addAll);
    }
  }

  /// An ordered pair of ranks. TLA+: `<<from, to>>`.
  public record Link(Rank from, Rank to) implements Comparable<Link> {
    @Override
    public int compareTo(Link other) {
      int byFrom = from.compareTo(other.from);
      return byFrom != 0 ? byFrom : to.compareTo(other.to);
    }
  }

  /// Creates a shape with no clients, caps, sizes or uncommitted directories, in which every rank
  /// may export to every other. TLA+: `Plain`.
  public static Shape plain(
      int ranks,
      TreeMap<Dir, Dir> parent,
      TreeMap<Dir, Rank> owner,
      TreeMap<Rank, TreeSet<Dir>> holds,
      TreeSet<Wish> exports) {
    return new Shape(
        ranks,
        parent,
        owner,
        holds,
        exports,
        TreeSet.empty(),
        TreeMap.empty(),
        TreeSet.empty(),
        TreeSet.empty(),
        TreeSet.empty(),
        Settings.NONE,
        Sizing.none(parent));
  }

  /// Returns all ranks. TLA+: `Ranks`.
  public TreeSet<Rank> allRanks() {
    return TreeSet.rangeClosed(0, ranks - 1).map(Rank::new);
  }

  /// Returns the ranks that start with a replica of the file in dirfrag `d` and have issued a cap
  /// on that replica. TLA+: `OnReplica`.
  public TreeSet<Rank> onReplica(Dir d) {
    return clients.foldLeft(
        TreeSet.empty(),
        (all, client) ->
            client
                ._2
                .elsewhere()
                .foldLeft(all, (ranks, from) -> from._2.contains(d) ? ranks.add(from._1) : ranks));
  }

  /// Returns the initial owner of a dirfrag, which is that of the nearest subtree root at or above
  /// it. TLA+: `OwnerAtStart`.
  public Rank ownerAtStart(Dir d) {
    return owner.get(d).getOrElse(() -> ownerAtStart(parent.get(d).get()));
  }
}
