package tern.ceph.model.invariants;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import tern.ceph.codec.ClusterCodec;
import tern.ceph.codec.ClusterNumbers;
import tern.checker.value.Value;
import tern.kernel.cluster.Cluster;
import tern.tla.eval.Code;
import tern.tla.eval.Evaluator;
import tern.tla.eval.TranslatedSpec;
import tern.tla.eval.value.Undefined;
import tern.tla.formula.Formula;
import tern.tla.formula.ResolvedSpec;
import tern.tla.referee.Disagreement;
import tern.tla.referee.RefereedSpec;
import tern.tla.tlc.SpecService;

/// Tern's evaluator for the invariants of one model, with the sample of states that TLC recomputes.
/// A method throws [Undefined] if only TLC can answer. Thread-safe.
final class EvaluatedInvariants {
  /// The number of values at which a thread's evaluator is replaced, so that its memory is bounded.
  private static final int MAX_VALUES = 1 << 20;

  /// The number of iterations and calls after which a probe gives up.
  private static final long PROBE_WORK = 250_000;

  private static final int STATES_PER_REQUEST = 64;

  private final ResolvedSpec spec;
  private final Supplier<SpecService> tlc;
  private final ThreadLocal<Worker> workers = ThreadLocal.withInitial(Worker::new);

  /// Every `stride`th state that each thread has tested since the last review.
  private final List<Cluster> sample = new ArrayList<>();

  private volatile int stride = 1;
  private @Nullable Disagreement disagreement;

  private final class Worker {
    final TranslatedSpec translated = TranslatedSpec.of(spec);
    final Evaluator evaluator = translated.evaluator();
    final ClusterNumbers numbers = new ClusterNumbers(translated.numbering(), spec.variables());
    final IdentityHashMap<Formula, Code> codes = new IdentityHashMap<>();
    @Nullable Cluster last;
    long states;

    Code code(Formula formula) {
      return codes.computeIfAbsent(formula, translated::translate);
    }

    boolean holds(String invariant, Cluster cluster) {
      var code = code(requireNonNull(spec.formulas().get(invariant)));
      return evaluator.holds(code, numbers.of(cluster, code.variables()));
    }
  }

  EvaluatedInvariants(ResolvedSpec spec, Supplier<SpecService> tlc) {
    this.spec = spec;
    this.tlc = tlc;
  }

  List<ResolvedSpec.Probe> probes(String invariant) {
    return requireNonNull(spec.probes().get(invariant));
  }

  @SuppressWarnings("ReferenceEquality") // each invariant gets the same object
  boolean holds(String invariant, Cluster cluster) {
    var worker = workers.get();
    if (cluster != worker.last) {
      worker.last = cluster;
      if (worker.states++ % stride == 0) {
        addToSample(cluster);
      }
      if (worker.translated.numbering().pool().size() > MAX_VALUES) {
        workers.remove();
      }
    }
    return worker.holds(invariant, cluster);
  }

  /// Tests one of the predicates of a probe, unless that takes long.
  boolean probe(Formula predicate, Cluster cluster) {
    var worker = workers.get();
    var code = worker.code(predicate);
    return worker.evaluator.holdsWithin(
        PROBE_WORK, code, worker.numbers.of(cluster, code.variables()));
  }

  private synchronized void addToSample(Cluster cluster) {
    sample.add(cluster);
    if (sample.size() == 2 * RefereedSpec.SAMPLE) {
      for (int i = 0; i < RefereedSpec.SAMPLE; i++) {
        sample.set(i, sample.get(2 * i));
      }
      sample.subList(RefereedSpec.SAMPLE, sample.size()).clear();
      stride *= 2;
    }
  }

  /// Has TLC recompute the sample, and returns the first difference so far.
  synchronized Optional<Disagreement> review() {
    try {
      sample.stream().gather(Gatherers.windowFixed(STATES_PER_REQUEST)).forEach(this::confirm);
    } catch (Disagreement e) {
      disagreement = e;
    }
    sample.clear();
    return Optional.ofNullable(disagreement);
  }

  /// Has TLC recompute each invariant in those states in which the evaluator has its value.
  ///
  /// @throws Disagreement if TLC has another answer
  void confirm(List<Cluster> clusters) {
    var codec = ClusterCodec.remembering();
    for (var name : spec.formulas().keySet()) {
      var states = new ArrayList<Value>();
      var truths = new ArrayList<Value>();
      for (var cluster : clusters) {
        try {
          truths.add(Value.of(workers.get().holds(name, cluster)));
          states.add(codec.encode(cluster));
        } catch (Undefined _) {
          // TLC has decided this state itself.
        }
      }
      var ofTlc = tlc.get().valuesInEach(List.of(name), states);
      for (int i = 0; i < states.size(); i++) {
        if (!ofTlc.get(i).getFirst().equals(truths.get(i))) {
          throw new Disagreement(states.get(i), name, truths.get(i), ofTlc.get(i).getFirst());
        }
      }
    }
  }
}
