package tern.page;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/// What the protocol relies on, and a reader may take away. The kernel knows nothing of that.
enum Rule {
  /// Messages between two ranks arrive in the order in which they were sent.
  ORDER,
  /// No message is lost.
  LOSS,
  /// No message arrives twice.
  DUPLICATION,
  /// No request enters a frozen directory.
  FREEZE,
  /// A bystander records the warning that it acknowledges.
  WARNING,
  /// An import is durable when the journal says so.
  JOURNAL;

  /// Names with blanks between them, `order loss`; an [IllegalArgumentException] names what is
  /// none.
  static Set<Rule> named(String names) {
    var rules = EnumSet.noneOf(Rule.class);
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
