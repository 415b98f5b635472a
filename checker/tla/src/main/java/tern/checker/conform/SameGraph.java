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

/// Proves that a protocol in Java and its TLA+ spec have the same state graph: in every reachable
/// state the same steps, and the same truth of each property.
///
/// ```java
/// SameGraph.require(new Commit(3), Path.of("Commit.tla"), CONSISTENT);
/// ```
public final class SameGraph {
  private SameGraph() {}

  /// Explores both; an [AssertionError] tells the first difference and the steps that lead to it.
  ///
  /// @param module the spec; its constants are the protocol's record components of the same names,
  ///   unless there is a `.cfg` beside it
  /// @param properties that are in the spec, too, by the same names
  @SafeVarargs
  @SuppressWarnings("varargs") // they are only read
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

  /// Explores both and compares them.
  ///
  /// @param translation how the spec writes states and events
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
