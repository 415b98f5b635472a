package tern.checker.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A memoised form of a [NodeSystem]. Each node value, message and event gets an integer id, and
/// the moves of each node value are computed once. Thread-safe.
///
/// A state is a vector of ids. Its elements are called places: one for each node, one for each
/// channel, and a last one for the remaining budget.
final class TransitionCache<S, N, M, E> {
  /// The message id that marks an effect as emptying a channel, rather than sending a message.
  private static final int NO_MESSAGE = -1;

  final NodeSystem<S, N, M, E> system;

  /// Whether the system is a user's, whose values must be watched for changes in place.
  final boolean runsUserCode;

  private final boolean catching;
  private final List<Predicate<S>> bounds;
  private final List<List<N>> starts;
  private final int nodeCount;
  private final List<Link> links;
  private final List<Interner<N>> values = new ArrayList<>();
  private final Interner<M> messages;
  private final Interner<Object> notes;
  private final Interner<E> events;
  private final LinkContents contents = new LinkContents();
  private final BudgetTable budgets = new BudgetTable();
  private final List<PagedArray<PackedMoves>> moves = new ArrayList<>();
  private final List<Table<PackedMoves>> receipts = new ArrayList<>();
  private final List<Table<Integer>> told = new ArrayList<>();
  final VectorTree tree;
  final TransitionClasses classes;

  /// A memo table whose keys are pairs of ids.
  private static final class Table<T> {
    private final PairTable pairs = new PairTable();
    private final PagedArray<T> results = new PagedArray<>();

    int size() {
      return pairs.size();
    }

    long bytes() {
      return pairs.bytes() + results.bytes();
    }
  }

  TransitionCache(NodeSystem<S, N, M, E> system) {
    this(system, false);
  }

  /// Creates an empty cache. If `catching` is set, a call of a user's protocol that throws yields
  /// no moves, and the exception becomes a violation.
  TransitionCache(NodeSystem<S, N, M, E> protocol, boolean catching) {
    this.system = Guard.withForeignSends(protocol);
    this.runsUserCode = Guard.runsUserCode(system);
    this.catching = catching && runsUserCode;
    this.bounds = Bounded.of(system);
    this.messages = interner("a message");
    this.notes = interner("a note");
    this.events = interner("an event");
    this.starts = system.starts().stream().distinct().toList();
    this.nodeCount = starts.getFirst().size();
    this.links = List.copyOf(system.links());
    for (int node = 0; node < nodeCount; node++) {
      values.add(interner("a state"));
      moves.add(new PagedArray<>());
      told.add(new Table<>());
    }
    links.forEach(unused -> receipts.add(new Table<>()));
    classes = new TransitionClasses(nodeCount, links);
    tree = new VectorTree(nodeCount, nodeCount + links.size() + 1);
  }

  private <T> Interner<T> interner(String what) {
    return new Interner<>(runsUserCode ? what : null);
  }

  /// Throws an [InvalidProtocolException] if a value has changed since it was first seen.
  void requireUnchanged() {
    values.forEach(Interner::requireUnchanged);
    List.of(messages, notes, events).forEach(Interner::requireUnchanged);
  }

  /// Whether an exception is to be recorded as a violation, rather than end the search.
  boolean catches(Throwable e) {
    return catching && Thrown.isViolation(e);
  }

  /// Whether exceptions are recorded as violations at all.
  boolean isCatching() {
    return catching;
  }

  boolean isBounded() {
    return !bounds.isEmpty();
  }

  /// Whether a state is outside the system's [bounds][Bounded].
  boolean isOutside(int[] cells) {
    return isBounded() && Bounded.excludes(bounds, state(cells));
  }

  /// Returns the name of a state's fatal failure, or null, without computing any move.
  @Nullable String failure(int[] cells) {
    return nodes(cells).stream()
        .flatMap(value -> system.failure(value).stream())
        .findFirst()
        .orElse(null);
  }

  int nodeCount() {
    return nodeCount;
  }

  List<Link> links() {
    return links;
  }

  private int budgetPlace() {
    return nodeCount + links.size();
  }

  /// Returns the number of distinct initial states.
  int starts() {
    return starts.size();
  }

  /// Writes the vector of the initial state with index `start` to the beginning of `cells`.
  void initial(int start, int[] cells) {
    for (int node = 0; node < nodeCount; node++) {
      cells[node] = values.get(node).number(starts.get(start).get(node));
    }
    for (int link = 0; link < links.size(); link++) {
      cells[nodeCount + link] = contents.empty;
    }
    cells[budgetPlace()] = budgets.number(system.purse());
  }

  /// Decodes a state vector to the system's global state.
  S state(int[] cells) {
    var contentOfLinks = new ArrayList<List<M>>();
    for (int link = 0; link < links.size(); link++) {
      contentOfLinks.add(messages(cells[nodeCount + link]));
    }
    return system.state(nodes(cells), contentOfLinks, budgets.value(cells[budgetPlace()]));
  }

