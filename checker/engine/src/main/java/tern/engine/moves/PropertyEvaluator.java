package tern.engine.moves;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.engine.store.Footprint;
import tern.engine.store.IntArray;
import tern.engine.store.ObjectSizes;
import tern.engine.store.PagedArray;
import tern.engine.system.IdleSteps;
import tern.engine.system.MutationFingerprint;
import tern.engine.system.PropertyGuard;
import tern.engine.system.Question;
import tern.engine.system.Question.Kind;
import tern.engine.system.Thrown;

/// Evaluates properties ([Question]s) on states and steps. Each method adds the indices of the
/// questions that are false to a bit set, `falses`. Results are cached for each node value, and for
/// each combination of views (projections of node values). Thread-safe.
public final class PropertyEvaluator<S, N> {
  /// The element of [NodeFacts#views] for a deferred projection.
  private static final int NOT_COMPUTED = -1;

  private final List<Question<S, N>> questions;
  private final TransitionCache<S, N, ?, ?> cache;
  private final int nodeCount;

  /// For each node, the facts about each of its values.
  private final List<PagedArray<NodeFacts>> factsByNode = new ArrayList<>();

  /// The cached results of each question that reads views.
  private final List<ProjectionCache<N>> projections = new ArrayList<>();

  /// The indices of the projections that are computed only in a quiescent state. A user's are not
  /// among them, so that an exception shows at once.
  private final BitSet deferred = new BitSet();

  /// A cache that shows quickly whether a step is invisible to all properties of kind `STEP`. For
  /// each node, it maps the id of a local state to an id in `distinctStepViews`. Two local states
  /// get the same id if none of those properties can tell them apart.
  private final List<IntArray> stepViews = new ArrayList<>();

  private final Interner<List<Integer>> distinctStepViews = new Interner<>();

  /// Like `stepViews`, for the questions about nodes that apply in every state.
  private final List<IntArray> stateViews = new ArrayList<>();

  private final Interner<List<Object>> distinctStateViews = new Interner<>();

  /// The distinct sets of false questions, and the id of that set for each [StateView#nodesId].
  private final Interner<BitSet> falseSets = new Interner<>();

  private final IntArray falseSetOfNodes = new IntArray();

  // The questions, grouped by their Question.Scope. Scopes that read projections of node values
  // (views) have a list; each other scope has a bit set.
  private final List<ViewQuestion> ofNodes = new ArrayList<>();
  private final List<ViewQuestion> whenQuiet = new ArrayList<>();
  private final List<ViewQuestion> ofSteps = new ArrayList<>();
  private final List<StatePairTest<S>> ofStatePairs = new ArrayList<>();
  private final BitSet goalsOfNode = new BitSet(); // the reachability goals of the scope OfNode
  private final BitSet atRest = new BitSet();
  private final BitSet ofNodeAtRest = new BitSet();
  private final BitSet ofState = new BitSet();
  private final BitSet atEnd = new BitSet();
  private IdleSteps idleSteps = IdleSteps.NONE;

  /// For each question, its test on the global state, and the cached form of that test.
  private final List<Predicate<S>> tests;

  private final List<CachedPredicate<S>> cachedTests;

  /// Whether any question reads the values of nodes, rather than the global state.
  private final boolean readsNodes;

  /// Whether any [NodeFacts] hold an exception.
  private volatile boolean someThrew;

  /// A reference to a [Question] that reads only a projection of each node's value.
  ///
  /// @param question the question's index
  /// @param projection the index in [PropertyEvaluator#projections] of the question's cached
  ///   results
  private record ViewQuestion(int question, int projection) {}

  public PropertyEvaluator(List<Question<S, N>> questions, TransitionCache<S, N, ?, ?> cache) {
    PropertyGuard.requireDistinct(questions.stream().map(Question::name).toList());
    this.questions = List.copyOf(questions);
    this.cache = cache;
    this.nodeCount = cache.nodeCount();
    this.tests = questions.stream().map(Question::ofWholeState).toList();
    this.cachedTests =
        questions.stream()
            .map(it -> CachedPredicate.of(cache, it.name(), it.ofWholeState()))
            .toList();
    for (int node = 0; node < nodeCount; node++) {
      factsByNode.add(new PagedArray<>());
      stepViews.add(new IntArray());
      stateViews.add(new IntArray());
    }
    for (int index = 0; index < questions.size(); index++) {
      addToGroup(questions.get(index), index);
    }
    int globalQuestions = ofState.cardinality() + atEnd.cardinality() + ofStatePairs.size();
    this.readsNodes = globalQuestions < questions.size();
  }

