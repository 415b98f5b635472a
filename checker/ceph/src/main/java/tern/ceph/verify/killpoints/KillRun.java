package tern.ceph.verify.killpoints;

import java.util.EnumMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import tern.checker.explore.ClusterQuestions;
import tern.checker.explore.ClusterSystem;
import tern.engine.explore.Cursor;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.engine.system.Question.Kind;
import tern.kernel.Event;
import tern.kernel.Rules.Wish;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Explores every behaviour in which ranks crash at one pair of kill points, and checks the final
/// owner of the subtree.
final class KillRun {
  /// The problem reported if the wrong rank owns the subtree in a final state. The owner must be
  /// the importer if the exporter's journal entry EExport is durable, and the exporter otherwise.
  static final String AGAINST_JOURNAL = "owner against EExport";

  /// The problem reported for a final state in which a rank has not recovered.
  static final String NOT_BACK = "a rank is not back";

  private final Model model;
  private final KillPointPair pair;
  private final Wish wish;
  private final StateGraph<Cluster, Event> graph;
  private final Cursor<Cluster, Event> cursor;

  /// The indices of the graph's questions that some state violates.
  private final int[] violated;

  private final EnumMap<Owner, Integer> ends = new EnumMap<>(Owner.class);
  private final TreeSet<String> problems = new TreeSet<>();
  private int crashedStates;

  private KillRun(Model model, KillPointPair pair, int threads, ExploreProgress progress) {
    this.model = model;
    this.pair = pair;
    this.wish = model.rules().exports().head();
    this.graph =
        new Explorer(threads)
            .explore(new ClusterSystem(model), ClusterQuestions.all(model), Limits.NONE, progress);
    this.cursor = graph.cursor();
    this.violated = violatedQuestions(graph);
  }

  /// Explores `model` with a pair of kill points. The model must request exactly one export, and
  /// allow no other crashes.
  static KillResult cell(Model model, KillPointPair pair, int threads, ExploreProgress progress) {
    return new KillRun(model.killingAt(pair.points()), pair, threads, progress).summarise();
  }

  private static int[] violatedQuestions(StateGraph<Cluster, Event> graph) {
    var verdicts = graph.verdicts();
    return IntStream.range(0, verdicts.size())
        .filter(i -> verdicts.get(i).kind() != Kind.REACH && !verdicts.get(i).holds())
        .toArray();
  }

  private KillResult summarise() {
    for (int state = 0; state < graph.size(); state++) {
      cursor.go(state);
      var end = new FinalState(model, wish, cursor.state());
      if (haveCrashed(end)) {
        crashedStates++;
        boolean isFinal = !hasFairStep(); // also finds the failure that the next line reads
        recordViolations(state);
        if (isFinal) {
          recordOwner(end);
        }
      }
    }
    return new KillResult(
        pair, graph.size(), crashedStates, ends, problems, !graph.failures().isEmpty());
  }

  private boolean haveCrashed(FinalState end) {
    return (pair.exporter() == 0 || end.isDead(wish.from()))
        && (pair.importer() == 0 || end.isDead(wish.to()));
  }

  private void recordViolations(int state) {
    for (int question : violated) {
      if (!graph.isTrue(question, state)) {
        problems.add(graph.questions().get(question).name());
      }
    }
    var failure = cursor.failure();
    if (failure != null) {
      problems.add(failure);
    }
  }

  private boolean hasFairStep() {
    var found = new boolean[1];
    cursor.forEachStep((_, fair, _) -> found[0] |= fair);
    return found[0];
  }

  /// Records which rank owns the subtree in a final state. Also records a problem if that owner
  /// contradicts the exporter's journal, or if a rank has not recovered. Skips a state in which an
  /// assertion has failed.
  private void recordOwner(FinalState end) {
    if (!end.cluster().isAlive()) {
      return;
    }
    var owner = end.owner();
    ends.merge(owner, 1, Integer::sum);
    if (owner != (end.exportIsDurable() ? Owner.IMPORTER : Owner.EXPORTER)) {
      problems.add(AGAINST_JOURNAL);
    }
    if (!end.allRanksActive()) {
      problems.add(NOT_BACK);
    }
  }
}
