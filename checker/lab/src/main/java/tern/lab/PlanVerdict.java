package tern.lab;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/// The result of one run of a plan.
public enum PlanVerdict {
  /// The finding's symptom appeared, and nothing else crashed.
  CONFIRMED,

  /// The plan ran to its end without the symptom.
  NO_SYMPTOM,

  /// The cluster became idle without sending a message or reaching a state that the plan awaited.
  BLOCKED,

  /// A process died in a way that is not the finding's symptom.
  ANOTHER_CRASH;

  @JsonValue
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
