package tern.checker.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Subject.Choice;
import tern.checker.engine.store.IntArray;
import tern.checker.engine.store.Interner;
import tern.checker.engine.store.PagedArray;
import tern.checker.engine.store.PairTable;

/// The caches that all [Walker]s of a system share. They are replaced when the heap fills up.
/// Thread-safe.
final class WalkCache<S, N, M, E> {
  /// The flag that marks a step's number among its namesakes as that of a sorted outcome.
  private static final int OUTCOME = 1 << 30;

  final TransitionCache<S, N, M, E> cache;
  final PropertyEvaluator<S, N> evaluator;

  /// A token that identifies this cache. A saved state holds the token rather than the cache, so
  /// that a replaced cache can be garbage-collected.
  final Object stamp = new Object();

  /// The order of the enabled steps, or null if they stay in the system's own order.
  final @Nullable StepOrder<E> order;

  /// The indices of the initial states, in the order in which the first step offers them.
  final int[] starts;

  private final Outline<N, M, E> outline;
  private final PairTable together = new PairTable();
  private final List<PagedArray<Integer>> outlines = new ArrayList<>();
  private final List<PagedArray<Integer>> details = new ArrayList<>();
  private final Interner<String> names = new Interner<>();
  private final IntArray nameOfEvent = new IntArray();
  private final PairTable keys = new PairTable();
  private final PagedArray<Choice> choices = new PagedArray<>();

  WalkCache(
      NodeSystem<S, N, M, E> system,
      List<Question<S, N>> questions,
      Outline<N, M, E> outline,
      @Nullable StepTexts<E> texts) {
    this.cache = TransitionCache.apart(system, texts != null);
    this.evaluator = new PropertyEvaluator<>(questions, cache);
    this.outline = outline;
    for (int place = 0; place <= cache.nodeCount(); place++) {
      details.add(new PagedArray<>());
      outlines.add(new PagedArray<>()); // the last array serves all FIFO channels
    }
    var ordered = outlines.removeLast();
    var unordered = new PagedArray<Integer>();
    cache.links().forEach(it -> outlines.add(it.kind() == Link.Kind.FIFO ? ordered : unordered));
    this.order = texts == null ? null : new StepOrder<>(texts, this);
    this.starts = order == null ? IntStream.range(0, cache.starts()).toArray() : order.starts();
  }

  /// Returns an id for the combination of all node values in a state vector.
  int together(int[] cells) {
    int number = 0;
    for (int node = 0; node < cache.nodeCount(); node++) {
      number = together.number(number, cells[node]);
    }
    return number;
  }

  /// Returns the hash by which the fuzzer measures the coverage of one node or channel. It is
  /// computed from the [Outline] summary of the node's local state or of the channel's messages.
  ///
  /// @param place the index of the node or channel in the state vector
  /// @param number the id that the state vector holds at that index
  int outline(int place, int number) {
    var column = outlines.get(place);
    var known = column.get(number);
    return known != null ? known : column.get(number, () -> firstOutline(place, number));
  }

  /// Returns the hash by which the fuzzer measures the detailed coverage of one node or of the
  /// budget. For a node, it is computed from the [Outline#detail] summary of the node's local
  /// state. The budget is hashed directly.
  int detail(int place, int number) {
    boolean node = place < cache.nodeCount();
    var column = details.get(node ? place : cache.nodeCount());
    var known = column.get(number);
    return known != null
        ? known
        : column.get(
            number,
            () ->
                (node
                        ? outline.detail().apply(cache.value(place, number))
                        : cache.ids.valueAt(place, number))
                    .hashCode());
  }

  private int firstOutline(int place, int number) {
    if (place < cache.nodeCount()) {
      return outline.node().apply(cache.value(place, number)).hashCode();
    }
    var summaries = cache.ids.messagesIn(number).stream().map(outline.message());
    boolean ordered = cache.links().get(place - cache.nodeCount()).kind() == Link.Kind.FIFO;
    return (ordered ? summaries : summaries.sorted()).toList().hashCode();
  }

  /// Returns the id of an event's name. Different events may have the same name.
  int name(int event) {
    if (nameOfEvent.get(event) == 0) {
      nameOfEvent.set(event, 1 + names.number(outline.event().apply(cache.event(event))));
    }
    return nameOfEvent.get(event) - 1;
  }

  /// Returns the text of an event's name, given the id from [#name].
  String text(int name) {
    return names.value(name);
  }

  /// Returns the name of a step that has `twins` namesakes before it.
  static String numbered(String name, int twins) {
    return twins == 0 ? name : name + " #" + (twins + 1);
  }

  /// Returns the `Choice` for a step as the outcome with the given index; see [StepOrder].
  Choice outcome(EnabledMove step, int index) {
    var it = step.choice();
    return choice(
        it.node(), step.link(), step.sender(), step.event(), OUTCOME + index, it.cost(), it.owed());
  }

  /// Returns the `Choice` that describes an enabled step to the fuzzer's scheduler.
  ///
  /// @param twins the number of earlier steps, in the list of enabled steps, that have the same
  ///   name as this one. If there are any, this step's name gets a numeric suffix to make it
  ///   unique.
  Choice choice(int node, int link, int sender, int event, int twins, int cost, boolean owed) {
    int source = link == Trigger.NO_LINK ? node : cache.nodeCount() * (link + 1) + sender;
    int named = twins == 0 ? event : -keys.number(event, -twins);
    // The lowest keys belong to the choices of an initial state.
    int key =
        starts.length + keys.number(named, (source << 8) | ((cost + 1) << 1) | (owed ? 1 : 0));
    var known = choices.get(key);
    if (known == null) {
      var text = text(name(event));
      var name = twins < OUTCOME ? numbered(text, twins) : StepOrder.outcome(text, twins - OUTCOME);
      var action = order == null ? cache.action(event) : order.texts.action(cache.event(event));
      int strand = strand(link, sender, key);
      int from = link == Trigger.NO_LINK ? Choice.NO_SENDER : sender;
      known = new Choice(name, action, key, strand, node, cost, owed, from, Choice.Kind.PLAIN);
      choices.set(key, known);
    }
    return known;
  }

  /// Returns a step's strand. Deliveries share one if they must happen in the order of sending.
  private int strand(int link, int sender, int key) {
    var links = cache.links();
    if (link == Trigger.NO_LINK || cache.skips(link) || links.get(link).kind() != Link.Kind.FIFO) {
      return links.size() + key;
    }
    return links.get(link).isQueue()
        ? link
        : links.size() + starts.length + keys.number(Integer.MIN_VALUE + link, sender);
  }
}
