package tern.engine.moves;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Bounded;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.engine.moves.MovePacker.Cause;
import tern.engine.store.Footprint;
import tern.engine.store.PagedArray;
import tern.engine.store.PairTable;
import tern.engine.store.VectorTree;
import tern.engine.system.Channels;
import tern.engine.system.Guard;
import tern.engine.system.MergedValues;
import tern.engine.system.NumberedMachine;
import tern.engine.system.OnException;
import tern.engine.system.PropertyGuard;
import tern.engine.system.Question;
import tern.engine.system.StateMachines;
import tern.engine.system.Thrown;
import tern.engine.system.Trusted;
import tern.engine.usercode.Watchdog;

/// A memoised form of a [NodeSystem]: the moves of each node value are computed once. Values are
/// represented by their ids in the [IdTables]. Thread-safe.
///
/// A state is a vector of ids. Its elements are called places: one for each node, one for each
/// channel, and a last one for the remaining budget. A state machine is the exception: its places
/// are those of its [StateVectorCodec], and its moves are not cached. The places of a
/// [NumberedMachine] are its own numbers.
///
/// A deliverable is an id for a message that a receiver can take next, together with its position
/// in the channel; see [#inbox]. A note is what one node tells another; see `Effect.Tell`.
public final class TransitionCache<S, N, M, E> {
  public final NodeSystem<S, N, M, E> system;

  /// Whether the system is a user's, whose values must be watched for changes in place.
  public final boolean runsUserCode;

  /// Whether an exception from the system becomes a violation.
  private final boolean catching;

  private final List<Predicate<S>> bounds;

  /// Whether predicates on the global state are evaluated as [CachedPredicate]s.
  final boolean cachesPredicates;

  private final List<CachedPredicate<S>> cachedBounds;
  private final List<Channels.Start<N, M>> initialStates;
  private final int nodeCount;
  private final List<Link> links;
  public final IdTables<N, M, E> ids;
  private final LinkContents contents;

  /// The messages of each channel content that has been decoded.
  private final PagedArray<List<M>> decoded;

  private final MovePacker<N, M, E> packer;
  private final BudgetTable budgets;

  /// For each node, its own moves by the id of its value.
  private final List<PagedArray<PackedMoves>> ownMoves;

  /// For each channel, the receiver's moves by the ids of its value and of a deliverable.
  private final List<Memo<PackedMoves>> receipts;

  /// For each node, the id of its next value by the ids of its value and of a note.
  private final List<Memo<Integer>> afterNotes;

  public final VectorTree tree;
  final TransitionClasses classes;

  /// The encoding of a state machine's states, or null if each node has one place.
  public final @Nullable StateVectorCodec<N> machineCodec;

  /// The tables for a [NumberedMachine], or null for any other system.
  public final @Nullable NumberedStates<S, E> numbered;

  /// The equal but [distinguishable][tern.engine.reflect.Details] values that this cache has given
  /// one id.
  public final MergedValues mergedValues;

  /// The renamings of a search under symmetry reduction, or null.
  public final @Nullable RenamingCache<?> renamings;

  /// The reduction of a search without stale messages, or null.
  public final @Nullable Round round;

  /// A memo table whose keys are pairs of ids.
  private static final class Memo<T> {
    private final PairTable pairs = new PairTable();
    private final PagedArray<T> results = new PagedArray<>();

    int size() {
      return pairs.size();
    }

    long bytes() {
      return pairs.bytes() + results.bytes();
    }
  }

  /// The treatment of equal but distinguishable values.
  private enum EqualValues {
    MERGED,
    APART
  }

  /// Returns an empty cache with one place for each node.
  public static <S, N, M, E> TransitionCache<S, N, M, E> byNode(
      NodeSystem<S, N, M, E> protocol, OnException onException) {
    return new TransitionCache<>(
        protocol,
        onException,
        /* byComponent= */ false,
        EqualValues.MERGED,
        /* standIns= */ List.of());
  }

