package tern.checker.engine;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import tern.checker.engine.Question.Kind;
import tern.checker.engine.reflect.MutationFingerprint;
import tern.checker.engine.store.IntArray;
import tern.checker.engine.store.Interner;
import tern.checker.engine.store.ObjectSizes;
import tern.checker.engine.store.PagedArray;

/// Evaluates properties ([Question]s) on states and steps. Each method adds the indices of the
/// questions that are false to a bit set, `falses`. Results are cached for each node value, and for
/// each combination of views (projections of node values). Thread-safe.
final class PropertyEvaluator<S, N> {
  private final List<Question<S, N>> questions;
  private final TransitionCache<S, N, ?, ?> cache;
  private final int nodes;
  private final List<PagedArray<NodeFacts>> facts = new ArrayList<>();
  private final List<ProjectionCache<N>> viewed = new ArrayList<>();

  /// A cache that shows quickly whether a step is invisible to all properties of kind `STEP`. For
  /// each node, it maps the id of a local state to a number, or to 0 if none is computed yet. Two
  /// local states get the same number if none of those properties can tell them apart.
  private final List<IntArray> stepViews = new ArrayList<>();

  private final Interner<List<Integer>> distinctStepViews = new Interner<>();
  private final Interner<BitSet> answers = new Interner<>();
  private final IntArray answersOfNodes = new IntArray();

  // The questions, grouped by their Question.Scope. Scopes that read projections of node values
  // (views) have a list; each other scope has a bit set.
  private final List<Asked> ofNodes = new ArrayList<>();
  private final List<Asked> whenQuiet = new ArrayList<>();
  private final List<Asked> ofSteps = new ArrayList<>();
  private final List<StatePairTest<S>> ofStatePairs = new ArrayList<>();
  private final BitSet ofSome = new BitSet();
  private final BitSet atRest = new BitSet();
  private final BitSet ofEachAtRest = new BitSet();
  private final BitSet ofState = new BitSet();
  private final BitSet atEnd = new BitSet();

  /// For each question, its test on the global state, if it has one.
  private final List<Predicate<S>> tests;

  private final List<CachedPredicate<S>> whole;

  /// Whether any question reads the values of nodes, rather than the global state.
  private final boolean readsNodes;

  /// Whether any [NodeFacts] hold an exception.
  private volatile boolean someThrew;

  /// A reference to a [Question] that reads only a projection of each node's value.
  ///
  /// @param question the question's index
  /// @param views the index in `viewed` of the question's cached results
  private record Asked(int question, int views) {}

  PropertyEvaluator(List<Question<S, N>> questions, TransitionCache<S, N, ?, ?> cache) {
    PropertyGuard.requireDistinct(questions.stream().map(Question::name).toList());
    this.questions = List.copyOf(questions);
    this.cache = cache;
    this.nodes = cache.nodeCount();
    this.tests = questions.stream().map(Question::ofWholeState).toList();
    this.whole =
        questions.stream()
            .map(it -> CachedPredicate.of(cache, it.name(), it.ofWholeState()))
            .toList();
    for (int node = 0; node < nodes; node++) {
      facts.add(new PagedArray<>());
      stepViews.add(new IntArray());
    }
    for (int place = 0; place < questions.size(); place++) {
      sort(questions.get(place), place);
    }
    this.readsNodes =
        ofState.cardinality() + atEnd.cardinality() + ofStatePairs.size() < questions.size();
  }

  private void sort(Question<S, N> question, int place) {
    switch (question.scope()) {
      case Question.OfNode<S, N> unused -> ofSome.set(place, question.kind() == Kind.REACH);
      case Question.OfNodes<S, N>(var view) ->
          ofNodes.add(asked(place, new ProjectionCache<>(view, null, cache.runsUserCode)));
      case Question.WhenQuiet<S, N>(var view) ->
          whenQuiet.add(asked(place, new ProjectionCache<>(view, null, cache.runsUserCode)));
      case Question.OfSteps<S, N>(var start, var allows) ->
          ofSteps.add(asked(place, new ProjectionCache<>(start, allows, cache.runsUserCode)));
      case Question.AtRest<S, N> unused -> atRest.set(place);
      case Question.OfNodeAtRest<S, N> unused -> ofEachAtRest.set(place);
      case Question.OfState<S, N> unused -> ofState.set(place);
      case Question.OfStatePair<S, N>(var test) ->
          ofStatePairs.add(new StatePairTest<>(place, question.name(), test, cache));
      case Question.AtEnd<S, N> unused -> atEnd.set(place);
    }
  }

