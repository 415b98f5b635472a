package tern.checker.tlc;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Internal;
import tern.checker.engine.usercode.OptionalWork;
import tern.checker.value.Value;

/// Finds the failing parts of a spec's invariants, as [OptionalWork]. It has a TLC of its own,
/// which it ends if that hangs or fails, so that the TLC of a search is never lost. Thread-safe.
@Internal
public final class FailingParts implements AutoCloseable {
  /// The factor by which loading the spec may take longer than it did the first time.
  private static final int SLOWER_LOADING = 3;

  private final TlcJar jar;
  private final TlcSpec spec;
  private final Duration loading;

  /// The results so far, each of which a command shows several times.
  private final Map<Map.Entry<String, Value>, Optional<String>> known = new HashMap<>();

  /// The invariants on which TLC has hung or failed, and for which it is not asked again.
  private final Set<String> abandoned = new HashSet<>();

  private volatile @Nullable ChildProcess child;
  private volatile @Nullable SpecService service;

  /// Prepares the search for failing parts, without starting TLC.
  ///
  /// @param loading a time in which another TLC has loaded the spec
  public FailingParts(TlcJar jar, TlcSpec spec, Duration loading) {
    this.jar = jar;
    this.spec = spec;
    this.loading = loading;
  }

  /// Returns a line with the place, the source and the values of the smallest part of an invariant
  /// that is false in a state. Empty if TLC cannot tell in time.
  public synchronized Optional<String> find(String invariant, Value state) {
    return known.computeIfAbsent(
        Map.entry(invariant, state),
        unused -> abandoned.contains(invariant) ? Optional.empty() : ask(invariant, state));
  }

  private Optional<String> ask(String invariant, Value state) {
    var line =
        Optional.ofNullable(service)
            .or(() -> OptionalWork.attempt(loading.multipliedBy(SLOWER_LOADING), this::start))
            .flatMap(tlc -> OptionalWork.attempt(() -> tlc.askFailingPart(invariant, state)));
    if (line.isEmpty()) {
      abandoned.add(invariant);
      close();
    }
    return line.filter(it -> !it.isEmpty());
  }

  private SpecService start() {
    var started = ChildProcess.start(jar, spec, JvmOptions.FEW_REQUESTS);
    child = started;
    var loaded = SpecService.load(started, spec, JvmOptions.FEW_REQUESTS.threads());
    service = loaded;
    return loaded;
  }

  /// Ends TLC, if it is running.
  @Override
  public void close() {
    Optional.ofNullable(child).ifPresent(ChildProcess::close);
    service = null;
  }
}