  /// Like [#byNode], but stores a [NumberedMachine]'s own vectors, or else states by component
  /// where [StateMachines#applyTo] allows it.
  public static <S, N, M, E> TransitionCache<S, N, M, E> forQuestions(
      NodeSystem<S, N, M, E> protocol, List<Question<S, N>> questions, OnException onException) {
    var machine = StateMachines.numbered(protocol, questions);
    if (machine != null) {
      return new TransitionCache<>(protocol, onException, machine);
    }
    return new TransitionCache<>(
        protocol,
        onException,
        StateMachines.applyTo(protocol, questions),
        EqualValues.MERGED,
        /* standIns= */ List.of());
  }

  /// Like [#byNode], but gives different ids to equal but distinguishable values.
  public static <S, N, M, E> TransitionCache<S, N, M, E> apart(
      NodeSystem<S, N, M, E> protocol, OnException onException) {
    return new TransitionCache<>(
        protocol,
        onException,
        /* byComponent= */ false,
        EqualValues.APART,
        /* standIns= */ List.of());
  }

  /// Returns an empty cache like this one, which gives different ids to distinguishable values.
  public TransitionCache<S, N, M, E> apart() {
    return apartBut(List.of());
  }

  /// Like [#apart()], but of several equal messages, the last that this cache has seen stands for
  /// all.
  public TransitionCache<S, N, M, E> apartWithLastMessages() {
    return apartBut(messages().reversed());
  }

  private TransitionCache<S, N, M, E> apartBut(List<M> standIns) {
    var onException = catching ? OnException.RECORD : OnException.RETHROW;
    return new TransitionCache<>(system, onException, isMachine(), EqualValues.APART, standIns);
  }

  private TransitionCache(
      NodeSystem<S, N, M, E> protocol,
      OnException onException,
      boolean byComponent,
      EqualValues equalValues,
      List<M> standIns) {
    this.decoded = new PagedArray<>();
    this.ownMoves = new ArrayList<>();
    this.receipts = new ArrayList<>();
    this.afterNotes = new ArrayList<>();
    this.mergedValues = new MergedValues();
    this.round = null;
    this.numbered = null;
    this.system = Guard.withForeignSends(protocol);
    this.runsUserCode = Guard.runsUserCode(system);
    this.catching = isCatching(system, onException);
    this.bounds = Bounded.of(system);
    var all = Channels.starts(system);
    boolean merges = equalValues == EqualValues.MERGED;
    var unequal = merges && all.size() > 1 ? mergeEqual(all) : all;
    var firstNodes = unequal.getFirst().nodes();
    this.nodeCount = firstNodes.size();
    this.links = List.copyOf(system.links());
    ids = new IdTables<>(system, nodeCount, links, merges ? mergedValues : null, standIns);
    if (runsUserCode && hasSetChannel()) { // a set may have refused some at the start
      IntStream.range(0, system.starts().size())
          .mapToObj(system::inFlightAtStart)
          .flatMap(List::stream)
          .forEach(it -> ids.messages.intern(it.message()));
    }
    contents = ids.contents;
    budgets = ids.budgets;
    for (int node = 0; node < nodeCount; node++) {
      ownMoves.add(new PagedArray<>());
      afterNotes.add(new Memo<>());
    }
    links.forEach(_ -> receipts.add(new Memo<>()));
    classes = new TransitionClasses(nodeCount, links);
    packer = new MovePacker<>(system, links, ids, classes);
    if (byComponent) {
      machineCodec = new StateVectorCodec<>(firstNodes.getFirst(), merges ? mergedValues : null);
      tree = new VectorTree(machineCodec.places() / 2, machineCodec.places());
    } else {
      machineCodec = null;
      tree = treeByNode(nodeCount, links);
    }
    renamings =
        system instanceof Guard<S, N, M, E> it && it.symmetry != null
            ? new RenamingCache<>(it.symmetry, this)
            : null;
    initialStates = renamings == null ? unequal : inequivalent(unequal);
    cachesPredicates =
        runsUserCode && nodeCount > 1 && LazyState.isSupportedBy(system, nodeCount, links.size());
    cachedBounds =
        bounds.stream().map(bound -> CachedPredicate.of(this, "a bound", bound)).toList();
  }

