package tern.engine.liveness;

import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import tern.engine.explore.Cursor;
import tern.engine.explore.StateGraph;

/// A single pass over a state graph that performs the liveness check. It follows the steps of each
/// state once, or twice if the state's strongly connected component contains other states.
final class LivenessPass<S, E>
    implements StronglyConnectedComponents.Graph, StronglyConnectedComponents.Listener {
  private static final int ASK_EVERY = 1 << 12;

  private final StateGraph<S, E> graph;
  private final Cursor<S, E> cursor;
  private final IntPredicate goOn;
  private final FairnessConditions<E> fairness;
  final Reachability reachability = new Reachability();
  final LassoFinder<S, E> lassos;
  private int visited;

  /// The exception that ends the traversal when the caller cancels the liveness check.
  private static final class Stopped extends RuntimeException {
    private static final long serialVersionUID = 1;

    Stopped() {
      super(null, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    }
  }

  LivenessPass(StateGraph<S, E> graph, LivenessProblem<S, E> problem, IntPredicate goOn) {
    this.graph = graph;
    this.cursor = graph.cursor();
    this.goOn = goOn;
    this.fairness = new FairnessConditions<>(cursor, problem.fairness());
    this.lassos = new LassoFinder<>(graph, cursor, fairness, problem);
  }

  /// Visits all states. Returns false if the caller cancelled the liveness check.
  boolean run() {
    try {
      StronglyConnectedComponents.find(graph.size(), this, this);
      return true;
    } catch (Stopped ignored) {
      return false;
    }
  }

  @Override
  public void forEachSuccessor(int state, IntConsumer visitor) {
    if (visited++ % ASK_EVERY == 0 && !goOn.test(visited)) {
      throw new Stopped();
    }
    cursor.go(state);
    var successors = new SuccessorVisitor(state, visitor);
    cursor.forEachStep(successors);
    boolean failed = cursor.failure() != null;
    boolean quiet = cursor.isQuiet();
    boolean waiting = !successors.hasFairStep && cursor.isSettled();
    if (failed) {
      reachability.addFailed(state);
    } else if (quiet) {
      reachability.addQuiescent(state);
    } else if (waiting) {
      reachability.addWaiting(state);
    }
    if (!successors.enablesCondition) {
      lassos.addStop(state, failed);
    }
  }

  /// A visitor that follows the steps to other states. It ignores self-loops, which change nothing
  /// and do not count towards fairness.
  private final class SuccessorVisitor implements Cursor.StepVisitor {
    private final int state;
    private final IntConsumer visitor;

    /// Whether a step to another state enables a fairness condition.
    private boolean enablesCondition;

    /// Whether the system itself marks any step as weakly fair.
    private boolean hasFairStep;

    SuccessorVisitor(int state, IntConsumer visitor) {
      this.state = state;
      this.visitor = visitor;
    }

    @Override
    public void step(int event, boolean fair, int successor) {
      hasFairStep |= fair;
      if (successor != state) {
        enablesCondition |= fairness.label(event, fair).enables().length > 0;
        visitor.accept(successor);
      }
    }
  }

  @Override
  public void edgeToFinished(int from, int to) {
    reachability.edgeToFinished(from, to);
  }

  @Override
  public void component(int[] members) {
    if (members.length > 1) {
      reachability.component(members);
      lassos.searchComponent(members);
    }
  }
}
