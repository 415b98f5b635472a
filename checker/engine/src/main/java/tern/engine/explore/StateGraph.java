package tern.engine.explore;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.engine.moves.PropertyEvaluator;
import tern.engine.moves.SleepSets;
import tern.engine.moves.TransitionCache;
import tern.engine.reflect.Details;
import tern.engine.store.Footprint;
import tern.engine.store.IntArray;
import tern.engine.store.PairTable;
import tern.engine.system.Question;
import tern.engine.system.Thrown;
import tern.engine.text.Warning;
import tern.engine.usercode.HangException;

/// The result of an exploration: the states found, numbered from 0 in breadth-first order, each
/// with its parent. Steps are recomputed on demand, unless they are [RecordedSteps].
///
/// If a limit stopped the exploration, [#complete] is false, and only the first [#expanded] states
/// have been checked and expanded.
public final class StateGraph<S, E> {
  /// The number of the initial state, or of the first one if there are several.
  public static final int INITIAL = 0;

  private static final int NO_STATE = -1;

  private final TransitionCache<S, ?, ?, E> cache;
  private final PropertyEvaluator<S, ?> evaluator;
  private final Worker<S, ?, ?, E> worker;
  private final List<? extends Question<S, ?>> questions;

  /// The compressed form of each state, in the order of their numbers; see `VectorTree`.
  private final PairTable roots;

  private final IntArray parents = new IntArray();

  /// For a state machine, the id of the event that first led to each state. Its steps cannot be
  /// recomputed for a report once it has changed a state in place.
  private final IntArray arrivalEvents = new IntArray();

  private final ExplorationTotals totals;
  private final SleepSets sleepSets = new SleepSets();
  private final Map<String, Caught> caught = new LinkedHashMap<>();

  /// The steps of a state machine, if a [Cursor] is going to follow them, or else null.
  @Nullable RecordedSteps recordedSteps;

  private int size;
  private int resumed;
  private int outside;
  private @Nullable Stop stoppedBy;

  /// The size of the sample on which equal states were seen to behave alike, if it was only that.
  private OptionalInt equalStatesSample = OptionalInt.empty();

  private @Nullable Warning equalValuesDoubt;

  /// The fields by which this graph keeps equal states apart, or null if it does not.
  private @Nullable String keptApartBy;

  /// Creates the search for the real runs behind this graph's paths.
  private final Supplier<ApartSearch<S, ?, E>> newRealRuns;

  private @Nullable ApartSearch<S, ?, E> realRuns;

  /// The error for the call that has ended the exploration by not returning, or null.
  private @Nullable HangException hang;

  /// The results of the whole search if this graph is an [excerpt][#isExcerpt], or else null.
  private @Nullable Overall overall;

  /// The facts about the search if it has left out stale messages, or else null.
  private @Nullable StaleReport<S, E> staleReport;

  /// The reason why a [StaleSearch] has given way to the search of this graph, or null.
  private @Nullable String whyStaleKept;

  /// The number of levels that are known to be complete, if the graph may lack states because of a
  /// wrongly dropped message. Otherwise null.
  private @Nullable Integer confirmedDepth;

  // Caches the last state of `falseQuestions`, because callers ask about one state many times.
  private int answeredState = NO_STATE;
  private BitSet falses = new BitSet();

  <N> StateGraph(
      TransitionCache<S, N, ?, E> cache,
      PropertyEvaluator<S, N> evaluator,
      List<Question<S, N>> questions) {
    this.cache = cache;
    this.evaluator = evaluator;
    this.worker = new Worker<>(cache, evaluator);
    this.questions = List.copyOf(questions);
    this.roots = cache.tree.root();
    this.totals = new ExplorationTotals(questions.size());
    this.newRealRuns =
        () ->
            new ApartSearch<>(
                cache.apart(), cache, questions, this, /* otherPredicates= */ List.of());
    for (int start = 0; start < cache.starts(); start++) {
      add(worker.initial(start), /* parent= */ start);
    }
  }

  // Methods that the exploration calls.

  /// Adds the new successors of one state to the graph, and counts that state as expanded. States
  /// must be passed in the order of their numbers.
  ///
  /// @param index the state's index within `chunk`, which holds its successors
  void addSteps(Chunk chunk, int index) {
    totals.beginState(size);
    int parent = totals.expanded;
    var reduced = cache.reduced();
    for (int i = chunk.begin(index); i < chunk.end(index); i++) {
      int numberIfNew = size;
      if (cache.isMachine()) {
        if (reduced == null || reduced.claim(chunk.successorClass(i), numberIfNew)) {
          addWithEvent(chunk.successor(i), parent, chunk.arrivalEvent(i));
        }
      } else if (add(chunk.successor(i), parent) == numberIfNew) {
        sleepSets.set(numberIfNew, chunk.sleepSet(i));
      }
    }
    totals.expanded++;
    sleepSets.forget(totals.expanded);
  }

