package tern.engine.serve;

import java.util.List;

/// Thrown if a title names no enabled step.
public final class StepNotEnabledException extends RuntimeException {
  private static final long serialVersionUID = 1;
  private final int index;

  StepNotEnabledException(int index, String title, List<String> enabled) {
    super(
        "step %s, %s, is not enabled; enabled steps: %s"
            .formatted(index + 1, title, enabled.isEmpty() ? "none" : String.join("; ", enabled)));
    this.index = index;
  }

  /// Returns the position of the title, from 0.
  public int index() {
    return index;
  }
}