  private TransitionCache(
      NodeSystem<S, N, M, E> system, OnException onException, NumberedMachine<S, E> machine) {
    this.system = system;
    this.runsUserCode = false;
    this.catching = isCatching(system, onException);
    this.bounds = Bounded.of(system);
    this.nodeCount = 1;
    this.links = List.of();
    this.mergedValues = new MergedValues();
    this.ids = new IdTables<>(system, nodeCount, links, mergedValues, /* standIns= */ List.of());
    this.numbered = new NumberedStates<>(machine);
    this.tree = NumberedStates.tree(machine.width());
    // The rest is for nodes and channels.
    this.contents = ids.contents;
    this.budgets = ids.budgets;
    this.classes = new TransitionClasses(nodeCount, links);
    this.packer = new MovePacker<>(system, links, ids, classes);
    this.cachesPredicates = false;
    this.cachedBounds = List.of();
    this.initialStates = List.of();
    this.decoded = new PagedArray<>();
    this.ownMoves = List.of();
    this.receipts = List.of();
    this.afterNotes = List.of();
    this.machineCodec = null;
    this.renamings = null;
    this.round = null;
  }

  private static boolean isCatching(NodeSystem<?, ?, ?, ?> system, OnException onException) {
    boolean throwsViolations =
        Guard.runsUserCode(system) || (system instanceof Trusted it && it.throwsViolations());
    return onException == OnException.RECORD && throwsViolations;
  }

  /// Returns a cache for a round, which stores its own states, but shares everything else.
  public TransitionCache<S, N, M, E> reducedBy(Round round) {
    return new TransitionCache<>(this, round);
  }

  private TransitionCache(TransitionCache<S, N, M, E> shared, Round round) {
    this.round = round;
    this.tree = treeByNode(shared.nodeCount, shared.links);
    this.system = shared.system;
    this.runsUserCode = shared.runsUserCode;
    this.catching = shared.catching;
    this.bounds = shared.bounds;
    this.cachesPredicates = shared.cachesPredicates;
    this.cachedBounds = shared.cachedBounds;
    this.initialStates = shared.initialStates;
    this.nodeCount = shared.nodeCount;
    this.links = shared.links;
    this.ids = shared.ids;
    this.contents = shared.contents;
    this.decoded = shared.decoded;
    this.packer = shared.packer;
    this.budgets = shared.budgets;
    this.ownMoves = shared.ownMoves;
    this.receipts = shared.receipts;
    this.afterNotes = shared.afterNotes;
    this.classes = shared.classes;
    this.machineCodec = shared.machineCodec;
    this.numbered = shared.numbered;
    this.mergedValues = shared.mergedValues;
    this.renamings = shared.renamings;
  }

  /// Returns an empty tree with one place for each node and each channel, and one for the budget.
  /// With inboxes, each node forms a group with its incoming channels, as one step changes both.
  /// Otherwise all nodes form one group, so that [VectorTree#left] identifies their values.
  private static VectorTree treeByNode(int nodes, List<Link> links) {
    int budgetPlace = nodes + links.size();
    if (links.stream().noneMatch(Link::isInbox)) {
      return new VectorTree(nodes, budgetPlace + 1);
    }
    var groups = new ArrayList<List<Integer>>();
    for (int node = 0; node < nodes; node++) {
      groups.add(new ArrayList<>(List.of(node)));
    }
    for (int link = 0; link < links.size(); link++) {
      groups.get(links.get(link).to()).add(nodes + link);
    }
    groups.add(List.of(budgetPlace));
    return new VectorTree(groups);
  }

  /// Returns the first of each group of equal initial states.
  private List<Channels.Start<N, M>> mergeEqual(List<Channels.Start<N, M>> all) {
    var unequal = Interner.<Object>ofUser("a state", "an initial state", mergedValues);
    var firsts = new ArrayList<Channels.Start<N, M>>();
    for (var start : all) {
      Watchdog.noteProgress();
      boolean isNew = unequal.intern(start) == firsts.size(); // ids are consecutive
      if (isNew) {
        firsts.add(start);
      }
    }
    return firsts;
  }

  /// Returns the first of the initial states that share each representative.
  private List<Channels.Start<N, M>> inequivalent(List<Channels.Start<N, M>> all) {
    var seen = new HashSet<List<Integer>>();
    return all.stream().filter(it -> seen.add(IntStream.of(vector(it)).boxed().toList())).toList();
  }

