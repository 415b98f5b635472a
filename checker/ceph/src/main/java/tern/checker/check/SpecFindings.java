package tern.checker.check;

import org.jspecify.annotations.Nullable;
import tern.checker.conform.Outcome;
import tern.checker.tlc.TlcResult;

/// The spec's side of a case, and its comparison with the kernel.
///
/// @param tlc null if TLC did not search the model
/// @param cached whether TLC's result comes from the cache
/// @param graphHash the hash to compare with the manifest; empty if there is none
/// @param named the results for the properties that the model names for TLC
record SpecFindings(
    @Nullable TlcResult tlc,
    boolean cached,
    Outcome outcome,
    String graphHash,
    NamedFindings named) {

  /// Returns the results of a run of TLC.
  static SpecFindings of(@Nullable TlcResult tlc, Outcome outcome, NamedFindings named) {
    var hash = outcome instanceof Outcome.Equal(var certificate) ? certificate.graphHash() : "";
    return new SpecFindings(tlc, false, outcome, hash, named);
  }

  /// Returns the results of a case whose graph was not compared with the spec.
  static SpecFindings none(Outcome outcome, String graphHash, NamedFindings named) {
    return new SpecFindings(null, false, outcome, graphHash, named);
  }
}
