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
import tern.checker.engine.MovePacker.Cause;
import tern.checker.engine.guard.Guard;
import tern.checker.engine.store.AppendOnlyTable;
import tern.checker.engine.store.Interner;
import tern.checker.engine.store.PagedArray;
import tern.checker.engine.store.PairTable;
import tern.checker.engine.store.VectorTree;

/// A memoised form of a [NodeSystem]. Each node value, message and event gets an integer id, and
/// the moves of each node value are computed once. Thread-safe.
///
/// A state is a vector of ids. Its elements are called places: one for each node, one for each
/// channel, and a last one for the remaining budget. A state machine is the exception: its places
/// are those of its [StateVectorCodec], and its moves are not cached.
final class TransitionCache<S, N, M, E> {
  final NodeSystem<S, N, M, E> system;

  /// Whether the system is a user's, whose values must be watched for changes in place.
  final boolean runsUserCode;

  private final boolean catching;
  private final List<Predicate<S>> bounds;

  /// Whether predicates on the global state are evaluated as [CachedPredicate]s.
  final boolean lazy;

  private final List<CachedPredicate<S>> cachedBounds;
  private final List<Channels.Start<N, M>> starts;
  private final int nodeCount;
  private final List<Link> links;
  private final List<Interner<N>> values = new ArrayList<>();
  private final Interner<M> messages;
  private final Interner<Object> notes;
  private final Interner<E> events;
  private final LinkContents contents;
  private final PagedArray<List<M>> decoded = new PagedArray<>();
  private final MovePacker<N, M, E> packer;
  private final BudgetTable budgets = new BudgetTable();
  private final List<PagedArray<PackedMoves>> moves = new ArrayList<>();
  private final List<Table<PackedMoves>> receipts = new ArrayList<>();
  private final List<Table<Integer>> told = new ArrayList<>();
  final VectorTree tree;
  final TransitionClasses classes;

  /// The encoding of a state machine's states, or null if each node has one place.
  final @Nullable StateVectorCodec<N> components;

  /// The [twins][tern.checker.engine.reflect.Details] that this cache has given one id.
  final MergedTwins twins = new MergedTwins();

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

  /// Creates an empty cache. If `catching` is set, a call of a user's protocol that throws yields
  /// no moves, and the exception becomes a violation.
  TransitionCache(NodeSystem<S, N, M, E> protocol, boolean catching) {
    this(protocol, catching, false);
  }

  /// Returns an empty cache that gives different ids to
  /// [twins][tern.checker.engine.reflect.Details].
  static <S, N, M, E> TransitionCache<S, N, M, E> apart(
      NodeSystem<S, N, M, E> protocol, boolean catching) {
    return new TransitionCache<>(protocol, catching, false, true);
  }

  /// Creates an empty cache that stores states by component if `isMachine` is set; see
  /// [StateMachines].
  TransitionCache(NodeSystem<S, N, M, E> protocol, boolean catching, boolean isMachine) {
    this(protocol, catching, isMachine, false);
  }

  private TransitionCache(
      NodeSystem<S, N, M, E> protocol, boolean catching, boolean isMachine, boolean apart) {
    this.system = Guard.withForeignSends(protocol);
    this.runsUserCode = Guard.runsUserCode(system);
    this.catching = catching && runsUserCode;
    this.bounds = Bounded.of(system);
    var merged = apart ? null : twins;
    this.messages = interner("a message");
    this.notes = interner("a note");
    this.events = interner("an event");
    var all = Channels.starts(system);
    this.starts = apart ? all : merge(all);
    this.nodeCount = starts.getFirst().nodes().size();
    this.links = List.copyOf(system.links());
    this.contents = new LinkContents(links, messages::value);
    for (int node = 0; node < nodeCount; node++) {
      values.add(
          runsUserCode
              ? Interner.<N>ofStates().withTwins("the state of " + system.name(node), merged)
              : new Interner<>());
      moves.add(new PagedArray<>());
      told.add(new Table<>());
    }
    if (runsUserCode) {
      messages.withTwins("a message", merged);
      notes.withTwins("a note", merged);
    }
    links.forEach(unused -> receipts.add(new Table<>()));
    classes = new TransitionClasses(nodeCount, links);
    packer = new MovePacker<>(system, links, values, messages, notes, events, contents, classes);
    components =
        isMachine ? new StateVectorCodec<>(starts.getFirst().nodes().getFirst(), twins) : null;
    tree =
        components == null
            ? VectorTree.of(nodeCount, links)
            : new VectorTree(components.places() / 2, components.places());
    lazy = runsUserCode && nodeCount > 1 && LazyState.suits(this);
    cachedBounds = bounds.stream().map(bound -> new CachedPredicate<>(this, bound)).toList();
  }

  /// Returns the initial states without their twins.
  private List<Channels.Start<N, M>> merge(List<Channels.Start<N, M>> all) {
    var unequal = new Interner<Object>().withTwins("an initial state", twins);
    return all.stream().filter(it -> unequal.size() == unequal.number(it)).toList();
  }

  /// Whether a channel that is a set may have dropped a message because it held its twin.
  boolean dropsTwins() {
    return messages.hasTwins() && links.stream().anyMatch(it -> it.kind() == Link.Kind.SET);
  }

  private <T> Interner<T> interner(String what) {
    return new Interner<>(runsUserCode ? what : null);
  }