  /// Whether states are those of a state machine, and are stored by component.
  public boolean isMachine() {
    return machineCodec != null || numbered != null;
  }

  /// Returns the tables of a [NumberedMachine] of which only the first state of each class is
  /// stored, or null.
  public @Nullable NumberedStates<S, E> reduced() {
    return numbered != null && numbered.isReduced() ? numbered : null;
  }

  /// Whether equal but distinguishable values have been given one id.
  public boolean hasMerged() {
    return !mergedValues.isEmpty();
  }

  /// Whether a channel that is a set may have refused a message because it held an equal but
  /// distinguishable one. This cache must keep such values apart.
  public boolean mayHaveRefusedMessages() {
    return hasSetChannel() && Set.copyOf(messages()).size() < ids.messages.size();
  }

  private List<M> messages() {
    return IntStream.range(0, ids.messages.size()).mapToObj(ids.messages::value).toList();
  }

  public boolean hasSetChannel() {
    return links.stream().anyMatch(it -> it.kind() == Link.Kind.SET);
  }

  /// Throws an `InvalidProtocolException` if a value has changed since it was first seen.
  public void requireUnchanged() {
    nodeValues().forEach(Interner::requireUnchanged);
    List.of(ids.messages, ids.notes, ids.events).forEach(Interner::requireUnchanged);
  }

  /// Returns the id table of each node, or of each component of a state machine.
  public List<? extends Interner<?>> nodeValues() {
    return machineCodec == null ? ids.values : machineCodec.values;
  }

  /// Whether an exception is to be recorded as a violation, rather than end the search.
  public boolean catches(Throwable e) {
    return catching && Thrown.isViolation(e) && !isInterrupted();
  }

  /// Whether a [NumberedMachine] throws because its thread has been interrupted.
  public boolean isInterrupted() {
    return numbered != null && Thread.currentThread().isInterrupted();
  }

  public boolean isBounded() {
    return !bounds.isEmpty();
  }

  /// Whether a state is outside the system's [bounds][Bounded].
  public boolean isOutside(int[] cells) {
    if (!isBounded()) {
      return false;
    }
    return cachesPredicates
        ? !cachedBounds.stream().allMatch(bound -> bound.test(cells))
        : PropertyGuard.excludes(bounds, state(cells));
  }

  /// Returns the name of a state's fatal failure, or null, without computing any move.
  @Nullable String failure(int[] cells) {
    return nodes(cells).stream()
        .flatMap(value -> system.failure(value).stream())
        .findFirst()
        .orElse(null);
  }

  public int nodeCount() {
    return nodeCount;
  }

  public List<Link> links() {
    return links;
  }

  /// Returns the place of a channel in a state vector. The place of a node is its index.
  public int linkPlace(int link) {
    return nodeCount + link;
  }

  /// Returns the place of the budget in a state vector. Not for a state machine.
  public int budgetPlace() {
    return ids.budgetPlace();
  }

  /// Returns the number of distinct initial states.
  public int starts() {
    return numbered != null ? numbered.starts.size() : initialStates.size();
  }

  /// Writes the vector of the initial state with index `start` to the beginning of `cells`.
  public void initial(int start, int[] cells) {
    if (numbered != null) {
      Watchdog.noteProgress();
      int[] vector = numbered.starts.get(start);
      Arrays.fill(cells, 0, tree.places, 0);
      System.arraycopy(vector, 0, cells, 0, vector.length);
    } else if (machineCodec != null) {
      Watchdog.noteProgress();
      machineCodec.write(
          initialStates.get(start).nodes().getFirst(), cells, machineCodec.noParts());
    } else {
      System.arraycopy(vector(initialStates.get(start)), 0, cells, 0, tree.places);
    }
  }

  /// Returns the vector of an initial state, or of its representative under symmetry.
  private int[] vector(Channels.Start<N, M> start) {
    int[] cells = realVector(start);
    return renamings == null ? cells : renamings.representative(cells);
  }

  /// Returns the vector of the initial state with index `start`, and not of its representative.
  public int[] realInitial(int start) {
    return realVector(initialStates.get(start));
  }

