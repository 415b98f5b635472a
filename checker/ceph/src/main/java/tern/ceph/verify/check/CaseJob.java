package tern.ceph.verify.check;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import tern.binding.report.Deadline;
import tern.binding.report.PropertyReport;
import tern.ceph.codec.ClusterCodec;
import tern.ceph.model.claims.Vacuity;
import tern.ceph.model.invariants.InvariantEvaluator;
import tern.ceph.model.invariants.OwnInvariants;
import tern.ceph.trace.describe.Actions;
import tern.checker.conform.Certificate;
import tern.checker.conform.ConformProgress;
import tern.checker.conform.Conformance;
import tern.checker.conform.GraphDigest;
import tern.checker.conform.Outcome;
import tern.checker.explore.ClusterQuestions;
import tern.checker.explore.ClusterSystem;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.engine.text.Text;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.support.FoundSoFar;
import tern.support.UserError;
import tern.tla.tlc.TlcException;
import tern.tla.tlc.TlcResult;
import tern.tla.tlc.Verdict;
import tern.tla.translate.Translation;

/// Checks one [Case]: explores the kernel, then compares the kernel's state graph with the spec's.
/// If a cached result has the same graph hashes, the spec is not searched. Otherwise the graphs are
/// compared state by state.
record CaseJob(Case work, SpecJob spec, int threads, Deadline deadline, ProgressLine progressLine) {
  /// The outcome if time runs out before any state has been compared.
  private static final Outcome NOT_STARTED = new Outcome.Unfinished(0);

  /// The results of the spec and of the kernel for one case.
  record Found(SpecResults spec, KernelResults kernel, List<Vacuity> vacuities) {
    Found with(TlcResult other) {
      return new Found(spec.with(other), kernel, vacuities);
    }
  }

  private record Compared(TlcResult tlc, int sample, Outcome outcome, GraphDigest digest) {}

  Found run(TlcUse use, TlcInputs inputs) {
    long begin = System.nanoTime();
    var graph =
        new Explorer(threads)
            .explore(
                new ClusterSystem(work.kernel()),
                ClusterQuestions.all(work.kernel()),
                new Limits(Integer.MAX_VALUE, deadline.left()),
                new ExplorationProgress());
    var counts = new Counts(graph.size(), graph.transitions(), graph.depth(), secondsSince(begin));
    var ofSpec =
        use instanceof TlcUse.Never
            ? withoutComparison(graph, TlcOnlyResults.skipped(work))
            : withTlc(graph, use, inputs);
    return new Found(
        ofSpec,
        new KernelResults(
            counts,
            graph.actionCounts(),
            PropertyResults.properties(graph),
            PropertyResults.violations(graph)),
        vacuities(graph, ofSpec.tlcOnly()));
  }

  /// Finds the conditions that never arise in the file's invariants that TLC has found true.
  private List<Vacuity> vacuities(StateGraph<Cluster, Event> graph, TlcOnlyResults results) {
    var holding =
        results.properties().stream()
            .filter(PropertyReport::holds)
            .map(PropertyReport::name)
            .toList();
    if (!graph.complete()
        || work.properties().invariantNames().stream().noneMatch(holding::contains)) {
      return List.of();
    }
    try (var tlc = new InvariantEvaluator(_ -> {})) {
      var own = OwnInvariants.of(work.properties(), work.config(), tlc).only(holding);
      own.watchIn(
          IntStream.range(0, graph.size())
              .takeWhile(_ -> !deadline.isOver())
              .mapToObj(graph::state));
      if (!deadline.isOver()) {
        return own.vacuities();
      }
      spec.remarks().add("time ran out while Tern looked for conditions that never arise");
    } catch (UserError e) { // the module needs the TLC of --tlc
      spec.remarks().add("Tern cannot look for conditions that never arise: " + e.getMessage());
    }
    return List.of();
  }