  List<M> messages(int content) {
    return contents.value(content).stream().map(messages::value).toList();
  }

  private List<N> nodes(int[] cells) {
    var nodes = new ArrayList<N>();
    for (int node = 0; node < nodeCount; node++) {
      nodes.add(value(node, cells[node]));
    }
    return nodes;
  }

  N value(int node, int number) {
    return values.get(node).value(number);
  }

  /// Whether no channel holds a message, apart from channels that their receiver ignores.
  boolean linksAreEmpty(int[] cells) {
    for (int link = 0; link < links.size(); link++) {
      if (!isEmpty(cells[nodeCount + link]) && !ignores(link, cells)) {
        return false;
      }
    }
    return true;
  }

  private boolean ignores(int link, int[] cells) {
    int node = links.get(link).to();
    return system.ignores(link, value(node, cells[node]));
  }

  E event(int number) {
    return events.value(number);
  }

  String action(int event) {
    return system.action(event(event));
  }

  boolean isEmpty(int content) {
    return content == contents.empty;
  }

  LinkContents.Inbox inbox(int link, int content) {
    return contents.inbox(content, skips(link));
  }

  boolean skips(int link) {
    return links.get(link).skips();
  }

  /// Returns the moves that a node can take without receiving a message. `number` is the id of the
  /// node's value.
  PackedMoves moves(int node, int number) {
    var known = moves.get(node).get(number);
    return known != null ? known : moves.get(node).get(number, () -> firstMoves(node, number));
  }

  /// Returns the node's spontaneous moves if they are already cached, or else null.
  @Nullable PackedMoves knownMoves(int node, int number) {
    return moves.get(node).get(number);
  }

  private PackedMoves firstMoves(int node, int number) {
    var value = value(node, number);
    var failure = system.failure(value).orElse(null);
    return packAll(node, Trigger.NO_LINK, failure, () -> system.moves(node, value));
  }

  /// Returns the transitions that a channel's receiver can take when it receives a given message.
  ///
  /// @param number the id of the receiver's local state
  /// @param offer an id that encodes the message and its position in the channel; see
  ///   [LinkContents]
  PackedMoves receive(int link, int number, int offer) {
    var table = receipts.get(link);
    int pair = table.pairs.number(number, offer);
    var known = table.results.get(pair);
    return known != null ? known : table.results.get(pair, () -> firstReceipt(link, number, offer));
  }

  /// Returns the result of [#receive] if it is already cached, or else null.
  @Nullable PackedMoves knownReceipt(int link, int number, int offer) {
    var table = receipts.get(link);
    int pair = table.pairs.find(PairTable.pair(number, offer));
    return pair == PairTable.ABSENT ? null : table.results.get(pair);
  }

  private PackedMoves firstReceipt(int link, int number, int offer) {
    int node = links.get(link).to();
    long taken = contents.offer(offer);
    var message = messages.value(PairTable.first(taken));
    int place = PairTable.second(taken);
    return packAll(
        node, link, null, () -> system.receive(link, value(node, number), message, place));
  }

  private PackedMoves packAll(
      int node, int link, @Nullable String failure, Supplier<List<Move<N, M, E>>> call) {
    try {
      var moves = call.get();
      return new PackedMoves(
          failure, null, packAll(node, link, moves, true), packAll(node, link, moves, false));
    } catch (Throwable e) {
      if (!catches(e)) {
        throw e;
      }
      return new PackedMoves(failure, Thrown.of("", e), new int[0], new int[0]);
    }
  }

  private int[] packAll(int node, int link, List<Move<N, M, E>> moves, boolean owed) {
    return moves.stream()
        .filter(move -> move.owed() == owed)
        .flatMapToInt(move -> pack(node, link, move))
        .toArray();
  }

  private IntStream pack(int node, int link, Move<N, M, E> move) {
    int event = events.number(move.event());
    int next = values.get(node).number(move.next());
    int[] effects = move.effects().stream().flatMapToInt(this::effect).toArray();
    boolean local = isLocal(node, move);
    int transitionClass = local ? transitionClass(node, link, event) : TransitionClasses.NONE;
    return PackedMoves.pack(move.cost(), event, next, local, transitionClass, effects);
  }

  private int transitionClass(int node, int link, int event) {
    return link == Trigger.NO_LINK ? classes.ofOwn(node, event) : link;
  }

  private boolean isLocal(int node, Move<N, M, E> move) {
    return system.failure(move.next()).isEmpty()
        && move.effects().stream().allMatch(effect -> isSentFrom(node, effect));
  }

  /// Whether `effect` sends a message on an outgoing channel of `node` whose receiver cannot skip
  /// messages ([Link#skips]). Channels that allow skipping are excluded, because a message sent on
  /// one can enable a transition of the receiver even while earlier messages are waiting.
  private boolean isSentFrom(int node, Effect<M> effect) {
    return effect instanceof Effect.Send<M>(int link, M unused)
        && links.get(link).from() == node
        && !skips(link);
  }