  private int[] realVector(Channels.Start<N, M> start) {
    Watchdog.noteProgress();
    int[] cells = new int[tree.places];
    for (int node = 0; node < nodeCount; node++) {
      cells[node] = ids.values.get(node).intern(start.nodes().get(node));
    }
    for (int link = 0; link < links.size(); link++) {
      var sent = start.links().get(link);
      int place = linkPlace(link);
      cells[place] = sent.isEmpty() ? contents.empty : ids.intern(place, sent);
    }
    cells[budgetPlace()] = budgets.intern(system.purse());
    return cells;
  }

  /// Decodes a state vector to the system's global state.
  public S state(int[] cells) {
    if (numbered != null) {
      return numbered.state(cells);
    }
    if (machineCodec != null) {
      return StateMachines.state(system, nodes(cells).getFirst());
    }
    var contentOfLinks = new ArrayList<List<M>>();
    for (int link = 0; link < links.size(); link++) {
      contentOfLinks.add(ids.messagesIn(cells[linkPlace(link)]));
    }
    return system.state(nodes(cells), contentOfLinks, budgets.value(cells[budgetPlace()]));
  }

  /// Like [IdTables#messagesIn], but decodes each sequence only once.
  List<M> cachedMessages(int content) {
    var known = decoded.get(content);
    return known != null ? known : decoded.get(content, () -> ids.messagesIn(content));
  }

  public List<Integer> budget(int id) {
    return budgets.value(id);
  }

  public List<N> nodes(int[] cells) {
    if (machineCodec != null) {
      return List.of(machineCodec.read(cells, machineCodec.noParts()));
    }
    var nodes = new ArrayList<N>();
    for (int node = 0; node < nodeCount; node++) {
      nodes.add(value(node, cells[node]));
    }
    return Collections.unmodifiableList(nodes);
  }

  public N value(int node, int valueId) {
    return ids.values.get(node).value(valueId);
  }

  /// Whether no message is in flight. A message does not count if its receiver ignores the channel,
  /// or if it stays in a set and enables no weakly fair move.
  public boolean linksAreEmpty(int[] cells) {
    for (int link = 0; link < links.size(); link++) {
      if (!isEmpty(cells[linkPlace(link)]) && !ignores(link, cells)) {
        return false;
      }
    }
    return true;
  }

  /// Whether the messages in a channel do not count as in flight.
  private boolean ignores(int link, int[] cells) {
    int receiver = links.get(link).to();
    if (system.ignores(link, value(receiver, cells[receiver]))) {
      return true;
    }
    return links.get(link).kind() == Link.Kind.SET
        && IntStream.of(inbox(link, cells[linkPlace(link)]).deliverables())
            .noneMatch(message -> receive(link, cells[receiver], message).fair().length > 0);
  }

  public E event(int id) {
    return numbered != null ? numbered.machine.event(id) : ids.events.value(id);
  }

  /// Returns an event's id, and assigns one if it has none.
  public int eventId(E event) {
    return ids.events.intern(event);
  }

  public String action(int event) {
    return system.action(event(event));
  }

  /// Whether an id of channel contents stands for no message.
  public boolean isEmpty(int content) {
    return content == contents.empty;
  }

  /// Returns the messages that the receiver can take next from a channel with these contents.
  public LinkContents.Inbox inbox(int link, int content) {
    return contents.inbox(link, content);
  }

  /// Returns the sender of a message in a channel.
  public int sender(int link, int deliverable) {
    var channel = links.get(link);
    return channel.isInbox()
        ? channel.sender(ids.messages.value(contents.message(deliverable)))
        : channel.from();
  }

  /// Returns [Link#skips] of a channel.
  public boolean skips(int link) {
    return links.get(link).skips();
  }

  /// Returns the moves that a node can take without receiving a message.
  PackedMoves moves(int node, int valueId) {
    var known = ownMoves.get(node).get(valueId);
    return known != null
        ? known
        : ownMoves.get(node).get(valueId, () -> computeMoves(node, valueId));
  }

  /// Returns the node's spontaneous moves if they are already cached, or else null.
  @Nullable PackedMoves knownMoves(int node, int valueId) {
    return ownMoves.get(node).get(valueId);
  }

