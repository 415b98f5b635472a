package tern.ceph.model.invariants;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tern.ceph.codec.StateMask;
import tern.ceph.model.file.SpecProperties.Named;
import tern.checker.value.Bool;
import tern.checker.value.Value;
import tern.engine.system.ProjectedTest;
import tern.kernel.cluster.Cluster;
import tern.tla.tlc.SpecService;
import tern.tla.wire.Placeholder;

/// Decides one of a user's invariants with TLC, and caches the answers. Thread-safe.
///
/// TLC receives each state through a [StateMask], which at first hides everything. If TLC needs a
/// hidden part, it names that part instead of answering, and the mask shows it from then on. An
/// answer therefore applies to every state that looks the same through the mask.
///
/// Earlier masks are tried first. An invariant often needs most of its fields only in a few states,
/// such as those with a certain message in flight.
final class OwnInvariant implements ProjectedTest<Cluster> {
  /// The number of answers from which an earlier mask is kept. Others were only a step to the next.
  private static final int MIN_ANSWERS_TO_KEEP = 8;

  /// The memory that the engine may spend on remembering the result of one test.
  private static final int BYTES_PER_RESULT = 64;

  /// The answer for a masked state on which TLC has failed without naming a hidden part.
  private static final Value FAILED = Value.of("failed");

  private final Named named;
  private final ConditionWatch conditions;
  private final InvariantQuery query;
  private final long maxBytes;
  private final LongAdder resultBytes = new LongAdder();

  private volatile Caches caches = new Caches(List.of(new AnswerCache(StateMask.HIDING_ALL)));

  /// The caches, of which each has a mask that shows more than those before it.
  ///
  /// An instance is also the [#projection]. The engine compares projections by identity, and reuses
  /// its results only until `caches` is another instance.
  private static final class Caches implements ToIntFunction<Cluster> {
    final List<AnswerCache> all;

    Caches(List<AnswerCache> all) {
      this.all = all;
    }

    StateMask widest() {
      return all.getLast().mask();
    }

    @Override
    public int applyAsInt(Cluster cluster) {
      return all.getLast().id(cluster);
    }
  }

  /// The limits of the cache.
  ///
  /// @param maxBytes the size of the masked states at which the cache is emptied
  /// @param window the number of TLC's evaluations over which the cache's benefit is measured
  record Tuning(long maxBytes, int window) {
    static final Tuning DEFAULT = new Tuning(128L << 20, 5_000);
  }

  /// Creates an invariant that TLC has not evaluated.
  ///
  /// @param modules the user's modules, whose conditions are watched
  OwnInvariant(
      Named named,
      Set<String> modules,
      Supplier<SpecService> tlc,
      Consumer<String> notes,
      Tuning tuning) {
    this.named = named;
    this.conditions = new ConditionWatch(named.name(), modules);
    this.query = new InvariantQuery(named, conditions, tlc, notes, tuning.window());
    this.maxBytes = tuning.maxBytes();
  }

  Named named() {
    return named;
  }

  ConditionWatch conditions() {
    return conditions;
  }

  @Override
  public ToIntFunction<Cluster> projection() {
    return caches;
  }

  @Override
  public void countReuse() {
    query.countState();
  }

  /// Like [#holds], but false where TLC cannot evaluate the invariant. A search then finds a trace
  /// to that state, as it does to a violation.
  @Override
  public boolean test(Cluster cluster) {
    resultBytes.add(BYTES_PER_RESULT);
    try {
      return holds(cluster);
    } catch (UnevaluableException _) {
      invalidateEngineResults(); // the error may depend on a hidden part
      return false;
    }
  }

  /// Whether the invariant is true in a state.
  ///
  /// @throws UnevaluableException if it is neither true nor false there
  boolean holds(Cluster cluster) {
    query.countState();
    forgetIfFull();
    while (true) {
      var known = caches;
      var answer = FAILED;
      for (var cache : known.all) {
        answer = cache.answer(cluster, this::evaluateMasked);
        if (answer instanceof Bool) {
          return answer.equals(Bool.TRUE);
        }
      }
      var needed = Placeholder.name(answer);
      if (needed.isEmpty()) {
        return holdsAfterFailure(known.widest(), cluster);
      }
      widen(mask -> mask.showing(needed.get()));
    }
  }

  Optional<String> failingPart(Cluster cluster) {
    return query.failingPart(StateMask.SHOWING_ALL.encode(cluster));
  }

  /// Decides the invariant on the whole state after TLC has failed without naming a hidden part, as
  /// it does in arithmetic. Then hides each part on its own, and shows those that TLC needs.
  ///
  /// @throws UnevaluableException if TLC also fails on the whole state
  private boolean holdsAfterFailure(StateMask mask, Cluster cluster) {
    boolean holds = query.decide(StateMask.SHOWING_ALL.encode(cluster));
    var needed =
        mask.hiddenPaths().stream()
            .filter(
                it -> !(evaluateMasked(StateMask.hidingOnly(it).encode(cluster)) instanceof Bool))
            .toList();
    if (needed.isEmpty()) {
      widen(_ -> StateMask.SHOWING_ALL);
    }
    needed.forEach(path -> widen(it -> it.showing(path)));
    return holds;
  }

  private synchronized void widen(UnaryOperator<StateMask> change) {
    var widest = caches.widest();
    var wider = change.apply(widest);
    if (!wider.equals(widest)) { // another thread may have needed the same part
      var kept = caches.all.stream().filter(it -> it.answers() >= MIN_ANSWERS_TO_KEEP);
      caches = new Caches(Stream.concat(kept, Stream.of(new AnswerCache(wider))).toList());
    }
  }

  /// Keeps the engine from applying the latest result to other states, by giving it a new
  /// projection. TLC's answers stay cached.
  private synchronized void invalidateEngineResults() {
    caches = new Caches(caches.all);
  }

  private boolean isFull() {
    long states = caches.all.stream().mapToLong(AnswerCache::bytes).sum();
    return states + resultBytes.sum() > maxBytes;
  }

  private void forgetIfFull() {
    if (isFull()) {
      synchronized (this) {
        caches = new Caches(caches.all.stream().map(it -> new AnswerCache(it.mask())).toList());
        resultBytes.reset();
      }
    }
  }

  private Value evaluateMasked(Value state) {
    try {
      return query.evaluate(state);
    } catch (UnevaluableException _) {
      return FAILED;
    }
  }
}