  private void addToGroup(Question<S, N> question, int index) {
    switch (question.scope()) {
      case Question.OfNode<S, N> _ -> goalsOfNode.set(index, question.kind() == Kind.REACH);
      case Question.OfNodes<S, N>(var view) ->
          ofNodes.add(addViewQuestion(index, view, /* allows= */ null));
      case Question.WhenQuiet<S, N>(var view) -> {
        deferred.set(projections.size(), !cache.runsUserCode);
        whenQuiet.add(addViewQuestion(index, view, /* allows= */ null));
      }
      case Question.OfSteps<S, N>(var start, var allows) ->
          ofSteps.add(addViewQuestion(index, start, allows));
      case Question.AtRest<S, N> _ -> atRest.set(index);
      case Question.OfNodeAtRest<S, N> _ -> ofNodeAtRest.set(index);
      case Question.OfState<S, N> _ -> ofState.set(index);
      case Question.OfStatePair<S, N>(var test) ->
          ofStatePairs.add(new StatePairTest<>(index, question.name(), test, cache));
      case Question.AtEnd<S, N> it -> {
        atEnd.set(index);
        idleSteps = it.idle();
      }
    }
  }

  private ViewQuestion addViewQuestion(
      int index, Question.View<N, Boolean> view, Question.@Nullable Allows allows) {
    projections.add(new ProjectionCache<>(view, allows, cache.runsUserCode));
    return new ViewQuestion(index, projections.size() - 1);
  }

  /// Returns the number of questions.
  public int size() {
    return questions.size();
  }

  /// Whether any question depends on whether a weakly fair step is enabled.
  public boolean asksAtRest() {
    return !atRest.isEmpty() || !ofNodeAtRest.isEmpty();
  }

  /// Returns the rule by which a state is a [dead end][StateView#isDeadEnd].
  public IdleSteps idleSteps() {
    return idleSteps;
  }

  /// Whether [#checkStep] reads more of the state after a step than the values of its nodes.
  public boolean readsWholeSteps() {
    return !ofStatePairs.isEmpty();
  }

  /// Checks one step against the [Question]s of kind `STEP`.
  ///
  /// @param cells the state vector before the step
  /// @param next the state vector after the step
  /// @param at the state that records the exceptions of the tests
  public void checkStep(int[] cells, int[] next, StateView<S> at, BitSet falses) {
    for (int i = 0; i < ofStatePairs.size(); i++) {
      ofStatePairs.get(i).check(cells, next, at, falses);
    }
    if (ofSteps.isEmpty() || hasSameStepViews(cells, next)) {
      return;
    }
    for (var viewQuestion : ofSteps) {
      var projection = projections.get(viewQuestion.projection);
      if (!projection.allows(views(viewQuestion, cells), views(viewQuestion, next))) {
        falses.set(viewQuestion.question);
      }
    }
  }

  /// Throws unless the questions about pairs of states allow the steps that a [Round] leaves out of
  /// a state.
  public void requireStutteringAllowed(int[] cells) {
    for (int i = 0; i < ofStatePairs.size(); i++) {
      ofStatePairs.get(i).requireStutteringAllowed(cells);
    }
  }

  private boolean hasSameStepViews(int[] cells, int[] next) {
    for (int node = 0; node < nodeCount; node++) {
      if (cells[node] != next[node] && stepView(node, cells[node]) != stepView(node, next[node])) {
        return false;
      }
    }
    return true;
  }

  private int stepView(int node, int valueId) {
    int known = stepViews.get(node).getId(valueId);
    return known != IntArray.NO_ID ? known : computeStepView(node, valueId);
  }

  private int computeStepView(int node, int valueId) {
    var views = facts(node, valueId).views();
    var ofAllQuestions =
        ofSteps.stream().map(viewQuestion -> views[viewQuestion.projection]).toList();
    int stepView = distinctStepViews.intern(ofAllQuestions);
    stepViews.get(node).setId(valueId, stepView);
    return stepView;
  }

  /// Returns an id that two values of a node share if no question about nodes can tell them apart,
  /// other than those about steps and quiescent states.
  public int stateView(int node, int valueId) {
    int known = stateViews.get(node).getId(valueId);
    if (known == IntArray.NO_ID) {
      var facts = facts(node, valueId);
      var views = ofNodes.stream().map(it -> facts.views()[it.projection]).toList();
      known = distinctStateViews.intern(List.of(facts.falses(), views));
      stateViews.get(node).setId(valueId, known);
    }
    return known;
  }

  /// Checks an initial state against the [Question]s of kind `STEP`, each of which also has a
  /// condition on initial states.
  public void checkStart(int[] cells, BitSet falses) {
    checkViews(ofSteps, cells, falses);
  }

