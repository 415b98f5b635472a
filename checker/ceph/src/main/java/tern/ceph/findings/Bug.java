package tern.ceph.findings;

import static java.util.Comparator.comparing;

import java.util.Comparator;

/// A bug of Ceph, as its operators and developers see it.
public sealed interface Bug permits Finding, Unmodelled {
  /// Orders bugs by likelihood, the likeliest first, after any that loses data.
  Comparator<Bug> BY_IMPORTANCE =
      comparing((Bug it) -> !it.losesData()).thenComparing(it -> it.production().likelihood());

  String name();

  /// Returns sentences that describe the failure.
  String consequence();

  SourceLocation source();

  Evidence evidence();

  Impact production();

  /// Returns the symptom in a few words.
  String summary();

  /// Returns the symptom that an operator would see, in full sentences.
  String seen();

  default boolean losesData() {
    var effect = production().effect();
    return effect == Symptom.LOST_FILE || effect == Symptom.LOST_WRITE;
  }

  /// Returns any reading of the sources after Reef, and any upstream report or fix; or an empty
  /// string.
  default String upstream() {
    var source = source();
    var reading = source.isCompared() ? "Sources after Reef: " + source.later().sentence() : "";
    return (reading + " " + source.upstream()).strip();
  }
}