  /// Adds a state unless it is already present, and returns its number.
  int add(long root, int parent) {
    int number = roots.add(root) - PairTable.FIRST_ID;
    if (number == size) {
      parents.set(number, parent);
      size++;
    }
    return number;
  }

  /// Like [#add], with the id of the event that leads to the state.
  int addWithEvent(long root, int parent, int event) {
    int numberIfNew = size;
    int number = add(root, parent);
    if (number == numberIfNew) {
      arrivalEvents.setId(numberIfNew, event);
    }
    return number;
  }

  /// Records the limit that stopped the exploration.
  void stop(Stop why) {
    stoppedBy = why;
  }

  /// Lets a further exploration go on after a limit.
  void resume() {
    stoppedBy = null;
  }

  /// Records that a limit has stopped a [StaleSearch] before it had confirmed this graph's drops.
  ///
  /// @param depth the number of levels that are known to be complete
  void stopUnconfirmed(Stop why, int depth) {
    stoppedBy = why;
    confirmedDepth = depth;
  }

  void setStaleReport(StaleReport<S, E> staleReport) {
    this.staleReport = staleReport;
  }

  /// Records why a [StaleSearch] has given way to the search of this graph, and returns the graph.
  StateGraph<S, E> keepingStale(String reason) {
    whyStaleKept = reason;
    return this;
  }

  /// Records that a call has ended the exploration by not returning.
  void setHang(HangException hang) {
    this.hang = hang;
  }

  void setKeptApartBy(String fields) {
    keptApartBy = fields;
  }

  void setEqualValuesDoubt(Warning doubt) {
    equalValuesDoubt = doubt;
  }

  void setEqualStatesSample(OptionalInt size) {
    equalStatesSample = size;
  }

  /// Adds a chunk's step counts, property results and failures to the totals.
  void addCounts(Chunk chunk) {
    totals.add(chunk);
    if (recordedSteps != null && chunk.recorded != null) {
      recordedSteps.add(chunk.from, chunk.recorded);
    }
    outside += chunk.outside;
    chunk.caught.forEach(caught::putIfAbsent);
    if (cache.round != null && chunk.findings != null) {
      cache.round.add(chunk.findings);
    }
  }

  public SleepSets sleepSets() {
    return sleepSets;
  }

  /// Makes this graph an [excerpt][#isExcerpt] of a larger search.
  void setOverall(Overall overall) {
    this.overall = overall;
    stoppedBy = overall.stop();
    // An excerpt is complete exactly if the whole search is.
    int expanded = stoppedBy == null ? size : 0;
    totals.adopt(overall.counts().transitions(), overall.depth(), expanded);
    outside = Math.clamp(overall.counts().outside(), 0, Integer.MAX_VALUE);
  }

  // Methods that checkpoints use.

  /// Records that all states added so far were restored from a checkpoint.
  void markResumed() {
    resumed = size;
  }

  ExplorationTotals totals() {
    return totals;
  }

  /// Returns a state in compressed form.
  long root(int number) {
    return roots.get(PairTable.FIRST_ID + number);
  }

  /// Returns the vector of a state, followed by its inner cells.
  int[] vector(int number) {
    int[] cells = cache.tree.unsetCells();
    cache.tree.read(root(number), cells);
    return cells;
  }

  /// Returns the state from which the search first reached state `number`, or `number` itself for
  /// an initial state.
  public int parent(int number) {
    return parents.get(number);
  }

  // Sizes and counts.

  /// The results of a search that several processes have made.
  ///
  /// @param unexpanded the number of states whose successors have not been stored
  /// @param stop the limit that stopped the search, or null if it is complete
  public record Overall(
      SharedCounts counts,
      int depth,
      long unexpanded,
      long resumed,
      @Nullable Stop stop,
      List<Footprint> footprints) {}

  /// The numbers of states that a report gives. They mean the same as the graph's methods [#size],
  /// [#expanded], [#outside] and [#resumed], but cover the whole search.
  public record Extent(long size, long expanded, long outside, long resumed) {}

  /// Whether this graph has the results of a whole search, but only a few of its states; see
  /// [DistributedSystem#excerpt].
  public boolean isExcerpt() {
    return overall != null;
  }