  /// Throws an [InvalidProtocolException] if a value has changed since it was first seen.
  void requireUnchanged() {
    stored().forEach(Interner::requireUnchanged);
    List.of(messages, notes, events).forEach(Interner::requireUnchanged);
  }

  private List<? extends Interner<?>> stored() {
    return components == null ? values : components.values;
  }

  /// Whether an exception is to be recorded as a violation, rather than end the search.
  boolean catches(Throwable e) {
    return catching && Thrown.isViolation(e);
  }

  boolean isBounded() {
    return !bounds.isEmpty();
  }

  /// Whether a state is outside the system's [bounds][Bounded].
  boolean isOutside(int[] cells) {
    return isBounded()
        && (lazy
            ? !cachedBounds.stream().allMatch(bound -> bound.test(cells))
            : Bounded.excludes(bounds, state(cells)));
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
    if (components != null) {
      components.write(starts.get(start).nodes().getFirst(), cells, components.noParts());
      return;
    }
    for (int node = 0; node < nodeCount; node++) {
      cells[node] = values.get(node).number(starts.get(start).nodes().get(node));
    }
    for (int link = 0; link < links.size(); link++) {
      var sent = starts.get(start).links().get(link);
      cells[nodeCount + link] =
          sent.isEmpty()
              ? contents.empty
              : contents.number(sent.stream().map(messages::number).toList());
    }
    cells[budgetPlace()] = budgets.number(system.purse());
  }

  /// Decodes a state vector to the system's global state.
  S state(int[] cells) {
    if (components != null) {
      return StateMachines.state(system, nodes(cells).getFirst());
    }
    var contentOfLinks = new ArrayList<List<M>>();
    for (int link = 0; link < links.size(); link++) {
      contentOfLinks.add(messages(cells[nodeCount + link]));
    }
    return system.state(nodes(cells), contentOfLinks, budgets.value(cells[budgetPlace()]));
  }

  /// Like [#messages], but decodes each sequence only once.
  List<M> cachedMessages(int content) {
    var known = decoded.get(content);
    return known != null ? known : decoded.get(content, () -> messages(content));
  }

  List<Integer> budget(int number) {
    return budgets.value(number);
  }

  List<M> messages(int content) {
    return contents.value(content).stream().map(messages::value).toList();
  }

  List<N> nodes(int[] cells) {
    if (components != null) {
      return List.of(components.read(cells, components.noParts()));
    }
    var nodes = new ArrayList<N>();
    for (int node = 0; node < nodeCount; node++) {
      nodes.add(value(node, cells[node]));
    }
    return nodes;
  }

  N value(int node, int number) {
    return values.get(node).value(number);
  }

  /// Whether no message is in flight. A message does not count if its receiver ignores the channel,
  /// or if it stays in a set and enables no weakly fair move.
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
    return system.ignores(link, value(node, cells[node]))
        || (links.get(link).kind() == Link.Kind.SET
            && IntStream.of(inbox(link, cells[nodeCount + link]).offers())
                .allMatch(offer -> receive(link, cells[node], offer).owed().length == 0));
  }

  E event(int number) {
    return events.value(number);
  }

  /// Returns an event's id, and assigns one if it has none.
  int number(E event) {
    return events.number(event);
  }

  String action(int event) {
    return system.action(event(event));
  }

  boolean isEmpty(int content) {
    return content == contents.empty;
  }

  LinkContents.Inbox inbox(int link, int content) {
    return contents.inbox(link, content);
  }

  /// Returns the sender of a message in a channel. `offer` is an id from [#inbox].
  int sender(int link, int offer) {
    var channel = links.get(link);
    return channel.isInbox()
        ? channel.sender(messages.value(contents.message(offer)))
        : channel.from();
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
    return packAll(new Cause(node, Trigger.NO_LINK, 0), failure, () -> system.moves(node, value));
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
    var message = messages.value(contents.message(offer));
    int place = contents.place(offer);
    return packAll(
        new Cause(node, link, offer),
        null,
        () -> system.receive(link, value(node, number), message, place));
  }

  private PackedMoves packAll(
      Cause cause, @Nullable String failure, Supplier<List<Move<N, M, E>>> call) {
    try {
      return packer.pack(cause, failure, call.get());
    } catch (Throwable e) {
      if (!catches(e)) {
        throw e;
      }
      return new PackedMoves(failure, Thrown.ofProtocol(e), new int[0], new int[0]);
    }
  }

  /// Applies one effect of a transition, such as sending a message, to a node or channel. Returns
  /// the id of the new local state or channel contents.
  ///
  /// @param place the index of the node or channel in the state vector
  /// @param number the id of the old local state or channel contents
  /// @param given for a node, the id of the notification that it gets; for a channel, an id from
  ///   [LinkContents#effect]
  int after(int place, int number, int given) {
    return place < nodeCount ? told(place, number, given) : contents.after(number, given);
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

  /// Like [#numberAt], but assigns an id to a value that has none.
  @SuppressWarnings("unchecked") // the caller passes the kind of value that `valueAt` returns
  int intern(int place, Object value) {
    if (place < nodeCount) {
      return values.get(place).number((N) value);
    }
    return place == budgetPlace()
        ? budgets.number((List<Integer>) value)
        : contents.number(((List<M>) value).stream().map(messages::number).toList());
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
        new Footprint("node values", size(stored()), bytes(stored())),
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