  private IntStream effect(Effect<M> effect) {
    return switch (effect) {
      case Effect.Send<M>(int link, M message) ->
          IntStream.of(nodeCount + link, messages.number(message));
      case Effect.Empty<M>(int link) -> IntStream.of(nodeCount + link, NO_MESSAGE);
      case Effect.Tell<M>(int other, Object note) -> IntStream.of(other, notes.number(note));
    };
  }

  /// Applies one effect of a transition, such as sending a message, to a node or channel. Returns
  /// the id of the new local state or channel contents.
  ///
  /// @param place the index of the node or channel in the state vector
  /// @param number the id of the old local state or channel contents
  /// @param given for a node, the id of the notification that it gets; for a channel, the id of the
  ///   message to append, or `NO_MESSAGE` to empty the channel
  int after(int place, int number, int given) {
    if (place < nodeCount) {
      return told(place, number, given);
    }
    return given == NO_MESSAGE ? contents.empty : contents.append(number, given);
  }

  private int told(int node, int number, int note) {
    var table = told.get(node);
    return table.results.get(table.pairs.number(number, note), () -> firstTold(node, number, note));
  }

  private int firstTold(int node, int number, int note) {
    return values.get(node).number(system.told(node, value(node, number), notes.value(note)));
  }

  /// Returns a bit set of the counters that are above zero in a budget. `number` is the budget's
  /// id.
  long affordable(int number) {
    return budgets.affordable(number);
  }

  /// Decrements one counter of a budget, and returns the resulting budget's id. `number` is the
  /// original budget's id, and `cost` is the counter's index.
  int pay(int number, int cost) {
    return budgets.pay(number, cost);
  }

  // Translating ids between the caches of two graphs.

  /// Decodes one element of a state vector, given its index (`place`) and its id (`number`). The
  /// result is a node value, a list of messages or the budget, depending on the index.
  Object valueAt(int place, int number) {
    if (place < nodeCount) {
      return value(place, number);
    }
    return place == budgetPlace() ? budgets.value(number) : messages(number);
  }

  /// Returns the id that encodes `value` at the index `place` of a state vector, or
  /// [Interner#ABSENT] if there is none.
  int numberAt(int place, Object value) {
    if (place < nodeCount) {
      return values.get(place).find(value);
    }
    return place == budgetPlace() ? budgets.find(value) : contentNumber((List<?>) value);
  }

  private int contentNumber(List<?> messages) {
    var numbers = new ArrayList<Integer>();
    for (var message : messages) {
      numbers.add(this.messages.find(Objects.requireNonNull(message)));
    }
    return contents.find(numbers);
  }

  int eventNumber(Object event) {
    return events.find(event);
  }

  /// Returns the id tables that a checkpoint must save. An entry in one table may refer only to
  /// entries of tables later in the list. Cached moves are not saved; they are recomputed on
  /// demand.
  List<AppendOnlyTable> savedTables(Encoding<N, M, E> encoding) {
    var savedTables = new ArrayList<AppendOnlyTable>();
    for (int cell = 1; cell < tree.places - 1; cell++) {
      savedTables.add(new SavedPairs(tree.table(cell)));
    }
    savedTables.add(contents.savedTable());
    savedTables.add(budgets.savedTable());
    values.forEach(
        each -> savedTables.add(new SavedValues<>(each, encoding::ofNode, encoding::node)));
    savedTables.add(new SavedValues<>(messages, encoding::ofMessage, encoding::message));
    savedTables.add(new SavedValues<>(events, encoding::ofEvent, encoding::event));
    return savedTables;
  }

  // Heap usage.

  List<Footprint> footprints() {
    return List.of(
        new Footprint("inner tables", tree.innerPairs(), tree.innerBytes()),
        new Footprint("node values", size(values), bytes(values)),
        new Footprint("messages", messages.size(), messages.bytes()),
        new Footprint("contents of links", contents.size(), contents.bytes()),
        new Footprint("events", events.size(), events.bytes()),
        steps());
  }

  private static long size(List<? extends Interner<?>> interners) {
    return interners.stream().mapToLong(Interner::size).sum();
  }

  private static long bytes(List<? extends Interner<?>> interners) {
    return interners.stream().mapToLong(Interner::bytes).sum();
  }

  /// Returns the heap usage of the cached moves and of the cached results of [NodeSystem#told].
  private Footprint steps() {
    var bytes = new LongAdder();
    var total = new LongAdder();
    Consumer<PackedMoves> count =
        each -> {
          total.add(each.count());
          bytes.add(each.bytes());
        };
    for (var column : moves) {
      column.forEach(count);
      bytes.add(column.bytes());
    }
    for (var table : receipts) {
      table.results.forEach(count);
      bytes.add(table.bytes());
    }
    for (var table : told) {
      total.add(table.size());
      bytes.add(table.bytes());
    }
    return new Footprint("steps of one node", total.sum(), bytes.sum());
  }
}
