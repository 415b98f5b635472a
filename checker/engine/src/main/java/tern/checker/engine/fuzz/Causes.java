package tern.checker.engine.fuzz;

import java.util.List;

/// Tells violations of one property apart by the change that removes them.
public interface Causes {
  /// The cause of a violation that no known change removes.
  String UNKNOWN = "";

  /// Knows no change: each property is violated in one way.
  Causes NONE =
      new Causes() {
        @Override
        public String of(String name, List<String> schedule) {
          return UNKNOWN;
        }

        @Override
        public boolean removes(String change, String name, List<String> schedule) {
          return false;
        }
      };

  /// The change that removes the violation at the end of a schedule, or [#UNKNOWN].
  String of(String name, List<String> schedule);

  /// Whether this change removes it.
  boolean removes(String change, String name, List<String> schedule);
}
