package tern.checker.conform;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Limits;
import tern.checker.engine.NodeSystem;
import tern.checker.tlc.TlcException;
import tern.checker.tlc.TlcJar;
import tern.checker.tlc.TlcResult;
import tern.checker.tlc.TlcRun;
import tern.checker.tlc.TlcSpec;
import tern.checker.tlc.Verdict;
import tern.harness.Check;
import tern.harness.Promises;
import tern.harness.Property;
import tern.tla.UserError;

/// Runs the comparison of a user's protocol with its TLA+ spec, for [SameGraph] and for the command
/// line.
///
/// Internal: this class may change with any release.
public final class SpecComparison<S, E> {
  private final NodeSystem<S, ?, ?, E> protocol;
  private final Path module;
  private final Translation<S, E> translation;
  private final List<Property<S>> required;
  private final List<Property<S>> properties;
  private final ConfigFile config;

  /// Reads the spec's configuration, and tests that the protocol is pure.
  ///
  /// @param required the properties that the spec must define. The protocol's own properties are
  ///   compared only if the spec defines them.
  public SpecComparison(
      NodeSystem<S, ?, ?, E> protocol,
      Path module,
      Translation<S, E> translation,
      List<Property<S>> required) {
    var unused = Check.of(protocol); // throws if the protocol is not pure
    this.protocol = protocol;
    this.module = module;
    this.translation = translation;
    this.required = List.copyOf(required);
    this.properties = Stream.concat(own(protocol).stream(), required.stream()).distinct().toList();
    this.config = new ConfigFile(ConfigFile.beside(module), Constants.config(module, protocol));
    if (config.entries(Set.of("SPECIFICATION", "INIT")).isEmpty()) {
      throw new UserError(
          ConfigFile.beside(module) + " names no behaviour: add SPECIFICATION, or INIT and NEXT");
    }
  }

  @SuppressWarnings("unchecked") // a protocol declares properties of its own state type
  private static <S> List<Property<S>> own(NodeSystem<S, ?, ?, ?> protocol) {
    return protocol instanceof Promises<?> promises
        ? ((Promises<S>) promises).properties()
        : List.of();
  }

  /// Compares the state graphs until they differ or a limit is reached.
  ///
  /// @throws TlcException if TLC cannot read the spec
  /// @throws UserError if the spec needs a feature that the comparison does not support
  public ComparisonResult run(TlcJar tlc, Limits limits, ConformProgress progress) {
    long begin = System.nanoTime();
    Supplier<Limits> left =
        () ->
            new Limits(
                limits.states(),
                limits.time().minusNanos(System.nanoTime() - begin),
                limits.heap());
    try (var apart = ApartFromClasses.of(module)) {
      var used = config.without(ConfigFile.IGNORED);
      var side = new ClassSide<>(protocol, translation, properties, required, left, progress);
      var first = run(tlc, apart.module(), used, side, left.get().time());
      var violation = violation(first.verdict());
      var verdict = first.verdict();
      if (violation != null) {
        // TLC stops at a violation, so compare the graphs in a run that checks nothing.
        var unchecked = used.without(ConfigFile.CHECKS).without(Set.of("CHECK_DEADLOCK"));
        side = new ClassSide<>(protocol, translation, properties, required, left, progress);
        verdict = run(tlc, apart.module(), unchecked, side, left.get().time()).verdict();
      }
      var graphs = side.outcome(verdict);
      side.rejectUnsupported(config);
      var scope =
          new ScopeFinder(module, config, side.outline())
              .scope(properties, graphs instanceof Outcome.Equal, tlc, first);
      return new ComparisonResult(
          graphs instanceof Outcome.Equal(var it) ? new Outcome.Equal(it.with(scope)) : graphs,
          side.start(),
          violation,
          scope);
    } catch (TlcException e) {
      throw Unsupported.explained(e);
    }
  }

  private static TlcResult run(
      TlcJar tlc, Path module, ConfigFile config, ClassSide<?, ?> side, Duration time) {
    var timer = new CompletableFuture<Boolean>();
    var spec = new TlcSpec(module, config.text());
    try (var run = TlcRun.start(tlc, spec, side, config.checksDeadlock())) {
      var unused =
          timer
              .completeOnTimeout(true, time.toMillis(), TimeUnit.MILLISECONDS)
              .thenRun(run::cancel);
      return run.await();
    } catch (CompletionException e) {
      switch (e.getCause()) {
        case RuntimeException cause -> throw cause;
        case Error cause -> throw cause;
        case null, default -> throw e;
      }
    } finally {
      timer.complete(false);
    }
  }

  private static Mismatch.@Nullable Violation violation(Verdict verdict) {
    return switch (verdict) {
      case Verdict.InvariantViolated(var name, var behaviour) ->
          new Mismatch.Violation(List.of(name), behaviour);
      case Verdict.StepPropertyViolated(var name, var behaviour) ->
          new Mismatch.Violation(List.of(name), behaviour);
      case Verdict.TemporalViolated(var names, var behaviour) ->
          new Mismatch.Violation(names, behaviour);
      case Verdict.Deadlock(var behaviour) -> new Mismatch.Violation(List.of(), behaviour);
      case Verdict.Holds unused -> null;
      case Verdict.Failed unused -> null;
      case Verdict.Cancelled unused -> null;
    };
  }
}
