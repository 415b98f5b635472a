package tern.checker.conform;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tern.checker.engine.ExploreProgress;
import tern.checker.engine.Explorer;
import tern.checker.engine.Limits;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Question;
import tern.checker.engine.StateGraph;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TlcJar;
import tern.checker.tlc.TlcRun;
import tern.checker.tlc.TlcSpec;
import tern.harness.Property;

/// Checks that a protocol written in Java and its TLA+ spec have the same state graph for the given
/// constants: every reachable state has the same steps on both sides, and each property has the
/// same value.
///
/// ```java
/// SameGraph.require(new Commit(3), Path.of("Commit.tla"), CONSISTENT);
/// ```
public final class SameGraph {
  private SameGraph() {}

  /// Explores the protocol and its spec, and asserts that their state graphs are equal. States and
  /// events are translated with [ByName].
  ///
  /// @param module the spec's root module. If no `.cfg` file is beside it, each constant takes its
  ///   value from the protocol's record component of the same name.
  /// @param properties state predicates that the spec defines under the same names
  /// @throws AssertionError if the graphs differ; the message shows the first difference and the
  ///   steps that lead to it
  @SafeVarargs
  @SuppressWarnings("varargs") // the array is only read
  public static <S, N, M, E> Certificate require(
      NodeSystem<S, N, M, E> protocol, Path module, Property<S>... properties) {
    return switch (of(protocol, module, new ByName<>(), List.of(properties))) {
      case Outcome.Equal(var certificate) -> certificate;
      case Outcome.Different(var mismatch, int states) ->
          throw new AssertionError(
              "%s and %s differ, after %,d equal states:%n%s"
                  .formatted(
                      protocol.getClass().getSimpleName(),
                      module.getFileName(),
                      states,
                      String.join(
                          "\n", MismatchStory.tell(mismatch, "class", ActionCall::toString))));
      case Outcome.Alone _, Outcome.Unfinished _ ->
          throw new IllegalStateException("the comparison did not finish");
    };
  }

  /// Explores the protocol and its spec, and returns the result of comparing their state graphs.
  ///
  /// @param translation converts the protocol's states and events to those of the spec
  public static <S, N, M, E> Outcome of(
      NodeSystem<S, N, M, E> protocol,
      Path module,
      Translation<S, E> translation,
      List<Property<S>> properties) {
    var config = Constants.config(module, protocol);
    var conformance = new Conformance<>(graph(protocol, properties), translation, (_, _) -> true);
    try (var apart = ApartFromClasses.of(module);
        var run =
            TlcRun.start(TlcJar.bundled(), new TlcSpec(apart.module(), config), conformance)) {
      return conformance.outcome(run.await().verdict());
    }
  }

  private static <S, N, M, E> StateGraph<S, E> graph(
      NodeSystem<S, N, M, E> protocol, List<Property<S>> properties) {
    var questions = new ArrayList<Question<S, N>>();
    for (var property : properties) {
      questions.add(Question.ofState(property.name(), Question.Kind.INVARIANT, property.test()));
    }
    int threads = Runtime.getRuntime().availableProcessors();
    return new Explorer(threads).explore(protocol, questions, Limits.NONE, ExploreProgress.NONE);
  }
}
