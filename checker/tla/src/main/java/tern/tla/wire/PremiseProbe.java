package tern.tla.wire;

import java.util.Optional;
import java.util.regex.Pattern;

/// A property that a behaviour violates if the premise of a `P ~> Q` is true in one of its states.
/// Its name carries it to the child JVM.
///
/// @param property the name of the user's property
/// @param member the index among the [members][PropertyShape#members] of that property
/// @param isFair whether only fair behaviours count
public record PremiseProbe(String property, int member, boolean isFair) {
  /// The generated operator that leads from its argument to an impossible goal.
  public static final String OPERATOR = "TernLeadsNowhere";

  private static final Pattern NAME = Pattern.compile("TernProbe_(\\d{1,9})_(true|false)_(.+)");

  /// Returns the probe that has this [#name], if there is one.
  public static Optional<PremiseProbe> named(String name) {
    var parts = NAME.matcher(name);
    return parts.matches()
        ? Optional.of(
            new PremiseProbe(
                parts.group(3),
                Integer.parseInt(parts.group(1)),
                Boolean.parseBoolean(parts.group(2))))
        : Optional.empty();
  }

  public String name() {
    return "TernProbe_" + member + "_" + isFair + "_" + property;
  }
}
