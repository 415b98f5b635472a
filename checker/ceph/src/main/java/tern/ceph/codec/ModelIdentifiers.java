package tern.ceph.codec;

import static java.util.stream.Collectors.joining;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.cluster.Shape;
import tern.kernel.session.Client;

/// The ranks, clients and dirfrags of a model, and the error messages for names that are not among
/// them.
///
/// @param ranks the number of ranks
/// @param clients the clients' names
/// @param dirs the paths of the dirfrags
public record ModelIdentifiers(int ranks, Collection<String> clients, Collection<String> dirs) {
  public ModelIdentifiers {
    clients = List.copyOf(new TreeSet<>(clients));
    dirs = List.copyOf(new TreeSet<>(dirs));
  }

  /// Returns the names that a topology ([Shape]) defines.
  public static ModelIdentifiers of(Shape shape) {
    return new ModelIdentifiers(
        shape.ranks(),
        shape.clients().keySet().map(Client::name).toJavaSet(),
        shape.parent().keySet().map(Dir::path).toJavaSet());
  }

  /// Returns the names of all ranks for use in an error message, such as `r0, r1`.
  public String allRanks() {
    return IntStream.range(0, ranks).mapToObj(rank -> "r" + rank).collect(joining(", "));
  }

  /// Returns the error message for an unknown rank, which the user wrote as `text`.
  public String noRank(String text) {
    return "no rank " + text + " in this model, which has only " + allRanks();
  }

  /// Returns the error message for an unknown dirfrag.
  public String noDir(String path) {
    return "no directory " + path + " in this model, which has only " + String.join(", ", dirs);
  }

  private String noClient(String name) {
    return clients.isEmpty()
        ? "no client " + name + " in this model, which has no clients"
        : "no client " + name + " in this model, which has only " + String.join(", ", clients);
  }

  /// Returns `rank`, or throws a [CodecException] if the model does not have it.
  Rank known(Rank rank) {
    if (rank.number() >= ranks || !rank.isSomebody()) {
      throw CodecException.foreign(noRank("r" + rank));
    }
    return rank;
  }

  /// Returns `dir`, or throws a [CodecException] if the model does not have it.
  Dir known(Dir dir) {
    if (Collections.binarySearch((List<String>) dirs, dir.path()) < 0) {
      throw CodecException.foreign(noDir(dir.path().isEmpty() ? "\"\"" : dir.path()));
    }
    return dir;
  }

  /// Returns `client`, or throws a [CodecException] if the model does not have it.
  Client known(Client client) {
    if (!clients.contains(client.name())) {
      throw CodecException.foreign(noClient(client.name()));
    }
    return client;
  }
}