  private Asked asked(int place, ProjectionCache<N> views) {
    viewed.add(views);
    return new Asked(place, viewed.size() - 1);
  }

  /// Returns the number of questions.
  int size() {
    return questions.size();
  }

  /// Whether [#checkStep] reads more of the state after a step than the values of its nodes.
  boolean readsWholeSteps() {
    return !ofStatePairs.isEmpty();
  }

  /// Checks one step against the [Question]s of kind `STEP`.
  ///
  /// @param cells the state vector before the step
  /// @param next the state vector after the step
  /// @param at the state that records the exceptions of the tests
  void checkStep(int[] cells, int[] next, StateView<S> at, BitSet falses) {
    for (int i = 0; i < ofStatePairs.size(); i++) {
      ofStatePairs.get(i).check(cells, next, at, falses);
    }
    if (ofSteps.isEmpty() || hasSameStepViews(cells, next)) {
      return;
    }
    for (var asked : ofSteps) {
      if (!viewed.get(asked.views).allows(views(asked, cells), views(asked, next))) {
        falses.set(asked.question);
      }
    }
  }

  private boolean hasSameStepViews(int[] cells, int[] next) {
    for (int node = 0; node < nodes; node++) {
      if (cells[node] != next[node] && stepView(node, cells[node]) != stepView(node, next[node])) {
        return false;
      }
    }
    return true;
  }

  private int stepView(int node, int number) {
    int known = stepViews.get(node).get(number);
    return known != 0 ? known : firstStepView(node, number);
  }

  private int firstStepView(int node, int number) {
    var views = facts(node, number).views();
    var seen = ofSteps.stream().map(asked -> views[asked.views]).toList();
    int stepView = 1 + distinctStepViews.number(seen);
    stepViews.get(node).set(number, stepView);
    return stepView;
  }

  /// Checks an initial state against the [Question]s of kind `STEP`, each of which also has a
  /// condition on initial states.
  void checkStart(int[] cells, BitSet falses) {
    check(ofSteps, cells, falses);
  }

  /// Evaluates the [Question]s about a state. Questions of kind `STEP` are not evaluated.
  ///
  /// @param at the state
  /// @param owed whether a weakly fair move is enabled in the state
  void checkState(StateView<S> at, boolean owed, BitSet falses) {
    try {
      if (at.machineFacts() == null) { // a state machine has no questions about its node
        checkNodes(at, owed, falses);
      }
    } catch (Throwable e) {
      if (!at.recover("", e)) {
        throw e;
      }
      falses.andNot(ofEachAtRest);
    }
    if (!ofState.isEmpty()) {
      checkWhole(ofState, at, falses);
    }
    if (!atEnd.isEmpty() && at.isDeadEnd()) {
      checkWhole(atEnd, at, falses);
    }
  }

  private void checkNodes(StateView<S> at, boolean owed, BitSet falses) {
    if (readsNodes) {
      falses.or(ofNodes(at.cells(), at.together()));
    }
    for (int node = 0; someThrew && node < nodes; node++) {
      facts(node, at.cells()[node])
          .thrown()
          .forEach(it -> at.recover(it.property(), it.exception()));
    }
    boolean stops = !owed && at.failure() == null && !(atRest.isEmpty() && ofEachAtRest.isEmpty());
    boolean quiet = (stops || !whenQuiet.isEmpty()) && isQuiet(at);
    if (quiet) {
      check(whenQuiet, at.cells(), falses);
    }
    if (stops && !quiet && !isSettled(at)) {
      falses.or(atRest);
    }
    if (!stops || !quiet) {
      falses.andNot(ofEachAtRest);
    }
  }

  /// Whether the state is quiescent: no node has work in progress and no message is in flight.
  boolean isQuiet(StateView<S> at) {
    if (!at.linksAreEmpty()) {
      return false;
    }
    for (int node = 0; node < nodes; node++) {
      if (!facts(at, node).quiet()) {
        return false;
      }
    }
    return true;
  }

  /// Whether the unfinished work in a state may wait forever without the system counting as stuck.
  /// There are two such cases. Either a node is permanently down and all work waits for that node,
  /// or [NodeSystem#isHeldUp] is true of some node.
  boolean isSettled(StateView<S> at) {
    boolean down = false;
    boolean settled = true;
    for (int node = 0; node < nodes; node++) {
      var known = facts(at, node);
      if (known.heldUp()) {
        return true;
      }
      settled &= known.settled();
      down |= known.down();
    }
    return settled && down;
  }

