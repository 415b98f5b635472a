package tern.ceph.model.invariants;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.ceph.codec.ClusterCodec;
import tern.ceph.model.file.SpecProperties.Named;
import tern.checker.value.Value;
import tern.kernel.cluster.Cluster;
import tern.support.UserError;
import tern.tla.eval.value.Undefined;
import tern.tla.referee.Disagreement;
import tern.tla.tlc.SpecService;
import tern.tla.wire.Condition;

/// Decides one of a user's invariants with Tern's evaluator, or with TLC where that has no answer.
/// Thread-safe.
final class OwnInvariant implements Predicate<Cluster> {
  /// The number of states after which the user hears that TLC slows the search down.
  private static final int MANY_FOR_TLC = 1_000;

  private static final ClusterCodec CLUSTERS = new ClusterCodec();

  private final Named named;
  private final Supplier<EvaluatedInvariants> evaluators;
  private final InvariantQuery query;
  private final Consumer<String> notes;
  private final AtomicLong leftToTlc = new AtomicLong();

  /// Null until the first state is tested, since it needs TLC to read the spec.
  private volatile @Nullable Started started;

  private record Started(EvaluatedInvariants evaluator, ConditionWatch conditions) {}

  OwnInvariant(
      Named named,
      Supplier<EvaluatedInvariants> evaluators,
      Supplier<SpecService> tlc,
      Consumer<String> notes) {
    this.named = named;
    this.evaluators = evaluators;
    this.query = new InvariantQuery(named, tlc, notes);
    this.notes = notes;
  }

  private synchronized Started start() {
    var known = started;
    if (known == null) {
      var evaluator = evaluators.get();
      known = new Started(evaluator, new ConditionWatch(named.name(), evaluator));
      started = known;
    }
    return known;
  }

  Named named() {
    return named;
  }

  /// Whether another state could show a further condition to arise.
  boolean awaitsConditions() {
    return start().conditions.isOpen();
  }

  List<Condition> missingConditions() {
    var known = started;
    return known == null ? List.of() : known.conditions.missing();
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
    var known = started;
    var own = known != null ? known : start();
    boolean holds;
    try {
      holds = own.evaluator.holds(named.name(), cluster);
    } catch (Undefined reason) {
      holds = askTlc(cluster, reason);
    }
    if (holds) {
      own.conditions.watch(cluster);
    }
    return holds;
  }

  /// Like [#holds], but TLC confirms a violation.
  ///
  /// @throws UserError if it does not
  boolean holdsForTlc(Cluster cluster) {
    if (holds(cluster)) {
      return true;
    }
    var state = CLUSTERS.encode(cluster);
    if (query.decide(state)) {
      throw new Disagreement(state, named.name(), Value.of(false), Value.of(true)).asError();
    }
    return false;
  }

  private boolean askTlc(Cluster cluster, Undefined reason) {
    boolean holds = query.decide(CLUSTERS.encode(cluster));
    if (leftToTlc.incrementAndGet() == MANY_FOR_TLC) {
      notes.accept(
          "%s: %s has %s, which only TLC evaluates; that is slow, so do without it if you can"
              .formatted(named.place(), named.name(), reason.getMessage()));
    }
    return holds;
  }

  Optional<String> failingPart(Cluster cluster) {
    return query.failingPart(CLUSTERS.encode(cluster));
  }
}
