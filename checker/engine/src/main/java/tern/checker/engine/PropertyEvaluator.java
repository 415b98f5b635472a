package tern.checker.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import tern.checker.engine.Question.Kind;

/// Evaluates properties ([Question]s) on states and steps. Each result is a bit set in which bit
/// `i` is the value of question `i`. Results are cached for each node value, and for each
/// combination of views (projections of node values). Thread-safe.
final class PropertyEvaluator<S, N> {
  private static final int MAX_QUESTIONS = 64;

  private final List<Question<S, N>> questions;
  private final TransitionCache<S, N, ?, ?> cache;
  private final int nodes;
  private final List<PagedArray<NodeFacts>> facts = new ArrayList<>();
  private final List<ViewAnswers<N>> viewed = new ArrayList<>();

  /// A cache that shows quickly whether a step is invisible to all properties of kind `STEP`. For
  /// each node, it maps the id of a local state to a number, or to 0 if none is computed yet. Two
  /// local states get the same number if none of those properties can tell them apart.
  private final List<Ints> stepViews = new ArrayList<>();

  private final Interner<List<Integer>> distinctStepViews = new Interner<>();
  private final Interner<Long> answers = new Interner<>();
  private final Ints answersOfNodes = new Ints();

  // The questions, grouped by their Question.Scope. Scopes that read projections of node values
  // (views) have a list; each other scope has a bit set.
  private final List<Asked> ofNodes = new ArrayList<>();
  private final List<Asked> whenQuiet = new ArrayList<>();
  private final List<Asked> ofSteps = new ArrayList<>();
  private long ofEach;
  private long ofSome;
  private long atRest;
  private long ofEachAtRest;
  private long ofState;
  private final long allAllowed;

  /// A reference to a [Question] that reads only a projection of each node's value.
  ///
  /// @param bit a mask for the question's bit in the bit set of results
  /// @param views the index in `viewed` of the question's cached results
  private record Asked(long bit, int views) {}

  PropertyEvaluator(List<Question<S, N>> questions, TransitionCache<S, N, ?, ?> cache) {
    if (questions.size() > MAX_QUESTIONS) {
      throw new IllegalArgumentException(
          "cannot check more than " + MAX_QUESTIONS + " properties in one run");
    }
    this.questions = List.copyOf(questions);
    this.cache = cache;
    this.nodes = cache.nodeCount();
    for (int node = 0; node < nodes; node++) {
      facts.add(new PagedArray<>());
      stepViews.add(new Ints());
    }
    for (int place = 0; place < questions.size(); place++) {
      sort(questions.get(place), 1L << place);
    }
    this.allAllowed = bits(ofSteps);
  }

  private void sort(Question<S, N> question, long bit) {
    switch (question.scope()) {
      case Question.OfNode<S, N> _ -> {
        ofEach |= question.kind() == Kind.REACH ? 0 : bit;
        ofSome |= question.kind() == Kind.REACH ? bit : 0;
      }
      case Question.OfNodes<S, N>(var view) ->
          ofNodes.add(asked(bit, new ViewAnswers<>(view, null)));
      case Question.WhenQuiet<S, N>(var view) ->
          whenQuiet.add(asked(bit, new ViewAnswers<>(view, null)));
      case Question.OfSteps<S, N>(var start, var allows) ->
          ofSteps.add(asked(bit, new ViewAnswers<>(start, allows)));
      case Question.AtRest<S, N> _ -> atRest |= bit;
      case Question.OfNodeAtRest<S, N> _ -> ofEachAtRest |= bit;
      case Question.OfState<S, N> _ -> ofState |= bit;
    }
  }

  private Asked asked(long bit, ViewAnswers<N> views) {
    viewed.add(views);
    return new Asked(bit, viewed.size() - 1);
  }

  /// Returns a bit set of all [Question]s of kind `STEP`. This is the result of checking a step
  /// that violates none of them.
  long allStepsAllowed() {
    return allAllowed;
  }