  private void checkWhole(BitSet asked, StateView<S> at, BitSet falses) {
    var state = cache.lazy ? null : at.state();
    long fingerprint =
        cache.runsUserCode ? MutationFingerprint.of(state) : MutationFingerprint.CONSTANT;
    for (int place = asked.nextSetBit(0); place >= 0; place = asked.nextSetBit(place + 1)) {
      var question = questions.get(place);
      try {
        falses.set(
            place,
            state == null
                ? !whole.get(place).test(at.cells())
                : !PropertyGuard.test(question.name(), tests.get(place), state, fingerprint));
      } catch (Throwable e) {
        if (!at.recover(question.name(), e)) {
          throw e;
        }
        falses.set(place, question.kind() == Kind.REACH); // the state is no witness
      }
    }
  }

  /// Evaluates the questions that read only node values, and returns those that are false.
  ///
  /// @param together the cache key: an id for the combination of all node values in `cells`
  private BitSet ofNodes(int[] cells, int together) {
    if (together == StateView.NO_ID) {
      return firstOfNodes(cells);
    }
    int known = answersOfNodes.get(together);
    if (known == 0) {
      known = 1 + answers.number(firstOfNodes(cells));
      answersOfNodes.set(together, known);
    }
    return answers.value(known - 1);
  }

  private BitSet firstOfNodes(int[] cells) {
    var falses = new BitSet();
    var ofNone = new BitSet();
    ofNone.or(ofSome);
    for (int node = 0; node < nodes; node++) {
      var own = facts(node, cells[node]).falses();
      falses.or(own);
      ofNone.and(own);
    }
    falses.andNot(ofSome);
    falses.or(ofNone);
    check(ofNodes, cells, falses);
    return falses;
  }

  private void check(List<Asked> list, int[] cells, BitSet falses) {
    for (var asked : list) {
      if (!viewed.get(asked.views).answer(views(asked, cells))) {
        falses.set(asked.question);
      }
    }
  }

  private int[] views(Asked asked, int[] cells) {
    var views = new int[nodes];
    for (int node = 0; node < nodes; node++) {
      views[node] = facts(node, cells[node]).views()[asked.views];
    }
    return views;
  }

  private NodeFacts facts(StateView<S> at, int node) {
    var computed = at.machineFacts();
    return computed != null ? computed : facts(node, at.cells()[node]);
  }

  private NodeFacts facts(int node, int number) {
    var known = facts.get(node).get(number);
    return known != null ? known : facts.get(node).get(number, () -> firstFacts(node, number));
  }

  private NodeFacts firstFacts(int node, int number) {
    var value = cache.value(node, number);
    var falses = new BitSet();
    var thrown = new ArrayList<Thrown>();
    for (int place = 0; place < questions.size(); place++) {
      var question = questions.get(place);
      try {
        falses.set(place, !isTrue(question, value));
      } catch (Throwable e) {
        if (!cache.catches(e)) {
          throw e;
        }
        someThrew = true;
        thrown.add(Thrown.of(question.name(), e));
        falses.set(place, question.kind() == Kind.REACH); // the value is no witness
      }
    }
    int[] views = viewed.stream().mapToInt(each -> each.number(value)).toArray();
    return new NodeFacts(
        answers.value(answers.number(falses)),
        cache.system.isQuiet(value),
        cache.system.isDown(value),
        cache.system.isSettled(value),
        cache.system.isHeldUp(value),
        views,
        List.copyOf(thrown));
  }

  private boolean isTrue(Question<S, N> question, N value) {
    return switch (question.scope()) {
      case Question.OfNode<S, N>(var test) -> test.test(value);
      case Question.OfNodeAtRest<S, N>(var test) -> test.test(value);
      default -> true;
    };
  }

  /// Returns the heap usage of the cached results.
  Footprint footprint() {
    var bytes = new LongAdder();
    for (var column : facts) {
      bytes.add(column.bytes());
      column.forEach(each ->
          bytes.add(
              ObjectSizes.object(Integer.BYTES + 3 * ObjectSizes.REFERENCE)
                  + ObjectSizes.array(each.views().length, Integer.BYTES)));
    }
    whole.forEach(each -> bytes.add(each.bytes()));
    ofStatePairs.forEach(each -> bytes.add(each.bytes()));
    stepViews.forEach(each -> bytes.add(each.bytes()));
    viewed.forEach(each -> bytes.add(each.bytes()));
    bytes.add(answers.bytes() + answersOfNodes.bytes());
    long combinations = viewed.stream().mapToLong(ProjectionCache::size).sum();
    return new Footprint("judged combinations", combinations, bytes.sum());
  }
}