  private PackedMoves computeMoves(int node, int valueId) {
    var value = value(node, valueId);
    var failure = system.failure(value).orElse(null);
    return packAll(Cause.ofOwnMoves(node), failure, () -> system.moves(node, value));
  }

  /// Returns the moves that a channel's receiver can take when it receives a deliverable message.
  PackedMoves receive(int link, int valueId, int deliverable) {
    var table = receipts.get(link);
    int pair = table.pairs.intern(valueId, deliverable);
    var known = table.results.get(pair);
    return known != null
        ? known
        : table.results.get(pair, () -> computeReceipt(link, valueId, deliverable));
  }

  /// Returns the result of [#receive] if it is already cached, or else null.
  @Nullable PackedMoves knownReceipt(int link, int valueId, int deliverable) {
    var table = receipts.get(link);
    int pair = table.pairs.find(PairTable.pair(valueId, deliverable));
    return pair == PairTable.ABSENT ? null : table.results.get(pair);
  }

  private PackedMoves computeReceipt(int link, int valueId, int deliverable) {
    return packAll(
        new Cause(links.get(link).to(), link, deliverable),
        /* failure= */ null,
        () -> callReceive(link, valueId, deliverable));
  }

  /// Calls [NodeSystem#receive], without using the cache.
  public List<Move<N, M, E>> callReceive(int link, int valueId, int deliverable) {
    var message = ids.messages.value(contents.message(deliverable));
    var value = value(links.get(link).to(), valueId);
    return system.receive(link, value, message, contents.position(deliverable));
  }

  /// Returns one move in the layout of [PackedMoves].
  public int[] pack(Cause cause, Move<N, M, E> move) {
    return packer.packAll(cause, List.of(move), _ -> true);
  }

  /// Packs the moves that `call` returns, or its exception if that counts as a violation.
  private PackedMoves packAll(
      Cause cause, @Nullable String failure, Supplier<List<Move<N, M, E>>> call) {
    try {
      return packer.pack(cause, failure, call.get());
    } catch (Throwable e) {
      if (!catches(e)) {
        throw e;
      }
      return PackedMoves.ofException(failure, Thrown.ofProtocol(e));
    }
  }

  /// Applies one effect of a transition, such as sending a message, to a node or channel. Returns
  /// the id of the new local state or channel contents.
  ///
  /// @param place the index of the node or channel in the state vector
  /// @param id the id of the old local state or channel contents
  /// @param effect for a node, the id of the note that it is told; for a channel, an id from
  ///   [LinkContents#effect]
  public int after(int place, int id, int effect) {
    return place < nodeCount ? afterNote(place, id, effect) : contents.after(id, effect);
  }

  private int afterNote(int node, int valueId, int note) {
    var table = afterNotes.get(node);
    return table.results.get(
        table.pairs.intern(valueId, note), () -> computeAfterNote(node, valueId, note));
  }

  private int computeAfterNote(int node, int valueId, int note) {
    var next = system.told(node, value(node, valueId), ids.notes.value(note));
    return ids.values.get(node).intern(next);
  }

  /// Returns a bit set of the counters that are above zero in a budget.
  public long affordable(int budgetId) {
    return budgets.affordable(budgetId);
  }

  /// Decrements one counter of a budget, and returns the resulting budget's id.
  public int pay(int budgetId, int counter) {
    return budgets.pay(budgetId, counter);
  }

  /// Returns the heap usage of the cached moves and of the cached results of [NodeSystem#told].
  public Footprint footprint() {
    var bytes = new LongAdder();
    var total = new LongAdder();
    Consumer<PackedMoves> count =
        each -> {
          total.add(each.count());
          bytes.add(each.bytes());
        };
    for (var column : ownMoves) {
      column.forEach(count);
      bytes.add(column.bytes());
    }
    for (var table : receipts) {
      table.results.forEach(count);
      bytes.add(table.bytes());
    }
    for (var table : afterNotes) {
      total.add(table.size());
      bytes.add(table.bytes());
    }
    return new Footprint("steps of one node", total.sum(), bytes.sum());
  }
}