  /// Returns the numbers of states of the whole search.
  public Extent extent() {
    if (overall == null) {
      return new Extent(size, totals.expanded, outside, resumed);
    }
    long all = overall.counts().states();
    return new Extent(
        all, all - overall.unexpanded(), overall.counts().outside(), overall.resumed());
  }

  /// Returns the number of distinct states found.
  public int size() {
    return size;
  }

  /// Returns how many of the states that this run has checked are outside the system's bound. They
  /// count towards [#size] and [#expanded], but have no steps.
  public int outside() {
    return outside;
  }

  /// Returns the number of initial states. They have the lowest state numbers.
  public int starts() {
    return cache.starts();
  }

  /// Returns the number of states that were restored from a checkpoint.
  public int resumed() {
    return resumed;
  }

  /// Returns the number of states that were checked and whose successors were computed.
  public int expanded() {
    return totals.expanded;
  }

  /// Whether every reachable state was found and expanded.
  public boolean complete() {
    return totals.expanded == size && confirmedDepth == null;
  }

  /// Returns the facts about the search, if it has left out stale messages.
  public Optional<StaleReport<S, E>> staleReport() {
    return Optional.ofNullable(staleReport);
  }

  /// Returns a clause with the reason, if the search was to drop stale messages, but has given way
  /// to one without that reduction.
  public Optional<String> whyStaleKept() {
    return Optional.ofNullable(whyStaleKept);
  }

  /// Returns the size of the sample on which equal states were seen to behave alike, if the graph
  /// is exact only under that rule; see [MergeCheck].
  public OptionalInt equalStatesSample() {
    return equalStatesSample;
  }

  /// Returns the doubt that remains if a protocol may rely on what that sample has left out.
  public Optional<Warning> equalValuesDoubt() {
    return Optional.ofNullable(equalValuesDoubt);
  }

  /// Returns the fields by which the search has kept equal states apart: either they behave
  /// differently, or a limit has ended the test of that.
  public Optional<String> keptApartBy() {
    return Optional.ofNullable(keptApartBy);
  }

  /// Whether the search was reduced by a `NodeSymmetry`, and has tested it in full.
  public boolean provesSymmetry() {
    return cache.renamings != null && cache.renamings.symmetry.isProved();
  }

  /// Whether each state is the first of a class that a `NumberedMachine` defines. Paths are real,
  /// but [#forEachStep] leads to the stored state of each successor's class.
  public boolean storesClasses() {
    return cache.reduced() != null;
  }

  /// Returns the limit that stopped the exploration, if the graph is incomplete because of one.
  public Optional<Stop> stopped() {
    return complete() ? Optional.empty() : Optional.ofNullable(stoppedBy);
  }

  /// Returns the error for the call that has ended the exploration by not returning, if any.
  public Optional<HangException> hang() {
    return Optional.ofNullable(hang);
  }

  /// Returns the number of transitions found, counting each (state, event, successor) once.
  public long transitions() {
    return totals.transitions;
  }

  /// Returns the number of breadth-first levels whose expansion has begun. For a complete graph,
  /// this is one more than the greatest distance of any state from the initial states. If a limit
  /// has stopped the search before it had checked its drops of stale messages, only the levels that
  /// it has confirmed count.
  public int depth() {
    return confirmedDepth == null || stoppedBy == Stop.VIOLATION
        ? totals.levels
        : Math.min(totals.levels, confirmedDepth);
  }

  /// Returns the number of breadth-first levels whose states have all been checked and expanded.
  public int completeDepth() {
    int levels = totals.completeLevels();
    return confirmedDepth == null ? levels : Math.min(levels, confirmedDepth);
  }

  /// Returns the number of transitions of each action, by action name.
  public SortedMap<String, Long> actionCounts() {
    if (overall != null) {
      return new TreeMap<>(overall.counts().actions());
    }
    var counts = new TreeMap<String, Long>();
    for (int event = 0; event < totals.stepsByEvent.length; event++) {
      if (totals.stepsByEvent[event] > 0) {
        counts.merge(countedAction(event), totals.stepsByEvent[event], Long::sum);
      }
    }
    return counts;
  }

  /// Returns the number of the first state with a step of each action, by action name. A search
  /// that was resumed, or that several processes have made, lacks some.
  public SortedMap<String, Integer> firstSources() {
    var sources = new TreeMap<String, Integer>();
    totals.firstSources.forEach((event, it) -> sources.merge(countedAction(event), it, Math::min));
    return sources;
  }

  /// Returns the action of the steps that the chunks have counted under an id.
  private String countedAction(int id) {
    return cache.numbered != null ? cache.numbered.action(id) : cache.action(id);
  }

