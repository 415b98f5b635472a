package tern.ceph.model.file;

import java.util.List;
import java.util.Locale;
import tern.kernel.invariant.Property;

/// Describes a property in a sentence. The kernel has no description of its reachability
/// properties, so their sentences are derived from their names.
public final class PropertySentence {
  private static final String GOAL = "Reach";

  private PropertySentence() {}

  /// Returns the sentence that describes a property.
  public static String of(Property property) {
    return property.sentence().isEmpty()
        ? ofGoal(property.name().substring(GOAL.length()))
        : property.sentence();
  }

  /// Returns the sentence that describes a reachability property.
  ///
  /// @param name the property's name without the prefix `Reach`, such as `ExportLocking` or
  ///   `Rejoin`
  private static String ofGoal(String name) {
    return switch (name) {
      case "ExportQueued" -> "An export waits in a queue.";
      case "ExportSplit" -> "An export is split into several parts.";
      case "Recovered" -> "A rank is active again after a failure or a stop.";
      case "AmbiguousImport" -> "A rank does not know whether its import has succeeded.";
      case "SessionStale" -> "A client's session is stale.";
      default -> ofPhase(name);
    };
  }

  /// Returns the sentence for a goal that names a phase of a migration or of a recovery.
  private static String ofPhase(String name) {
    for (var side : List.of("Export", "Import")) {
      if (name.startsWith(side)) {
        var phase = name.substring(side.length()).toUpperCase(Locale.ROOT);
        return "An %s is in the phase %s.".formatted(side.toLowerCase(Locale.ROOT), phase);
      }
    }
    return "A rank is in the recovery state " + name.toLowerCase(Locale.ROOT) + ".";
  }
}
