package tern.tla.child.patch;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.ZERO;

import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.tla.child.actions.LoadedSpec;
import tern.tla.child.actions.TemporalProperties;
import tern.tla.wire.PremiseProbe;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.tool.liveness.AbstractDiskGraph;
import tlc2.tool.liveness.LiveWorker;
import tlc2.tool.liveness.OrderOfSolution;
import util.UniqueString;

/// Gives a [PremiseProbe] its meaning, through four [patches][TlcPatches]. TLC would report the
/// first fair loop that it finds. It now goes on until each premise leads to one of those loops.
///
/// A set of premises is a number with one bit for each. A probe has a JVM of its own, and one
/// worker. In any other run there are no premises, so the patches change nothing.
public final class PremiseSearch {
  /// Null until TLC expands its first state.
  private static volatile @Nullable List<Predicate<TLCState>> premises;

  /// The premises that are true in a state, by its fingerprint.
  private static final Map<Long, BigInteger> trueIn = new HashMap<>();

  /// The premises that are true in a node of the current graph, or on a way to it.
  private static final Map<Node, BigInteger> before = new HashMap<>();

  /// The premises that lead to a fair loop.
  private static BigInteger shown = ZERO;

  /// The premises that must do so before TLC reports a loop.
  private static BigInteger wanted = ZERO;

  /// A node of TLC's graph of behaviours: a state's fingerprint, and a node of the tableau.
  private record Node(long state, int index) {}

  private PremiseSearch() {}

  /// Evaluates the premises in a state, besides TLC's own predicates.
  public static boolean[] evaluate(OrderOfSolution solution, ITool tool, TLCState state) {
    var tests = premises(tool);
    for (int i = 0; i < tests.size(); i++) {
      if (tests.get(i).test(state)) {
        trueIn.merge(state.fingerPrint(), ZERO.setBit(i), BigInteger::or);
      }
    }
    return solution.checkState(tool, state);
  }

  private static List<Predicate<TLCState>> premises(ITool tool) {
    var known = premises;
    if (known == null) {
      var root = LoadedSpec.processor(tool).getRootModule();
      known =
          Stream.of(root.getOpDefs())
              .flatMap(it -> PremiseProbe.named(it.getName().toString()).stream())
              .flatMap(it -> it.properties().stream())
              .map(it -> root.getOpDef(UniqueString.uniqueStringOf(it)))
              .flatMap(it -> TemporalProperties.premiseTests(tool, it).stream())
              .toList();
      premises = known;
    }
    return known;
  }

  /// Prepares a graph for TLC's search for loops. A premise that is true nowhere needs no loop, but
  /// only a complete graph shows that.
  public static void prepare(AbstractDiskGraph graph, LiveWorker worker)
      throws IOException, ReflectiveOperationException {
    graph.makeNodePtrTbl();
    var tests = premises;
    if (tests != null && !tests.isEmpty()) {
      var isComplete = LiveWorker.class.getDeclaredField("isFinalCheck");
      isComplete.setAccessible(true);
      wanted =
          isComplete.getBoolean(worker)
              ? trueIn.values().stream().reduce(ZERO, BigInteger::or)
              : ONE.shiftLeft(tests.size()).subtract(ONE);
      spreadPremises(graph);
    }
  }

  private static void spreadPremises(AbstractDiskGraph graph) throws IOException {
    before.clear();
    var changed = new ArrayDeque<Node>();
    var starts = graph.getInitNodes();
    for (int i = 0; i < starts.size(); i += 2) {
      reach(new Node(starts.elementAt(i), (int) starts.elementAt(i + 1)), ZERO, changed);
    }
    while (!changed.isEmpty()) {
      var from = changed.remove();
      var steps = graph.getNode(from.state, from.index);
      for (int i = 0; i < steps.succSize(); i++) {
        var next = new Node(steps.getStateFP(i), steps.getTidx(i));
        reach(next, before.getOrDefault(from, ZERO), changed);
      }
    }
  }

  private static void reach(Node node, BigInteger earlier, ArrayDeque<Node> changed) {
    var known = before.get(node);
    var all = earlier.or(known != null ? known : trueIn.getOrDefault(node.state, ZERO));
    if (!all.equals(known)) {
      before.put(node, all);
      changed.add(node);
    }
  }

  /// Takes note of a fair loop through this node, and returns whether TLC should report it.
  public static boolean reports(LiveWorker worker, long state, int index)
      throws ReflectiveOperationException {
    shown = shown.or(before.getOrDefault(new Node(state, index), ZERO));
    if (isOpen()) {
      return false;
    }
    var claim = LiveWorker.class.getDeclaredMethod("setErrFound");
    claim.setAccessible(true);
    return (Boolean) claim.invoke(worker);
  }

  /// Whether TLC goes on to the next strongly connected component.
  public static boolean goesOn(boolean lacksFairLoop) {
    return lacksFairLoop || isOpen();
  }

  private static boolean isOpen() {
    return wanted.andNot(shown).signum() != 0;
  }
}
