package tern.ceph.verify.check;

/// A policy that decides whether `tern check` runs TLC, and whether it caches TLC's results.
public sealed interface TlcUse {

  /// Runs TLC for every case, without a cache.
  record Uncached() implements TlcUse {}

  /// Runs TLC and stores its results.
  ///
  /// @param fresh whether to run TLC even if the cache has the result
  record Cached(TlcCache cache, boolean fresh) implements TlcUse {}

  /// Never runs TLC. Only the kernel's results are compared with the expected results in
  /// `manifest.json`.
  record Never() implements TlcUse {}
}
