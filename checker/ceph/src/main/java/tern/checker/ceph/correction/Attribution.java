package tern.checker.ceph.correction;

import io.vavr.collection.Vector;

/// The reason why an older trace fails: one correction of the model, or a list of candidates.
///
/// @param corrections the correction that causes the failure, or all candidates
/// @param text the whole explanation
public record Attribution(Vector<Correction> corrections, String text) {
  /// Names one correction. `subject` is the failure, as the beginning of a sentence.
  Attribution(Correction cause, String subject) {
    this(
        Vector.of(cause),
        subject + " by a later correction of the model, " + cause + ": " + cause.sentence());
  }

  /// Lists the corrections that may cause a trace's failure, without saying that one of them does.
  static Attribution toAny(Vector<Correction> candidates, String failure) {
    var listed =
        candidates.size() == 1
            ? "a correction of the model, %s: %s"
                .formatted(candidates.head(), candidates.head().sentence())
            : "these corrections of the model: " + candidates.mkString(", ");
    return new Attribution(candidates, failure + "; the trace predates " + listed);
  }

  /// Returns the value of the field `correction` in JSON reports, which names all the corrections.
  public String correction() {
    return corrections.mkString(", ");
  }

  @Override
  public String toString() {
    return text;
  }
}