  /// Finds out which properties an edit of the spec has broken. If TLC has rejected several
  /// temporal properties together, checks each alone. If a difference between spec and kernel has
  /// stopped TLC, searches the spec alone for a violation of a property that holds in the kernel.
  Found withViolationOfSpec(Found found) {
    var first = found.spec().tlc();
    if (first != null && first.verdict() instanceof Verdict.TemporalViolated(var names, _)) {
      return names.size() == 1 ? found : found.with(spec.separate(names, first));
    }
    if (!(found.spec().outcome() instanceof Outcome.Different)
        || work.isBeyondTlc()
        || (first != null && isSafetyViolation(first))) {
      return found;
    }
    progressLine.show(work, () -> "TLC is searching the spec for a violation");
    var second = spec.searchAlone(found.kernel());
    return isSafetyViolation(second) ? found.with(second) : found;
  }

  private static boolean isSafetyViolation(TlcResult result) {
    return result.verdict() instanceof Verdict.InvariantViolated
        || result.verdict() instanceof Verdict.StepPropertyViolated;
  }

  /// Returns the results of a case whose graph is not compared with the spec's. The graph's hash is
  /// still computed, unless the graph is incomplete or too large.
  private SpecResults withoutComparison(StateGraph<Cluster, Event> graph, TlcOnlyResults tlcOnly) {
    if (!graph.complete() || !work.isHashed()) {
      var outcome = graph.complete() ? new Outcome.Alone() : NOT_STARTED;
      return SpecResults.withoutHash(outcome, tlcOnly);
    }
    return digest(graph)
        .map(digest -> SpecResults.none(new Outcome.Alone(), digest.graphHash(), tlcOnly))
        .orElseGet(() -> SpecResults.withoutHash(NOT_STARTED, tlcOnly));
  }

  private SpecResults withTlc(StateGraph<Cluster, Event> graph, TlcUse use, TlcInputs inputs) {
    if (!graph.complete() || work.large()) {
      return withoutComparison(graph, checkTlcOnly(graph));
    }
    var slot = CacheSlot.of(use, inputs, spec.runs());
    return slot.flatMap(CacheSlot::read)
        .filter(entry -> entry.sample() == 0 || spec.evaluators() != null)
        .flatMap(entry -> fromCache(graph, entry))
        .orElseGet(() -> fromTlc(graph, entry -> slot.ifPresent(it -> it.write(entry))));
  }

  /// Returns the spec's results from a cache entry. Returns empty unless the entry describes the
  /// same graph as `graph`, with the same values of all predicates.
  private Optional<SpecResults> fromCache(StateGraph<Cluster, Event> graph, TlcCache.Entry entry) {
    long begin = System.nanoTime();
    if (!digest(graph).equals(Optional.of(entry.digest()))) {
      return Optional.empty();
    }
    var hash = entry.digest().graphHash();
    var actions = graph.actionCounts();
    var certificate =
        new Certificate(
            graph.size(), graph.transitions(), entry.repeated(), actions, actions, hash);
    return Optional.of(
        new SpecResults(
            entry.result(secondsSince(begin)),
            entry.sample(),
            /* cached= */ true,
            new Outcome.Equal(certificate),
            hash,
            TlcOnlyResults.holding(work, graph.size())));
  }

  /// Hashes the graph. Returns empty if time runs out.
  private Optional<GraphDigest> digest(StateGraph<Cluster, Event> graph) {
    return GraphDigest.of(graph, new ToSpec(), progress("hashing"));
  }

  /// Runs TLC, and passes the result to `cache` if the graphs of spec and kernel are equal and
  /// every property holds. A result with a warning is not cached, so the warning is always shown.
  private SpecResults fromTlc(StateGraph<Cluster, Event> graph, Consumer<TlcCache.Entry> cache) {
    var compared = compareWithSpec(graph);
    var outcome = compared.outcome();
    var tlcOnly =
        outcome instanceof Outcome.Different ? TlcOnlyResults.skipped(work) : checkTlcOnly(graph);
    if (outcome instanceof Outcome.Equal(var certificate)
        && compared.tlc().verdict() instanceof Verdict.Holds
        && tlcOnly.complete()
        && tlcOnly.violations().isEmpty()
        && spec.warnings().isEmpty()) {
      cache.accept(
          TlcCache.Entry.of(
              compared.tlc(), compared.sample(), certificate.repeated(), compared.digest()));
    }
    return SpecResults.of(compared.tlc(), compared.sample(), outcome, tlcOnly);
  }

