package tern.kernel.session;

import static lombok.AccessLevel.PACKAGE;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import lombok.With;
import tern.kernel.Dir;
import tern.kernel.Rank;

/// The caps that a rank has received in rejoin messages and not yet acknowledged, and the sessions
/// that those caps need.
///
/// TLA+: `mds[r].sessionMap.rejoin`. Ceph: `MDCache::rejoin_client_map`, `rejoin_session_map`,
/// `cap_imports`.
///
/// @param clients the clients whose sessions the rank still has to open
/// @param sessions the clients whose sessions the rank opened with its latest journal entry for
///   this purpose
/// @param capImports the ids that the caps had at their old ranks, by dirfrag, client and rank
@With(PACKAGE)
public record Rejoin(
    TreeSet<Client> clients,
    TreeSet<Client> sessions,
    TreeMap<Dir, TreeMap<Client, TreeMap<Rank, Integer>>> capImports) {

  /// The empty instance, with no caps and no sessions. TLA+: `NoRejoin`.
  public static final Rejoin NONE = new Rejoin(TreeSet.empty(), TreeSet.empty(), TreeMap.empty());

  /// Creates an instance that holds only the caps from the rejoin message of rank `from`.
  public static Rejoin of(Rank from, TreeMap<Dir, TreeMap<Client, Integer>> caps) {
    return NONE.noted(from, caps);
  }

  /// Returns a copy that also holds the caps from the rejoin message of rank `from`. TLA+:
  /// `NoteCapImports`.
  Rejoin noted(Rank from, TreeMap<Dir, TreeMap<Client, Integer>> caps) {
    return withCapImports(
        caps.foldLeft(
            capImports,
            (all, on) ->
                all.put(on._1, noted(all.getOrElse(on._1, TreeMap.empty()), from, on._2))));
  }

  private static TreeMap<Client, TreeMap<Rank, Integer>> noted(
      TreeMap<Client, TreeMap<Rank, Integer>> known, Rank from, TreeMap<Client, Integer> caps) {
    return caps.foldLeft(
        known,
        (all, cap) -> all.put(cap._1, all.getOrElse(cap._1, TreeMap.empty()).put(from, cap._2)));
  }

  /// Returns a copy without the caps from the rejoin message of rank `who`. TLA+:
  /// `ForgetCapImports`.
  Rejoin without(Rank who) {
    return withCapImports(
        capImports
            .mapValues(caps ->
                caps.mapValues(from -> from.remove(who)).filterValues(from -> !from.isEmpty()))
            .filterValues(caps -> !caps.isEmpty()));
  }

  /// Returns, for each dirfrag, the clients whose caps arrived in the rejoin message of rank `r`.
  TreeMap<Dir, TreeSet<Client>> from(Rank r) {
    return capImports
        .mapValues(caps -> TreeSet.ofAll(caps.filterValues(from -> from.containsKey(r)).keySet()))
        .filterValues(clients -> !clients.isEmpty());
  }

  /// Returns the ranks from which caps have come.
  public TreeSet<Rank> ranks() {
    return capImports
        .valuesIterator()
        .flatMap(caps -> caps.valuesIterator())
        .foldLeft(TreeSet.empty(), (all, from) -> all.addAll(from.keySet()));
  }
}