  /// Checks one step against the [Question]s of kind `STEP`, and returns a bit set of those that it
  /// satisfies.
  ///
  /// @param cells the state vector before the step
  /// @param next the state vector after the step
  long allowed(int[] cells, int[] next) {
    if (hasSameStepViews(cells, next)) {
      return allAllowed;
    }
    long bits = 0;
    for (var asked : ofSteps) {
      if (viewed.get(asked.views).allows(views(asked, cells), views(asked, next))) {
        bits |= asked.bit;
      }
    }
    return bits;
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
  /// condition on initial states. Returns a bit set of the questions whose condition holds.
  long allowedAtStart(int[] cells) {
    return answers(ofSteps, cells);
  }

  /// Returns a bit set of the [Question]s that are true in a state. Questions of kind `STEP` are
  /// not evaluated.
  ///
  /// @param at the state
  /// @param owed whether a weakly fair move is enabled in the state
  long evaluate(StateView<S> at, boolean owed) {
    int[] cells = at.cells();
    long bits = ofNodes(cells, at.together());
    if (!whenQuiet.isEmpty() || ((atRest | ofEachAtRest) != 0 && !owed)) {
      boolean quiet = isQuiet(at);
      boolean goesOn = owed || at.failure() != null;
      bits |= quiet ? answers(whenQuiet, cells) : bits(whenQuiet);
      bits |= goesOn || quiet || isSettled(at) ? atRest : 0;
      bits |= goesOn || !quiet ? ofEachAtRest : 0;
    } else {
      bits |= atRest | ofEachAtRest;
    }
    return ofState == 0 ? bits : bits | ofState(at.state());
  }

  /// Whether the state is quiescent: no node has work in progress and no message is in flight.
  boolean isQuiet(StateView<S> at) {
    if (!at.linksAreEmpty()) {
      return false;
    }
    for (int node = 0; node < nodes; node++) {
      if (!facts(node, at.cells()[node]).quiet()) {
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
      var known = facts(node, at.cells()[node]);
      if (known.heldUp()) {
        return true;
      }
      settled &= known.settled();
      down |= known.down();
    }
    return settled && down;
  }

  private long ofState(S state) {
    long bits = 0;
    for (int place = 0; place < questions.size(); place++) {
      if (questions.get(place).scope() instanceof Question.OfState<S, N>(var test)
          && test.test(state)) {
        bits |= 1L << place;
      }
    }
    return bits;
  }

  /// Evaluates the questions that read only node values, and returns the results as a bit set.
  ///
  /// @param together the cache key: an id for the combination of all node values in `cells`
  private long ofNodes(int[] cells, int together) {
    int known = answersOfNodes.get(together);
    if (known == 0) {
      known = 1 + answers.number(firstOfNodes(cells));
      answersOfNodes.set(together, known);
    }
    return answers.value(known - 1);
  }

  private long firstOfNodes(int[] cells) {
    long each = ofEach | ofEachAtRest;
    long some = 0;
    for (int node = 0; node < nodes; node++) {
      long truths = facts(node, cells[node]).truths();
      each &= truths;
      some |= truths;
    }
    return each | (some & ofSome) | answers(ofNodes, cells);
  }

  private long answers(List<Asked> list, int[] cells) {
    long bits = 0;
    for (var asked : list) {
      if (viewed.get(asked.views).answer(views(asked, cells))) {
        bits |= asked.bit;
      }
    }
    return bits;
  }

  private static long bits(List<Asked> list) {
    long bits = 0;
    for (var asked : list) {
      bits |= asked.bit;
    }
    return bits;
  }

  private int[] views(Asked asked, int[] cells) {
    var views = new int[nodes];
    for (int node = 0; node < nodes; node++) {
      views[node] = facts(node, cells[node]).views()[asked.views];
    }
    return views;
  }

  private NodeFacts facts(int node, int number) {
    var known = facts.get(node).get(number);
    return known != null ? known : facts.get(node).get(number, () -> firstFacts(node, number));
  }

  private NodeFacts firstFacts(int node, int number) {
    var value = cache.value(node, number);
    long truths = 0;
    for (int place = 0; place < questions.size(); place++) {
      boolean holds =
          switch (questions.get(place).scope()) {
            case Question.OfNode<S, N>(var test) -> test.test(value);
            case Question.OfNodeAtRest<S, N>(var test) -> test.test(value);
            default -> false;
          };
      truths |= holds ? 1L << place : 0;
    }
    int[] views = viewed.stream().mapToInt(each -> each.number(value)).toArray();
    return new NodeFacts(
        truths,
        cache.system.isQuiet(value),
        cache.system.isDown(value),
        cache.system.isSettled(value),
        cache.system.isHeldUp(value),
        views);
  }

  /// Returns the heap usage of the cached results.
  Footprint footprint() {
    var bytes = new LongAdder();
    for (var column : facts) {
      bytes.add(column.bytes());
      column.forEach(each ->
          bytes.add(
              Layout.object(Long.BYTES + Integer.BYTES + Layout.REFERENCE)
                  + Layout.array(each.views().length, Integer.BYTES)));
    }
    stepViews.forEach(each -> bytes.add(each.bytes()));
    viewed.forEach(each -> bytes.add(each.bytes()));
    bytes.add(answers.bytes() + answersOfNodes.bytes());
    long combinations = viewed.stream().mapToLong(ViewAnswers::size).sum();
    return new Footprint("judged combinations", combinations, bytes.sum());
  }
}
