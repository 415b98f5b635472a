package tern.checker.conform;

import java.nio.file.Path;
import java.util.List;
import tern.checker.engine.Limits;
import tern.checker.engine.NodeSystem;
import tern.checker.tlc.TlcJar;
import tern.harness.Property;

/// Checks that a protocol written in Java and its TLA+ spec have the same state graph for the given
/// constants: every reachable state has the same steps on both sides, and each property that both
/// sides define has the same value.
///
/// ```java
/// SameGraph.require(new Commit(3), Path.of("Commit.tla"));
/// ```
///
/// If the spec uses a construct that the chosen TLC is known to evaluate wrongly, each method
/// prints a warning on standard error.
public final class SameGraph {
  private SameGraph() {}

  /// Explores the protocol and its spec with the bundled TLC, and asserts that their state graphs
  /// are equal. States and events are translated with [ByName]. The protocol's own properties are
  /// compared if the spec has state predicates of the same names.
  ///
  /// @param module the spec's root module. If no `.cfg` file is beside it, each constant takes its
  ///   value from the protocol's record component of the same name.
  /// @param properties further state predicates, which the spec must define under the same names
  /// @throws AssertionError if the graphs differ, or the spec violates a property that its `.cfg`
  ///   file names; the message shows the steps that lead there
  @SafeVarargs
  @SuppressWarnings("varargs") // the array is only read
  public static <S, N, M, E> Certificate require(
      NodeSystem<S, N, M, E> protocol, Path module, Property<S>... properties) {
    return require(protocol, module, TlcJar.bundled(), properties);
  }

  /// Asserts that the state graphs are equal, as [#require(NodeSystem, Path, Property...)] does,
  /// but with the TLC in `tlc`.
  @SafeVarargs
  @SuppressWarnings("varargs") // the array is only read
  public static <S, N, M, E> Certificate require(
      NodeSystem<S, N, M, E> protocol, Path module, TlcJar tlc, Property<S>... properties) {
    var result = compare(protocol, module, tlc, new ByName<>(), List.of(properties));
    var sides = protocol.getClass().getSimpleName() + " and " + module.getFileName();
    return switch (result.outcome()) {
      case Outcome.Equal(var certificate) -> certificate;
      case Outcome.Different unused -> throw new AssertionError(result.text(sides));
      default ->
          throw new IllegalStateException(
              "%s fill the heap after %,d equal states: bound every counter and list on both sides"
                  .formatted(sides, result.states()));
    };
  }

  /// Explores the protocol and its spec with the bundled TLC, and returns the result of comparing
  /// their state graphs. The result is [Outcome.Unfinished] if the states fill the heap.
  ///
  /// @param translation converts the protocol's states and events to those of the spec
  /// @param properties state predicates to compare besides the protocol's own
  public static <S, N, M, E> Outcome of(
      NodeSystem<S, N, M, E> protocol,
      Path module,
      Translation<S, E> translation,
      List<Property<S>> properties) {
    return of(protocol, module, TlcJar.bundled(), translation, properties);
  }

  /// Compares the state graphs, as [#of(NodeSystem, Path, Translation, List)] does, but with the
  /// TLC in `tlc`.
  public static <S, N, M, E> Outcome of(
      NodeSystem<S, N, M, E> protocol,
      Path module,
      TlcJar tlc,
      Translation<S, E> translation,
      List<Property<S>> properties) {
    return compare(protocol, module, tlc, translation, properties).outcome();
  }

  private static <S, N, M, E> ComparisonResult compare(
      NodeSystem<S, N, M, E> protocol,
      Path module,
      TlcJar tlc,
      Translation<S, E> translation,
      List<Property<S>> properties) {
    var limits =
        new Limits(Limits.NONE.states(), Limits.NONE.time(), Runtime.getRuntime().maxMemory());
    var result =
        new SpecComparison<>(protocol, module, translation, properties)
            .run(tlc, limits, ConformProgress.NONE);
    // A test that passes shows nothing of its certificate.
    result.scope().warnings().forEach(warning -> System.err.println("tern: warning: " + warning));
    return result;
  }
}
