package tern.checker.tlc;

import static java.util.stream.Collectors.toMap;

import java.io.File;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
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
  private final JvmOptions options;

  /// The [#versions] of the modules that the search has loaded.
  private final Map<File, Long> loaded;

  /// The results so far, each of which a command shows several times.
  private final Map<Map.Entry<String, Value>, Optional<String>> known = new HashMap<>();

  /// The invariants on which TLC has hung or failed, and for which it is not asked again.
  private final Set<String> abandoned = new HashSet<>();

  private volatile @Nullable ChildProcess child;
  private volatile @Nullable SpecService service;

  /// Notes the versions of the modules that a search is about to load. Does not start TLC.
  public FailingParts(TlcJar jar, TlcSpec spec) {
    this(jar, spec, /* shortRun= */ true);
  }

  /// Like the public constructor, with the JIT compilers of the search's TLC, so that costly
  /// constants take no longer the second time.
  FailingParts(TlcJar jar, TlcSpec spec, boolean shortRun) {
    this.options = new JvmOptions(/* threads= */ 1, JvmOptions.DEFAULT_HEAP, shortRun);
    this.jar = jar;
    this.spec = spec;
    this.loaded = versions();
  }

  /// Returns the time of the last change of each module in the spec's directories.
  private Map<File, Long> versions() {
    return Stream.concat(Stream.of(spec.directory()), spec.library().stream())
        .map(it -> it.toFile().listFiles((directory, name) -> name.endsWith(".tla")))
        .filter(Objects::nonNull)
        .flatMap(Stream::of)
        .collect(toMap(it -> it, File::lastModified, Math::max));
  }

  /// Returns a line with the place, the source and the values of the smallest part of an invariant
  /// that is false in a state. Empty if TLC cannot tell in time, or a module has changed meanwhile.
  ///
  /// @param loading a time in which another TLC has loaded the spec
  public synchronized Optional<String> find(String invariant, Value state, Duration loading) {
    return known.computeIfAbsent(
        Map.entry(invariant, state),
        unused ->
            abandoned.contains(invariant) ? Optional.empty() : ask(invariant, state, loading));
  }

  private Optional<String> ask(String invariant, Value state, Duration loading) {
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
    var started = ChildProcess.start(jar, spec, options);
    child = started;
    var tlc = SpecService.load(started, spec, options, /* checksAssumptions= */ false);
    if (!versions().entrySet().containsAll(loaded.entrySet())) {
      throw new IllegalStateException("a module has changed since the search has loaded it");
    }
    service = tlc;
    return tlc;
  }

  /// Ends TLC, if it is running.
  @Override
  public void close() {
    Optional.ofNullable(child).ifPresent(ChildProcess::close);
    service = null;
  }
}
