package tern.ceph.play;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/// An assumption of the protocol that the user of the browser page can switch off, to see what goes
/// wrong without it. The kernel itself has no such switches.
public enum Assumption {
  /// Messages between two ranks arrive in the order in which they were sent.
  ORDER,
  /// No message is lost.
  LOSS,
  /// No message arrives twice.
  DUPLICATION,
  /// No request enters a frozen directory.
  FREEZE,
  /// A bystander never acknowledges the exporter's warning of a migration without recording it. A
  /// bystander is a third rank that holds a replica of the migrating subtree.
  WARNING,
  /// An importer that reports an import as journalled has really written it to durable storage.
  JOURNAL;

  /// Parses space-separated rule names, such as `order loss`.
  ///
  /// @throws IllegalArgumentException if a name is unknown
  static Set<Assumption> named(String names) {
    var rules = EnumSet.noneOf(Assumption.class);
    for (var name : names.split(" ", -1)) {
      if (!name.isEmpty()) {
        rules.add(
            Arrays.stream(values())
                .filter(rule -> rule.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(
                    () -> new IllegalArgumentException("there is no rule “" + name + "”")));
      }
    }
    return rules;
  }
}