  /// Returns the heap usage of each data structure of the exploration. The first three in the list
  /// grow with every state found.
  public List<Footprint> footprints() {
    if (overall != null) {
      return overall.footprints();
    }
    var footprints = new ArrayList<Footprint>();
    footprints.add(new Footprint("visited set", size, roots.pairBytes()));
    footprints.add(new Footprint("index", size, roots.indexBytes()));
    footprints.add(new Footprint("paths", size, parents.bytes() + arrivalEvents.bytes()));
    footprints.add(new Footprint("sleep sets", (long) size - totals.expanded, sleepSets.bytes()));
    footprints.add(new Footprint("inner tables", cache.tree.innerPairs(), cache.tree.innerBytes()));
    footprints.addAll(cache.ids.footprints(cache.nodeValues()));
    footprints.add(cache.footprint());
    footprints.add(evaluator.footprint());
    return footprints;
  }

  // Single states.

  /// Returns the state with the given number, which must be less than [#size].
  public synchronized S state(int number) {
    return worker.state(root(number));
  }

  /// Calls `visitor` with each step from state `number`, which must have been expanded.
  public synchronized void forEachStep(int number, StepVisitor<E> visitor) {
    record Found(int event, long root) {}
    var steps = new ArrayList<Found>();
    worker.forEachStep(root(number), (event, root) -> steps.add(new Found(event, root)));
    // The steps are collected first, because the visitor may use the worker through this graph.
    for (var step : steps) {
      visitor.visit(cache.event(step.event()), successor(number, step.root()));
    }
  }

  /// Returns the number of a successor of state `from`, or [#NO_STATE] if the search has not come
  /// that far.
  int successor(int from, long root) {
    int id = roots.find(root);
    if (id != PairTable.ABSENT) {
      return id - PairTable.FIRST_ID;
    }
    if (from < expanded()) {
      throw new InvalidProtocolException(
              "the protocol returns different steps on each call", "keep its methods pure")
          .after(eventsTo(from));
    }
    return NO_STATE;
  }

  /// Returns a shortest path to state `number`: the first one that the search found.
  public Path<S, E> path(int number) {
    return real(storedPath(number));
  }

  /// Returns a path with the values of a real run, in place of the equal ones that are stored.
  public synchronized Path<S, E> real(Path<S, E> path) {
    if (!cache.hasMerged() || cache.round != null) {
      return path;
    }
    var apart = realRuns().apart;
    return realRuns()
        .follow(path)
        .map(it ->
            new Path<>(
                apart.state(it.initial()),
                it.steps().stream()
                    .map(step -> new Step<>(step.event(), apart.state(step.next())))
                    .toList()))
        .orElse(path);
  }

  private ApartSearch<S, ?, E> realRuns() {
    if (realRuns == null) {
      realRuns = newRealRuns.get();
    }
    return realRuns;
  }

  /// Whether a real run leads to each violation, failure, exception and goal that has been found.
  synchronized boolean hasOnlyRealViolations() {
    var states =
        Stream.of(
            verdicts().stream().flatMapToInt(it -> it.witness().stream()),
            failures().values().stream().mapToInt(it -> it),
            caught.values().stream().mapToInt(Caught::state));
    return !cache.hasMerged()
        || states
            .flatMapToInt(it -> it)
            .filter(it -> it < expanded())
            .allMatch(it ->
                realRuns()
                    .follow(storedPath(it))
                    .map(Path::last)
                    .filter(realRuns()::behavesAlike)
                    .isPresent());
  }

  private synchronized Path<S, E> storedPath(int number) {
    var steps = new ArrayList<Step<S, E>>();
    int at = number;
    for (; at >= starts(); at = parents.get(at)) {
      steps.add(new Step<>(arrivalEvent(at), state(at)));
    }
    Collections.reverse(steps);
    return new Path<>(state(at), steps);
  }

  /// Returns the number of the last state of a path through expanded states.
  public int endOf(Path<S, E> path) {
    int at = numberOfInitial(path.initial());
    for (var step : path.steps()) {
      at = after(at, step);
    }
    return at;
  }

  /// Returns the number of an initial state, which is the last one unless an earlier one matches.
  private int numberOfInitial(S initial) {
    int last = starts() - 1;
    for (int number = 0; number < last; number++) {
      if (standsFor(number, initial)) {
        return number;
      }
    }
    return last;
  }

  private boolean standsFor(int number, S state) {
    return cache.hasMerged()
        ? Details.areEqual(state(number), state)
        : Details.areSame(state(number), state);
  }

