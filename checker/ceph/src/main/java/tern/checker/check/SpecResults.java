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
record SpecResults(
    @Nullable TlcResult tlc,
    boolean cached,
    Outcome outcome,
    String graphHash,
    TlcOnlyResults named) {

  /// Returns the results of a run of TLC.
  static SpecResults of(@Nullable TlcResult tlc, Outcome outcome, TlcOnlyResults named) {
    var hash = outcome instanceof Outcome.Equal(var certificate) ? certificate.graphHash() : "";
    return new SpecResults(tlc, false, outcome, hash, named);
  }

  /// Returns the results of a case whose graph was not compared with the spec.
  static SpecResults none(Outcome outcome, String graphHash, TlcOnlyResults named) {
    return new SpecResults(null, false, outcome, graphHash, named);
  }
}
