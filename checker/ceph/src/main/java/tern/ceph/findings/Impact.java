package tern.ceph.findings;

import java.util.List;

/// The expected impact of a bug ([Finding]) on a production cluster.
///
/// @param likelihood the likelihood on a fixed scale, as estimated by a language model
/// @param circumstances a sentence with the conditions that trigger the bug
/// @param effect the symptom that an operator would see
/// @param remark further symptoms, or empty
/// @param signs phrases of Ceph's output, or of an operator's, by which a search finds the bug
/// @param confirmation the evidence that tells the bug from others with the same symptom, or empty
/// @param otherCrash a second assertion that the bug fails, as `Class::function: LINE`; or empty
public record Impact(
    Likelihood likelihood,
    String circumstances,
    Symptom effect,
    String remark,
    List<String> signs,
    String confirmation,
    String otherCrash) {}
