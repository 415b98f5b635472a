package tern.checker.ceph.correction;

import io.vavr.collection.Vector;

/// The reason why an older trace fails: one correction of the model, or a list of candidates.
///
/// @param correction the names of the corrections, separated by commas
/// @param text the whole explanation
public record Attribution(String correction, String text) {
  /// Names one correction. `subject` is the failure, as the beginning of a sentence.
  Attribution(Correction cause, String subject) {
    this(
        cause.toString(),
        subject + " by a later correction of the model, " + cause + ": " + cause.sentence());
  }

  /// Lists the corrections that a trace predates, without saying which of them causes its failure.
  static Attribution toAny(Vector<Correction> later, String failure) {
    var names = later.mkString(", ");
    return new Attribution(
        names, failure + "; the trace predates these corrections of the model: " + names);
  }

  @Override
  public String toString() {
    return text;
  }
}
