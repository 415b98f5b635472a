package tern.tla.wire;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A property that TLC finds violated if a spec has a fair behaviour within its constraints, and
/// each premise of a `P ~> Q` is true either in such a behaviour or nowhere. Its name carries it to
/// the child JVM. Only the bundled TLC looks at the premises.
///
/// @param properties the names of the user's properties that have the premises
public record PremiseProbe(List<String> properties) {
  private static final String PREFIX = "TernProbe";
  private static final String SEPARATOR = "_TernOf_";

  /// Returns the probe that has this [#name], if there is one.
  public static Optional<PremiseProbe> named(String name) {
    var parts = List.of(name.split(SEPARATOR, -1));
    return parts.getFirst().equals(PREFIX)
        ? Optional.of(new PremiseProbe(parts.subList(1, parts.size())))
        : Optional.empty();
  }

  public String name() {
    return properties.stream().map(SEPARATOR::concat).collect(Collectors.joining("", PREFIX, ""));
  }
}
