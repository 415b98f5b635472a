package tern.engine.walk;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.engine.moves.Interner;
import tern.engine.moves.MovePacker.Cause;
import tern.engine.moves.PropertyEvaluator;
import tern.engine.moves.TransitionCache;
import tern.engine.moves.Trigger;
import tern.engine.store.IntArray;
import tern.engine.store.PagedArray;
import tern.engine.store.PairTable;
import tern.engine.system.OnException;
import tern.engine.system.Outline;
import tern.engine.system.Question;
import tern.engine.system.StepTexts;
import tern.engine.system.Subject.Choice;

/// The caches that all [Walker]s of a system share. They are replaced when the heap fills up.
/// Thread-safe.
final class WalkCache<S, N, M, E> {
  /// A step's *variant* tells it from other steps with the same name. It is the number of earlier
  /// such steps, or this constant plus the step's index among the sorted outcomes of one event.
  private static final int FIRST_OUTCOME = 1 << 30;

  /// The bits of a step's signature below its source: one for fairness, and seven for its cost.
  private static final int SOURCE_SHIFT = 8;

  final TransitionCache<S, N, M, E> cache;
  final PropertyEvaluator<S, N> evaluator;
  final MoveCache<N, M, E> moves;
  final ShapeCache shapes;

  /// A token that identifies this cache. A saved state holds the token rather than the cache, so
  /// that a replaced cache can be garbage-collected.
  final Object stamp = new Object();

  /// The order of the enabled steps, or null if they stay in the system's own order.
  final @Nullable StepOrder<E> order;

  /// The indices of the initial states, in the order in which the first step lists them.
  final int[] starts;

  final Outline<N, M, E> summaries;
  private final PairTable nodeCombinations = new PairTable();

  /// For each place of a state vector, the results of [#outline] by the id in that place.
  private final List<PagedArray<Integer>> outlines = new ArrayList<>();

  /// The results of [#detail] for each node, and for the budget.
  private final List<PagedArray<Integer>> nodeDetails = new ArrayList<>();

  private final PagedArray<Integer> budgetDetails = new PagedArray<>();

  /// For each node, the result of [NodeSystem#failure] by the id of its value.
  private final List<PagedArray<Optional<String>>> failures = new ArrayList<>();

  private final Interner<String> names = new Interner<>();
  private final IntArray nameOfEvent = new IntArray();

  /// Numbers the pairs from which [Choice#key] and [Choice#strand] are derived. It holds three
  /// kinds of pair, which the signs and ranges of their elements keep apart: those of [#variantId],
  /// those of [#choice], and those of [#strand].
  private final PairTable keys = new PairTable();

  private final PagedArray<Choice> choices = new PagedArray<>();

  /// Creates empty caches.
  ///
  /// @param texts the texts by which a user's steps are sorted, or null for a system of Tern's own
  WalkCache(
      NodeSystem<S, N, M, E> system,
      List<Question<S, N>> questions,
      Outline<N, M, E> summaries,
      @Nullable StepTexts<E> texts) {
    this.cache =
        TransitionCache.apart(system, texts != null ? OnException.RECORD : OnException.RETHROW);
    this.evaluator = new PropertyEvaluator<>(questions, cache);
    this.summaries = summaries;
    for (int node = 0; node < cache.nodeCount(); node++) {
      nodeDetails.add(new PagedArray<>());
      failures.add(new PagedArray<>());
      outlines.add(new PagedArray<>());
    }
    // Contents have the same id in every channel, so channels of one kind share their results.
    var ordered = new PagedArray<Integer>();
    var unordered = new PagedArray<Integer>();
    cache.links().forEach(it -> outlines.add(it.kind() == Link.Kind.FIFO ? ordered : unordered));
    this.order = texts == null ? null : new StepOrder<>(texts, this);
    this.starts = order == null ? IntStream.range(0, cache.starts()).toArray() : order.starts();
    this.moves = new MoveCache<>(this);
    this.shapes = new ShapeCache(cache.ids);
  }

  /// Returns the name of a state's fatal failure, or null.
  @Nullable String failure(int[] cells) {
    for (int node = 0; node < cache.nodeCount(); node++) {
      var failure = failures.get(node).get(cells[node]);
      if (failure == null) {
        failure = cache.system.failure(cache.value(node, cells[node]));
        failures.get(node).set(cells[node], failure);
      }
      if (failure.isPresent()) {
        return failure.get();
      }
    }
    return null;
  }

  /// Returns an id for the combination of all node values, as far as the questions read them.
  int nodesId(int[] cells) {
    int id = 0;
    for (int node = 0; node < cache.nodeCount(); node++) {
      id = nodeCombinations.intern(id, evaluator.stateView(node, cells[node]));
    }
    return id;
  }

