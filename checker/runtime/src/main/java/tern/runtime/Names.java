package tern.runtime;

import io.vavr.collection.TreeSet;
import tern.kernel.Rank;
import tern.kernel.Rules;
import tern.kernel.session.Client;

/// What the members of a cluster call each other. A client goes by its own name.
public final class Names {
  /// The monitor.
  public static final String MONITOR = "monitor";

  private Names() {}

  /// `r0`, `r1`, …
  public static String of(Rank rank) {
    return "r" + rank;
  }

  /// All ranks and clients.
  public static TreeSet<String> members(Rules rules) {
    return rules
        .clients()
        .map(Client::name)
        .addAll(rules.firstMap().state().keysIterator().map(Names::of));
  }
}
