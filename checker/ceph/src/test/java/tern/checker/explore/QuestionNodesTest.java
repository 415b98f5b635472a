package tern.checker.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tern.checker.engine.ExploreProgress;
import tern.checker.engine.Explorer;
import tern.checker.engine.Limits;
import tern.checker.engine.Question;
import tern.checker.engine.Question.Kind;
import tern.checker.scenario.Scenario;
import tern.harness.Fault;
import tern.harness.Unreliable;
import tern.harness.Unreliable.Host;
import tern.kernel.Input;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;

/// Tests that a user's question receives only the stable cases of [Member].
final class QuestionNodesTest {
  private static final Limits FEW_STATES = new Limits(/* states= */ 50, Limits.NONE.time());
  private static final Set<Class<?>> STABLE =
      Set.of(Member.AtRank.class, Member.AtMonitor.class, Member.AtClient.class);

  /// The classes of the nodes that each question has received, by its name.
  private final Map<String, Set<Class<?>>> received = new ConcurrentHashMap<>();

  private static ClusterSystem allowing(Budget.Kind feature) {
    return new ClusterSystem(Scenario.given("clientThird").allowing(feature, 1).model());
  }

  private boolean note(String question, Member node) {
    received.computeIfAbsent(question, _ -> ConcurrentHashMap.newKeySet()).add(node.getClass());
    return true;
  }

  private Question.View<Member, Boolean> view(String question) {
    return new Question.View<>(it -> note(question, it), _ -> true);
  }

  /// Returns a question for each scope that reads nodes.
  private List<Question<Cluster, Member>> questions() {
    return List.of(
        new Question<>("Node", Kind.INVARIANT, new Question.OfNode<>(it -> note("Node", it))),
        new Question<>("Rest", Kind.INVARIANT, new Question.OfNodeAtRest<>(it -> note("Rest", it))),
        new Question<>("Nodes", Kind.INVARIANT, new Question.OfNodes<>(view("Nodes"))),
        new Question<>("Quiet", Kind.INVARIANT, new Question.WhenQuiet<>(view("Quiet"))),
        new Question<>("Steps", Kind.STEP, new Question.OfSteps<>(view("Steps"), (_, _) -> true)));
  }

  @ParameterizedTest
  @EnumSource(Budget.Kind.class)
  void aSearchPassesOnlyStableCases(Budget.Kind feature) {
    var _ =
        new Explorer(1).explore(allowing(feature), questions(), FEW_STATES, ExploreProgress.NONE);
    questions().forEach(it -> assertEquals(STABLE, received.get(it.name()), it.name()));
  }

  @Test
  void aFaultyNetworkPassesOnlyStableCasesInsideItsHosts() {
    var system = Unreliable.of(allowing(Budget.Kind.STOPS), 1, Fault.REORDER);
    var onHosts =
        new Question<Cluster, Host<Member, Input>>(
            "Host", Kind.INVARIANT, new Question.OfNode<>(it -> note("Host", it.node())));
    var _ = new Explorer(1).explore(system, List.of(onHosts), FEW_STATES, ExploreProgress.NONE);
    assertEquals(STABLE, received.get("Host"));
  }

  @Test
  void aQuestionOnAUsersOwnWrapperReceivesOnlyStableCases() {
    var wrapped = questions().getFirst().<Optional<Member>>through(Optional::orElseThrow);
    var scope = (Question.OfNode<Cluster, Optional<Member>>) wrapped.scope();
    assertTrue(
        allowing(Budget.Kind.STOPS).nodes().stream().map(Optional::of).allMatch(scope.test()));
    assertEquals(STABLE, received.get("Node"));
  }
}