  /// Evaluates the [Question]s about a state. Questions of kind `STEP` are not evaluated.
  ///
  /// @param at the state
  /// @param hasFairStep whether a weakly fair move is enabled in the state
  public void checkState(StateView<S> at, boolean hasFairStep, BitSet falses) {
    try {
      if (at.machineFacts() == null) { // a state machine has no questions about its node
        checkNodes(at, hasFairStep, falses);
      }
    } catch (Throwable e) {
      if (!at.recoverFromProtocol(e)) {
        throw e;
      }
      falses.andNot(ofNodeAtRest);
    }
    if (!ofState.isEmpty()) {
      checkGlobal(ofState, at, falses);
    }
    if (!atEnd.isEmpty() && at.isDeadEnd()) {
      checkGlobal(atEnd, at, falses);
    }
  }

  private void checkNodes(StateView<S> at, boolean hasFairStep, BitSet falses) {
    if (readsNodes) {
      falses.or(falsesOfNodes(at.cells(), at.nodesId()));
    }
    if (someThrew) {
      recoverFromNodes(at);
    }
    checkAtRest(at, hasFairStep, falses);
  }

  /// Passes to a state the exceptions that questions have thrown on the values of its nodes.
  private void recoverFromNodes(StateView<S> at) {
    for (int node = 0; node < nodeCount; node++) {
      facts(node, at.cells()[node])
          .thrown()
          .forEach(it -> at.recover(it.property(), it.exception()));
    }
  }

  /// Evaluates the questions that apply only if a state is quiescent, or has no weakly fair step.
  private void checkAtRest(StateView<S> at, boolean hasFairStep, BitSet falses) {
    boolean mayStop = asksAtRest() && !hasFairStep && at.failure() == null;
    boolean needsQuiet = mayStop || !whenQuiet.isEmpty();
    boolean quiet = needsQuiet && isQuiet(at);
    if (quiet) {
      checkViews(whenQuiet, at.cells(), falses);
    }
    boolean isStuck = mayStop && !quiet && !isSettled(at);
    if (isStuck) {
      falses.or(atRest);
    }
    // These questions were evaluated with the other questions about nodes, but count only at rest.
    boolean isAtRest = mayStop && quiet;
    if (!isAtRest) {
      falses.andNot(ofNodeAtRest);
    }
  }

  /// Whether the state is quiescent: no node has work in progress and no message is in flight.
  public boolean isQuiet(StateView<S> at) {
    if (!at.linksAreEmpty()) {
      return false;
    }
    for (int node = 0; node < nodeCount; node++) {
      if (!factsIn(at, node).quiet()) {
        return false;
      }
    }
    return true;
  }

  /// Whether the unfinished work in a state may wait forever without the system counting as stuck.
  /// There are two such cases. Either a node is permanently down and all work waits for that node,
  /// or `NodeSystem.isHeldUp` is true of some node.
  public boolean isSettled(StateView<S> at) {
    boolean down = false;
    boolean settled = true;
    for (int node = 0; node < nodeCount; node++) {
      var known = factsIn(at, node);
      if (known.heldUp()) {
        return true;
      }
      settled &= known.settled();
      down |= known.down();
    }
    return settled && down;
  }

  /// Evaluates the questions with the given indices, which read the global state.
  private void checkGlobal(BitSet indices, StateView<S> at, BitSet falses) {
    var state = cache.cachesPredicates || cache.numbered != null ? null : at.state();
    long fingerprint =
        cache.runsUserCode && at.isWatched()
            ? MutationFingerprint.of(state)
            : MutationFingerprint.CONSTANT;
    for (int index = indices.nextSetBit(0); index >= 0; index = indices.nextSetBit(index + 1)) {
      var question = questions.get(index);
      try {
        boolean isTrue =
            state == null
                ? testVector(index, at)
                : PropertyGuard.test(question.name(), tests.get(index), state, fingerprint);
        falses.set(index, !isTrue);
      } catch (Throwable e) {
        if (!at.recover(question.name(), e)) {
          throw e;
        }
        falses.set(index, question.kind() == Kind.REACH); // the state is no witness
      }
    }
  }

  /// Evaluates a question without the whole state. A cached test decodes only the parts that it
  /// reads.
  private boolean testVector(int index, StateView<S> at) {
    return cache.numbered != null
        ? at.testNumbers(tests.get(index))
        : cachedTests.get(index).test(at.cells());
  }

