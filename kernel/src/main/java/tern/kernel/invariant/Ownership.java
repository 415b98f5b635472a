package tern.kernel.invariant;

import io.vavr.Tuple;
import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.cluster.Model;
import tern.kernel.journal.Replay.Standing;

/// The main guarantee of the protocol: every dirfrag has exactly one owner, and a subtree changes
/// its owner in one step.
///
/// TLA+: module `Ownership`, whose `owner` is `OwnerByJournal`.
public final class Ownership {
  private Ownership() {}

  /// A change of owner. TLA+: `Handover`.
  private record Handover(Rank from, Rank to) {}

  /// Returns the dirfrags in a rank's durable journal, each as owned or ambiguous.
  static TreeMap<Dir, Standing> durable(Model model, Mds m) {
    return m.durable();
  }

  /// Returns the owner of each dirfrag according to the durable journals alone: the rank that owns
  /// it, or else the rank with an ambiguous import of it. It is [Rank#NONE] if there is no such
  /// rank, or more than one. TLA+: `OwnerByJournal`.
  public static TreeMap<Dir, Rank> ownerByJournal(
      Model model, TreeMap<Rank, TreeMap<Dir, Standing>> durable) {
    return model.rules().tree().parent().map((d, _) -> Tuple.of(d, ownerOf(durable, d)));
  }

  private static Rank ownerOf(TreeMap<Rank, TreeMap<Dir, Standing>> durable, Dir d) {
    var owners = claims(durable, d, Standing.OWNED);
    var claims = owners.isEmpty() ? claims(durable, d, Standing.AMBIGUOUS) : owners;
    return claims.size() == 1 ? claims.head() : Rank.NONE;
  }

  /// Returns the ranks whose durable journal gives dirfrag `d` this status. TLA+: `Claims`.
  static Vector<Rank> claims(
      TreeMap<Rank, TreeMap<Dir, Standing>> durable, Dir d, Standing standing) {
    return durable
        .iterator()
        .filter(own -> own._2.get(d).contains(standing))
        .map(own -> own._1)
        .toVector();
  }

  /// Checks `OwnershipProp`, whose meaning [Invariants] states.
  static boolean ownershipProp(
      Model model,
      TreeMap<Rank, TreeMap<Dir, Standing>> before,
      TreeMap<Rank, TreeMap<Dir, Standing>> after) {
    return isStutterOrHandover(ownerByJournal(model, before), ownerByJournal(model, after));
  }

  /// Whether the durable journals name an owner of every dirfrag. TLA+: `Ownership!Init`.
  static boolean everyDirfragHasAnOwner(
      Model model, TreeMap<Rank, TreeMap<Dir, Standing>> durable) {
    return ownerByJournal(model, durable).valuesIterator().forAll(Rank::isSomebody);
  }

  /// Whether all dirfrags that change their owner, if any, move from the same rank to the same
  /// other rank. TLA+: `[Ownership!Next]_owner`.
  private static boolean isStutterOrHandover(TreeMap<Dir, Rank> before, TreeMap<Dir, Rank> after) {
    var moves =
        before
            .iterator()
            .map(owner -> new Handover(owner._2, after.get(owner._1).get()))
            .filter(move -> !move.from().equals(move.to()))
            .toVector();
    return moves
        .headOption()
        .forAll(first ->
            first.from().isSomebody() && first.to().isSomebody() && moves.forAll(first::equals));
  }
}
