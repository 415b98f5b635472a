package tern.checker.ceph.own;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import tern.checker.ceph.codec.StateMask;
import tern.checker.ceph.model.SpecProperties.Named;
import tern.checker.engine.Interner;
import tern.checker.engine.ProjectedTest;
import tern.checker.tlc.SpecService;
import tern.checker.tlc.TlcException;
import tern.checker.tlc.wire.Fault;
import tern.checker.tlc.wire.Placeholder;
import tern.checker.value.Bool;
import tern.checker.value.Value;
import tern.checker.value.ValueSizes;
import tern.kernel.cluster.Cluster;
import tern.tla.UserError;
import tern.tla.support.Excerpt;

/// Decides one of a user's invariants with TLC, and caches the answers. Thread-safe.
///
/// TLC receives each state through a [StateMask], which at first hides everything. If TLC needs a
/// hidden part, it names that part instead of answering, and the mask shows it from then on. An
/// answer therefore applies to every state that looks the same through the mask.
final class OwnInvariant implements ProjectedTest<Cluster> {
  /// The number of reuses for each evaluation below which TLC takes most of a search's time.
  private static final int MIN_REUSES = 10;

  /// The maximum length of a quoted TLC error, which may contain whole values.
  private static final int MAX_ERROR_LENGTH = 250;

  /// The place with which some of TLC's messages end. Tern's message begins with it instead.
  private static final String PLACE_IN_MESSAGE = " line \\d+, col \\d+ to line .* of module \\w+ ?$";

  private final Named named;
  private final Supplier<SpecService> tlc;
  private final Consumer<String> notes;
  private final Tuning tuning;
  private final AtomicBoolean hasWarned = new AtomicBoolean();
  private final AtomicLong evaluations = new AtomicLong();
  private final LongAdder reusesInWindow = new LongAdder();
  private volatile Cache cache = new Cache(StateMask.HIDING_ALL);

  /// The limits of the cache.
  ///
  /// @param maxBytes the size of the masked states at which the cache is emptied
  /// @param window the number of TLC's evaluations over which the cache's benefit is measured
  record Tuning(long maxBytes, int window) {
    static final Tuning DEFAULT = new Tuning(128L << 20, 5_000);
  }

  /// The masked states for one mask, and TLC's answers by their ids.
  private static final class Cache implements ToIntFunction<Cluster> {
    private final StateMask mask;
    private final Interner<Value> states = new Interner<>();
    private final Map<Integer, Boolean> answers = new ConcurrentHashMap<>();
    private final LongAdder bytes = new LongAdder();

    Cache(StateMask mask) {
      this.mask = mask;
    }

    @Override
    public int applyAsInt(Cluster cluster) {
      var state = mask.encode(cluster);
      int id = states.find(state);
      if (id != Interner.ABSENT) {
        return id;
      }
      bytes.add(ValueSizes.unshared(state, /* before= */ null));
      return states.intern(state);
    }
  }

  OwnInvariant(Named named, Supplier<SpecService> tlc, Consumer<String> notes, Tuning tuning) {
    this.named = named;
    this.tlc = tlc;
    this.notes = notes;
    this.tuning = tuning;
  }

  Named named() {
    return named;
  }

  @Override
  public ToIntFunction<Cluster> projection() {
    return cache;
  }

  @Override
  public void countReuse() {
    reusesInWindow.increment();
  }

  /// Like [#holds], but false where TLC cannot evaluate the invariant. A search then finds a trace
  /// to that state, as it does to a violation.
  @Override
  public boolean test(Cluster cluster) {
    try {
      return holds(cluster);
    } catch (UnevaluableException _) {
      return false;
    }
  }

  /// Whether the invariant is true in a state.
  ///
  /// @throws UnevaluableException if it is neither true nor false there
  boolean holds(Cluster cluster) {
    while (true) {
      var known = cache;
      int id = known.applyAsInt(cluster);
      var answer = known.answers.get(id);
      if (answer != null) {
        countReuse();
        return answer;
      }
      try {
        var value = evaluate(known.states.value(id));
        var needed = Placeholder.name(value);
        if (needed.isEmpty()) {
          return remember(known, id, truthOf(value));
        }
        show(needed.get());
      } catch (UnevaluableException _) {
        widenAfterFailure(known.mask, cluster);
      }
    }
  }

  /// Shows more of the state after TLC has failed without naming a hidden part, as it does in
  /// arithmetic. Tries each hidden part on its own to see which ones the invariant needs.
  ///
  /// @throws UnevaluableException if TLC also fails on the whole state
  private void widenAfterFailure(StateMask mask, Cluster cluster) {
    var _ = truthOf(evaluate(StateMask.SHOWING_ALL.encode(cluster)));
    var needed = mask.hiddenPaths().stream().filter(it -> needs(it, cluster)).toList();
    if (needed.isEmpty()) {
      restart(StateMask.SHOWING_ALL);
    }
    needed.forEach(this::show);
  }

  private boolean needs(String path, Cluster cluster) {
    try {
      return !(evaluate(StateMask.hidingOnly(path).encode(cluster)) instanceof Bool);
    } catch (UnevaluableException _) {
      return true;
    }
  }

  private boolean remember(Cache known, int id, boolean holds) {
    known.answers.put(id, holds);
    if (known.bytes.sum() > tuning.maxBytes()) {
      forget();
    }
    return holds;
  }

  private synchronized void forget() {
    restart(cache.mask);
  }

  private synchronized void show(String path) {
    var wider = cache.mask.showing(path);
    if (!wider.equals(cache.mask)) { // another thread may have needed the same part
      restart(wider);
    }
  }

  private synchronized void restart(StateMask mask) {
    cache = new Cache(mask);
  }

  private void countEvaluation() {
    if (evaluations.incrementAndGet() % tuning.window() == 0
        && reusesInWindow.sumThenReset() < (long) tuning.window() * MIN_REUSES
        && !hasWarned.getAndSet(true)) {
      notes.accept(
          "%s: %s reads so much of the state that TLC must evaluate it in many states, which is slow; if you can, split it or read fewer fields"
              .formatted(named.place(), named.name()));
    }
  }

  private Value evaluate(Value state) {
    countEvaluation();
    try {
      return tlc.get().valueInPartial(named.name(), state);
    } catch (TlcException e) {
      var fault = e.fault();
      if (fault.kind() == Fault.Kind.SYSTEM) {
        throw new UserError("TLC failed on " + named.name() + ": " + shortened(fault.message()), e);
      }
      var place = fault.spots().isEmpty() ? named.place() : fault.spots().getLast().toString();
      throw new UnevaluableException(place, named.name(), shortened(fault.message()));
    }
  }

  private boolean truthOf(Value value) {
    if (!(value instanceof Bool)) {
      var reason = "its value is %s, not TRUE or FALSE".formatted(Excerpt.of(value.toString()));
      throw new UnevaluableException(named.place(), named.name(), reason);
    }
    return value.equals(Bool.TRUE);
  }

  private static String shortened(String message) {
    var line = message.replaceAll("\\s+", " ").replaceFirst(PLACE_IN_MESSAGE, "").strip();
    return Excerpt.of(line, MAX_ERROR_LENGTH);
  }
}
