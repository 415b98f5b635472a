package tern.checker.findings;

/// The expected impact of a bug ([Finding]) on a production cluster.
///
/// @param likelihood the likelihood on a fixed scale, as estimated by a language model
/// @param circumstances a sentence with the conditions that trigger the bug
/// @param effect the symptom that an operator would see
/// @param remark further symptoms, or empty
public record Production(
    Likelihood likelihood, String circumstances, Effect effect, String remark) {}
