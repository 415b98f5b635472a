package tern.checker.check;

/// The policy of a check for running TLC and caching its results.
public sealed interface TlcUse {

  /// Runs TLC for every case, without a cache.
  record Uncached() implements TlcUse {}

  /// Runs TLC and stores its results.
  ///
  /// @param fresh whether to run TLC even if the cache has the result
  record Cached(TlcCache cache, boolean fresh) implements TlcUse {}

  /// Runs no TLC, and compares only the kernel with the manifest.
  record Never() implements TlcUse {}
}
