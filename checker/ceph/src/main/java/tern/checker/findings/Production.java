package tern.checker.findings;

/// What a finding means to whoever runs a cluster.
///
/// @param likelihood on a fixed scale
/// @param circumstances what it takes, as a sentence
/// @param effect what an operator sees
/// @param remark what else there is to see, or empty
public record Production(
    Likelihood likelihood, String circumstances, Effect effect, String remark) {}