  /// Returns the hash by which the fuzzer measures the coverage of one node or channel. It is
  /// computed from the [Outline] summary of the node's local state or of the channel's messages.
  ///
  /// @param place the index of the node or channel in the state vector
  /// @param id the id that the state vector holds at that index
  int outline(int place, int id) {
    var column = outlines.get(place);
    var known = column.get(id);
    return known != null ? known : column.get(id, () -> computeOutline(place, id));
  }

  /// Returns the hash by which the fuzzer measures the detailed coverage of one node or of the
  /// budget. For a node, it is computed from the [Outline#detail] summary of the node's local
  /// state. The budget is hashed directly.
  int detail(int place, int id) {
    var column = place < cache.nodeCount() ? nodeDetails.get(place) : budgetDetails;
    var known = column.get(id);
    return known != null ? known : column.get(id, () -> computeDetail(place, id));
  }

  private int computeDetail(int place, int id) {
    return place < cache.nodeCount()
        ? summaries.detail().apply(cache.value(place, id)).hashCode()
        : cache.ids.valueAt(place, id).hashCode();
  }

  private int computeOutline(int place, int id) {
    if (place < cache.nodeCount()) {
      return summaries.node().apply(cache.value(place, id)).hashCode();
    }
    var messages = cache.ids.messagesIn(id).stream().map(summaries.message());
    boolean ordered = cache.links().get(place - cache.nodeCount()).kind() == Link.Kind.FIFO;
    return (ordered ? messages : messages.sorted()).toList().hashCode();
  }

  /// Returns the id of an event's name. Different events may have the same name.
  int name(int event) {
    if (nameOfEvent.getId(event) == IntArray.NO_ID) {
      nameOfEvent.setId(event, names.intern(summaries.event().apply(cache.event(event))));
    }
    return nameOfEvent.getId(event);
  }

  /// Returns the text of an event's name, given the id from [#name].
  String text(int name) {
    return names.value(name);
  }

  /// Returns the `Choice` for a step as the outcome with the given index; see [StepOrder].
  Choice outcome(CachedMove move, int index) {
    return variant(move, FIRST_OUTCOME + index);
  }

  /// Returns the `Choice` for a move whose name other steps share; see [#FIRST_OUTCOME].
  Choice variant(CachedMove move, int variant) {
    return choice(move.cause, move.event, variant, move.choice.cost(), move.choice.owed());
  }

  /// Returns the `Choice` that describes an enabled step to the fuzzer's scheduler.
  ///
  /// @param variant tells the step from others with the same name; see [#FIRST_OUTCOME]. Unless it
  ///   is 0, the step's name gets a suffix to make it unique.
  Choice choice(Cause cause, int event, int variant, int cost, boolean fair) {
    int link = cause.link();
    int sender =
        link == Trigger.NO_LINK ? Choice.NO_SENDER : cache.sender(link, cause.deliverable());
    // The lowest keys belong to the choices of an initial state.
    int signature = signature(cause, sender, cost, fair);
    int key = starts.length + keys.intern(variantId(event, variant), signature);
    var known = choices.get(key);
    if (known == null) {
      var name = stepName(event, variant);
      var action = order == null ? cache.action(event) : order.texts.action(cache.event(event));
      int strand = strand(link, sender, key);
      known =
          new Choice(
              name, action, key, strand, cause.node(), cost, fair, sender, Choice.Kind.PLAIN);
      choices.set(key, known);
    }
    return known;
  }

  /// Returns an id for a variant of an event. That of variant 0 is the event's own id, and the
  /// others are negative, so that they cannot be taken for an event.
  private int variantId(int event, int variant) {
    return variant == 0 ? event : -keys.intern(event, -variant);
  }

  /// Packs all else that distinguishes two choices into a number that is not negative.
  private int signature(Cause cause, int sender, int cost, boolean fair) {
    // The ids form one row for the nodes' own moves, and then one row of senders for each channel.
    int sourceId =
        cause.link() == Trigger.NO_LINK
            ? cause.node()
            : cache.nodeCount() * (cause.link() + 1) + sender;
    int costId = cost - Move.FREE;
    return (sourceId << SOURCE_SHIFT) | (costId << 1) | (fair ? 1 : 0);
  }

  private String stepName(int event, int variant) {
    var text = text(name(event));
    return variant < FIRST_OUTCOME
        ? StepOrder.numbered(text, variant)
        : StepOrder.outcome(text, variant - FIRST_OUTCOME);
  }

  /// Returns a step's [Choice#strand]. Deliveries share one if they must happen in the order of
  /// sending. The lowest strands are the channels, and the others follow in the order of [#keys].
  private int strand(int link, int sender, int key) {
    var links = cache.links();
    if (link == Trigger.NO_LINK || cache.skips(link) || links.get(link).kind() != Link.Kind.FIFO) {
      return links.size() + key;
    }
    if (links.get(link).isQueue()) {
      return link;
    }
    // An inbox is ordered for each sender. No variant's id is as low as this first element.
    int senderKey = starts.length + keys.intern(Integer.MIN_VALUE + link, sender);
    return links.size() + senderKey;
  }
}
