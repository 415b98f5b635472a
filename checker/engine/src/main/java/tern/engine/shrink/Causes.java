package tern.engine.shrink;

import java.util.List;

/// Distinguishes violations of the same property by their cause: the change to the protocol, such
/// as a repair, that removes the violation.
public interface Causes {
  /// The value that stands for an unknown cause: no known change to the protocol prevents the
  /// violation.
  String UNKNOWN = "";

  /// An implementation that never identifies a cause, so all violations of the same property count
  /// as duplicates.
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

  /// Returns the cause of a violation: the name of a change to the protocol, such as a repair, that
  /// prevents it. Returns [#UNKNOWN] if no known change does.
  ///
  /// @param name the violated property
  /// @param schedule the steps that lead to the violation
  String of(String name, List<String> schedule);

  /// Whether a change to the protocol, such as a repair, prevents a violation.
  ///
  /// @param name the violated property
  /// @param schedule the steps that lead to the violation
  boolean removes(String change, String name, List<String> schedule);
}
