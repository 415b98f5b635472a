package tern.ceph.verify.check;

import org.jspecify.annotations.Nullable;
import tern.ceph.model.claims.Sides;
import tern.checker.conform.Outcome;
import tern.tla.tlc.TlcResult;

/// The results of checking the TLA+ spec for one case, and of comparing the spec with the kernel.
///
/// @param tlc TLC's result; null if TLC did not search the model
/// @param sample the number of states that TLC has recomputed, if Tern's evaluator has searched the
///   model instead; otherwise 0
/// @param cached whether TLC's result comes from the cache
/// @param graphHash the hash to compare with the expected hash in `manifest.json`; empty if there
///   is none
/// @param tlcOnly the results for the model file's additional properties, which only TLC can check
record SpecResults(
    @Nullable TlcResult tlc,
    int sample,
    boolean cached,
    Outcome outcome,
    String graphHash,
    TlcOnlyResults tlcOnly) {

  /// Returns the sides that were examined, and whether they agree.
  Sides sides(Case work) {
    return switch (outcome) {
      case Outcome.Equal _ -> Sides.EQUAL;
      case Outcome.Different _ -> Sides.DIFFERENT;
      case Outcome.Unfinished _ when tlc != null -> Sides.UNFINISHED;
      case Outcome.Unfinished _, Outcome.Alone _ -> work.large() ? Sides.TOO_LARGE : Sides.KERNEL;
    };
  }

  /// Returns a copy with the result of another run of TLC.
  SpecResults with(TlcResult other) {
    return new SpecResults(other, sample, cached, outcome, graphHash, tlcOnly);
  }

  /// Returns the results of a run of TLC.
  static SpecResults of(
      @Nullable TlcResult tlc, int sample, Outcome outcome, TlcOnlyResults tlcOnly) {
    var hash = outcome instanceof Outcome.Equal(var certificate) ? certificate.graphHash() : "";
    return new SpecResults(tlc, sample, /* cached= */ false, outcome, hash, tlcOnly);
  }

  /// Returns the results of a case whose graph was not compared with the spec.
  static SpecResults none(Outcome outcome, String graphHash, TlcOnlyResults tlcOnly) {
    return new SpecResults(
        /* tlc= */ null, /* sample= */ 0, /* cached= */ false, outcome, graphHash, tlcOnly);
  }

  /// Returns the results of a case whose graph was neither compared nor hashed.
  static SpecResults withoutHash(Outcome outcome, TlcOnlyResults tlcOnly) {
    return none(outcome, /* graphHash= */ "", tlcOnly);
  }
}
