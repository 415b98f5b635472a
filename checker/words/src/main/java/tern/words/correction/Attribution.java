package tern.words.correction;

/// A correction of the model, as the reason why an older trace fails.
///
/// @param subject the step that fails or changes, as the beginning of a sentence
public record Attribution(Correction correction, String subject) {
  /// Returns the whole explanation, with the correction's name and its sentence.
  @Override
  public String toString() {
    return subject
        + " by a later correction of the model, "
        + correction
        + ": "
        + correction.sentence();
  }
}
