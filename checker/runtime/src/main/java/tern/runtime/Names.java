package tern.runtime;

import io.vavr.collection.TreeSet;
import tern.kernel.Rank;
import tern.kernel.Rules;
import tern.kernel.session.Client;

/// The names by which the processes of a cluster address each other. A client's name is
/// `Client.name()`.
public final class Names {
  /// The monitor's name.
  public static final String MONITOR = "monitor";

  private Names() {}

  /// Returns a rank's name: `r0`, `r1` and so on.
  public static String of(Rank rank) {
    return "r" + rank;
  }

  /// Returns the names of all ranks and clients.
  public static TreeSet<String> members(Rules rules) {
    return rules
        .clients()
        .map(Client::name)
        .addAll(rules.firstMap().state().keysIterator().map(Names::of));
  }
}