  /// Evaluates the questions that read only node values, and returns those that are false.
  ///
  /// @param nodesId the cache key: the [StateView#nodesId] of `cells`
  private BitSet falsesOfNodes(int[] cells, int nodesId) {
    if (nodesId == StateView.NO_ID) {
      return computeFalsesOfNodes(cells);
    }
    int known = falseSetOfNodes.getId(nodesId);
    if (known == IntArray.NO_ID) {
      known = falseSets.intern(computeFalsesOfNodes(cells));
      falseSetOfNodes.setId(nodesId, known);
    }
    return falseSets.value(known);
  }

  private BitSet computeFalsesOfNodes(int[] cells) {
    var falses = new BitSet();
    // An invariant is false if it is false of any node, but a goal only if it is false of all.
    var unreached = new BitSet();
    unreached.or(goalsOfNode);
    for (int node = 0; node < nodeCount; node++) {
      var own = facts(node, cells[node]).falses();
      falses.or(own);
      unreached.and(own);
    }
    falses.andNot(goalsOfNode);
    falses.or(unreached);
    checkViews(ofNodes, cells, falses);
    return falses;
  }

  private void checkViews(List<ViewQuestion> list, int[] cells, BitSet falses) {
    for (var viewQuestion : list) {
      if (!projections.get(viewQuestion.projection).answer(views(viewQuestion, cells))) {
        falses.set(viewQuestion.question);
      }
    }
  }

  /// Returns the id of each node's view for a question.
  private int[] views(ViewQuestion viewQuestion, int[] cells) {
    var views = new int[nodeCount];
    for (int node = 0; node < nodeCount; node++) {
      int[] known = facts(node, cells[node]).views();
      if (known[viewQuestion.projection] == NOT_COMPUTED) { // all threads compute the same id
        known[viewQuestion.projection] =
            projections.get(viewQuestion.projection).viewId(cache.value(node, cells[node]));
      }
      views[node] = known[viewQuestion.projection];
    }
    return views;
  }

  private NodeFacts factsIn(StateView<S> at, int node) {
    var computed = at.machineFacts();
    return computed != null ? computed : facts(node, at.cells()[node]);
  }

  private NodeFacts facts(int node, int valueId) {
    var known = factsByNode.get(node).get(valueId);
    return known != null
        ? known
        : factsByNode.get(node).get(valueId, () -> computeFacts(node, valueId));
  }

  private NodeFacts computeFacts(int node, int valueId) {
    var value = cache.value(node, valueId);
    var falses = new BitSet();
    var thrown = new ArrayList<Thrown>();
    for (int index = 0; index < questions.size(); index++) {
      var question = questions.get(index);
      try {
        falses.set(index, !isTrueOfNode(question, value));
      } catch (Throwable e) {
        if (!cache.catches(e)) {
          throw e;
        }
        someThrew = true;
        thrown.add(Thrown.of(question.name(), e));
        falses.set(index, question.kind() == Kind.REACH); // the value is no witness
      }
    }
    int[] views = new int[projections.size()];
    Arrays.setAll(views, i -> deferred.get(i) ? NOT_COMPUTED : projections.get(i).viewId(value));
    return new NodeFacts(
        falseSets.value(falseSets.intern(falses)), // shares one instance among equal sets
        cache.system.isQuiet(value),
        cache.system.isDown(value),
        cache.system.isSettled(value),
        cache.system.isHeldUp(value),
        views,
        List.copyOf(thrown));
  }

  private boolean isTrueOfNode(Question<S, N> question, N value) {
    return switch (question.scope()) {
      case Question.OfNode<S, N>(var test) -> test.test(value);
      case Question.OfNodeAtRest<S, N>(var test) -> test.test(value);
      default -> true; // the question does not concern a single node
    };
  }

  /// Returns the heap usage of the cached results.
  public Footprint footprint() {
    var bytes = new LongAdder();
    for (var column : factsByNode) {
      bytes.add(column.bytes());
      column.forEach(each ->
          bytes.add(
              ObjectSizes.object(Integer.BYTES + 3 * ObjectSizes.REFERENCE)
                  + ObjectSizes.array(each.views().length, Integer.BYTES)));
    }
    cachedTests.forEach(each -> bytes.add(each.bytes()));
    ofStatePairs.forEach(each -> bytes.add(each.bytes()));
    stepViews.forEach(each -> bytes.add(each.bytes()));
    projections.forEach(each -> bytes.add(each.bytes()));
    bytes.add(falseSets.bytes() + falseSetOfNodes.bytes());
    long combinations = projections.stream().mapToLong(ProjectionCache::size).sum();
    return new Footprint("judged combinations", combinations, bytes.sum());
  }
}