  /// Runs TLC on the properties that the model file names and the kernel does not define. Stops at
  /// the deadline.
  private TlcOnlyResults checkTlcOnly(StateGraph<Cluster, Event> graph) {
    if (work.properties().all().isEmpty()) {
      return TlcOnlyResults.NONE;
    }
    progressLine.show(work, () -> "TLC is checking " + work.properties().names());
    return TlcOnlyResults.of(work, spec, graph.size());
  }

  private Compared compareWithSpec(StateGraph<Cluster, Event> graph) {
    try {
      var first = compareInOneRun(graph, spec);
      if (!isCutShort(first)) {
        return first;
      }
      // TLC stops at a violation, so compare the remaining states in a run without properties.
      var second = compareInOneRun(graph, spec.withoutProperties());
      return new Compared(first.tlc(), second.sample(), second.outcome(), second.digest());
    } catch (TlcException e) {
      throw new UserError(work.model() + ": " + e.getMessage(), e);
    }
  }

  /// Whether TLC stopped before the end of the graph for a reason other than the deadline.
  private static boolean isCutShort(Compared compared) {
    return compared.outcome() instanceof Outcome.Unfinished
        && !(compared.tlc().verdict() instanceof Verdict.Cancelled);
  }

  private Compared compareInOneRun(StateGraph<Cluster, Event> graph, SpecJob job) {
    var conformance = new Conformance<>(graph, new ToSpec(), progress("comparing"));
    var evaluated = job.evaluate(conformance, graph.size());
    if (evaluated.isPresent()) {
      return compared(conformance, evaluated.get().search(), evaluated.get().sample());
    }
    conformance = new Conformance<>(graph, new ToSpec(), progress("comparing"));
    return compared(conformance, job.run(conformance, graph.size()), /* sample= */ 0);
  }

  private static Compared compared(Conformance<?, ?> conformance, TlcResult result, int sample) {
    return new Compared(
        result, sample, conformance.outcome(result.verdict()), conformance.digest());
  }

  private ConformProgress progress(String activity) {
    return (done, all) -> {
      progressLine.show(work, () -> Text.format("%s %,d of %,d states", activity, done, all));
      return !deadline.isOver();
    };
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  /// Shows the progress of the exploration, and the violations that the manifest does not expect.
  private final class ExplorationProgress implements ExploreProgress {
    private final FoundSoFar foundSoFar = new FoundSoFar();

    @Override
    public void at(int states, int waiting, long transitions, int depth) {
      foundSoFar.at(states);
      progressLine.show(
          work, () -> Text.format("exploring %,d states, %,d queued", states, waiting));
    }

    @Override
    @SuppressWarnings("unchecked") // the graph is that of the kernel
    public void found(String violation, StateGraph<?, ?> graph) {
      var expected = work.expected();
      if (expected == null
          || expected.violations().stream().noneMatch(it -> it.property().equals(violation))) {
        PropertyResults.violations((StateGraph<Cluster, Event>) graph).stream()
            .filter(it -> it.property().equals(violation))
            .forEach(it -> foundSoFar.add(work + ": " + it.text()));
      }
    }
  }

  /// Translates the kernel's states and events to the spec's values and actions.
  private static final class ToSpec implements Translation<Cluster, Event> {
    private final ClusterCodec clusters = ClusterCodec.remembering();

    @Override
    public Value state(Cluster cluster) {
      return clusters.encode(cluster);
    }

    @Override
    public ActionCall action(Event event) {
      return Actions.encode(event);
    }
  }
}
