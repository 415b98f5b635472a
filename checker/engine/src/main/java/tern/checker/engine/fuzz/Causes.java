package tern.checker.engine.fuzz;

import java.util.List;

/// Distinguishes violations of the same property by their cause: the change to the protocol, such
/// as a repair, that removes the violation.
public interface Causes {
  /// The cause of a violation that no known change removes.
  String UNKNOWN = "";

  /// An implementation that knows no changes, so all violations of a property count as the same.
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

  /// Returns the change that removes the violation `name` at the end of a schedule, or [#UNKNOWN].
  String of(String name, List<String> schedule);

  /// Whether `change` removes the violation `name` at the end of a schedule.
  boolean removes(String change, String name, List<String> schedule);
}