  /// Returns the number of the state that a step leads to from the expanded state `from`, or `from`
  /// itself if that state has no such step.
  public int after(int from, Step<S, E> step) {
    var matches = new ArrayList<Integer>();
    forEachStep(
        from,
        (event, next) -> {
          if (event.equals(step.event()) && standsFor(next, step.next())) {
            matches.add(next);
          }
        });
    return matches.isEmpty() ? from : matches.getFirst();
  }

  /// Returns the event that first led to a state.
  private E arrivalEvent(int number) {
    int event = arrivalEvents.getId(number);
    return event != IntArray.NO_ID
        ? cache.event(event)
        : worker.eventBetween(root(parents.get(number)), root(number));
  }

  /// Returns the events of [#path], separated by commas. It builds no state, so it works even if a
  /// state is the cause of an exception.
  public synchronized String eventsTo(int number) {
    return eventsWithoutLock(number);
  }

  /// Like [#eventsTo], for the report of a hang, as the hanging thread may hold this graph's lock.
  String eventsWithoutLock(int number) {
    var events = new ArrayList<String>();
    for (int at = number; at >= starts(); at = parents.get(at)) {
      events.add(String.valueOf(arrivalEvent(at)));
    }
    return String.join(", ", events.reversed());
  }

  /// Returns a new cursor, with which one thread can read states without locking this graph.
  public Cursor<S, E> cursor() {
    return new Cursor<>(this, cache, evaluator);
  }

  /// Returns a mapping from this graph's states and events to the equal ones in `other`.
  public Counterparts counterparts(StateGraph<S, E> other) {
    return new Counterparts(cache, other.cache);
  }

  // Results of the questions.

  /// Returns the questions that were evaluated.
  public List<? extends Question<S, ?>> questions() {
    return questions;
  }

  /// Whether a property is true in a state. A property of kind `STEP` is true if it allows every
  /// step from the state.
  ///
  /// @param question the property's index in [#questions]
  /// @param number the state's number
  public boolean isTrue(int question, int number) {
    return !falseQuestions(number).get(question);
  }

  /// Returns the indexes of the questions that are not [true][#isTrue] in a state. The caller must
  /// not change the result.
  public synchronized BitSet falseQuestions(int number) {
    if (number != answeredState) {
      falses = worker.falseQuestions(root(number), /* initial= */ number < starts());
      answeredState = number;
    }
    return falses;
  }

  /// Returns the verdict of each question, in the order of [#questions].
  public List<QuestionResult> verdicts() {
    var verdicts = totals.resultCounts.verdicts(questions);
    if (overall != null) {
      var truths = overall.counts().truths();
      verdicts.replaceAll(it ->
          new QuestionResult(
              it.name(), it.kind(), it.holds(), truths.getOrDefault(it.name(), 0L), it.witness()));
    }
    return verdicts;
  }

  /// Returns a shortest counterexample or example for a property, if there is one. For an
  /// invariant, the path ends in a violating state. For a property of steps, it ends with a
  /// violating step. For a reachability goal, it ends in a state that satisfies the goal.
  ///
  /// @param question the property's index in [#questions]
  public Optional<Path<S, E>> witness(int question) {
    var witness = verdicts().get(question).witness();
    if (witness.isEmpty()) {
      return Optional.empty();
    }
    var path = path(witness.getAsInt());
    if (questions.get(question).isOfStates()) {
      return Optional.of(path);
    }
    var violatingStep = worker.firstViolatingStep(question, root(witness.getAsInt()));
    return Optional.of(real(path.then(violatingStep.stream().toList())));
  }

  /// Returns the names of the fatal failures that were reached, each with the number of the first
  /// state that has it.
  public SortedMap<String, Integer> failures() {
    return Collections.unmodifiableSortedMap(totals.firstFailures);
  }

  /// Whether a state that has been expanded has a violation, a fatal failure or an exception.
  boolean hasViolation() {
    return violationCount() > 0;
  }

  /// Returns the number of violated questions, fatal failures and exceptions.
  int violationCount() {
    var violated =
        verdicts().stream().filter(it -> it.kind() != Question.Kind.REACH && !it.holds());
    return totals.firstFailures.size() + caught.size() + (int) violated.count();
  }

  /// An exception with the number of the first state in which it was thrown.
  public record Caught(Thrown thrown, int state) {}

  /// Returns the exceptions that an [Explorer#catching] explorer has recorded, nearest to the
  /// initial state first.
  public List<Caught> caught() {
    return staleReport == null
        ? List.copyOf(caught.values())
        : caught.values().stream().map(staleReport::matchingPath).toList();
  }

  /// A callback for the steps of a state. It receives each event and the number of the successor.
  @FunctionalInterface
  public interface StepVisitor<E> {
    void visit(E event, int successor);
  }
}
