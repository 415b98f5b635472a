package tern.ceph.trace.correction;

import io.vavr.collection.Vector;

/// The failure of an older trace, with the corrections of the model that may be its cause.
///
/// @param failure what is wrong with the trace, as the beginning of a sentence
/// @param candidates one or more corrections
public record Attribution(String failure, Vector<Correction> candidates) {
  /// Returns the value of the field `correction` in JSON reports, which names all the candidates.
  public String correction() {
    return candidates.mkString(", ");
  }

  @Override
  public String toString() {
    var listed =
        candidates.size() == 1
            ? "a correction of the model, %s: %s"
                .formatted(correction(), candidates.head().sentence)
            : "these corrections of the model: " + correction();
    return failure + "; the trace predates " + listed;
  }
}
