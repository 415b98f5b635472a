package tern.checker.conform;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Explorer;
import tern.checker.engine.Limits;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Question;
import tern.checker.engine.StateGraph;
import tern.checker.engine.Stop;
import tern.checker.tlc.Expansion;
import tern.checker.tlc.GraphListener;
import tern.checker.tlc.SpecOutline;
import tern.checker.tlc.TlcException;
import tern.checker.tlc.Verdict;
import tern.checker.tlc.wire.Fault;
import tern.checker.value.Value;
import tern.harness.Property;

/// Explores a user's protocol during one run of TLC, and passes TLC's states to a [Conformance].
///
/// The exploration begins once TLC has read the spec, so that only the properties that the spec
/// defines are evaluated. It then stays just ahead of TLC, so that a protocol with infinitely many
/// states still shows its first difference from the spec.
final class ClassSide<S, E> implements GraphListener {
  /// The number of states to find first. Each later stage doubles the number found.
  private static final int FIRST_STAGE = 256;

  private final NodeSystem<S, ?, ?, E> protocol;
  private final Translation<S, E> translation;
  private final List<Property<S>> properties;
  private final List<Property<S>> required;
  private final Supplier<Limits> limits;
  private final ConformProgress progress;

  /// The indexes in `properties` of those that the spec defines.
  private final List<Integer> shared = new ArrayList<>();

  private SpecOutline outline = new SpecOutline(Map.of(), Set.of(), false);
  private @Nullable Conformance<S, E> conformance;

  /// Creates a listener.
  ///
  /// @param required those of the `properties` that the spec must define
  /// @param limits returns the limits of the exploration, with the time that is left
  ClassSide(
      NodeSystem<S, ?, ?, E> protocol,
      Translation<S, E> translation,
      List<Property<S>> properties,
      List<Property<S>> required,
      Supplier<Limits> limits,
      ConformProgress progress) {
    this.protocol = protocol;
    this.translation = translation;
    this.properties = properties;
    this.required = required;
    this.limits = limits;
    this.progress = progress;
  }

  @Override
  public List<String> predicates() {
    return properties.stream().map(Property::name).toList();
  }

  @Override
  public boolean skipsUndefined() {
    return true;
  }

  @Override
  public void outline(SpecOutline outline) {
    this.outline = outline;
    for (int i = 0; i < properties.size(); i++) {
      var property = properties.get(i);
      if (ScopeFinder.isPredicate(outline, property.name())) {
        shared.add(i);
      } else if (required.contains(property)) {
        var message = "the spec defines no state predicate " + property.name();
        throw new TlcException(new Fault(Fault.Kind.CONFIG, message, List.of()), null);
      }
    }
    var stages = stages(protocol);
    var graph = stages.apply(upTo(FIRST_STAGE));
    conformance = new Conformance<>(graph, translation, progress, () -> advance(graph, stages));
  }

  private <N> Function<Limits, StateGraph<S, E>> stages(NodeSystem<S, N, ?, E> system) {
    var questions = new ArrayList<Question<S, N>>();
    var seen = new HashMap<String, Integer>();
    for (int index : shared) {
      var it = properties.get(index);
      // A caller may pass its own version of a declared property, but questions need distinct
      // names.
      int count = seen.merge(it.name(), 1, Integer::sum);
      var name = count == 1 ? it.name() : "%s (definition %s)".formatted(it.name(), count);
      questions.add(Question.ofState(name, Question.Kind.INVARIANT, it.test()));
    }
    int threads = Runtime.getRuntime().availableProcessors();
    return new Explorer(threads).inStages(system, questions);
  }

  /// Explores one more stage, unless a limit has been reached. Returns whether it did.
  private boolean advance(StateGraph<S, E> graph, Function<Limits, StateGraph<S, E>> stages) {
    if (graph.stopped().orElseThrow() != Stop.STATES || graph.size() > limits.get().states()) {
      return false;
    }
    var unused = stages.apply(upTo(2L * graph.size()));
    return true;
  }

  private Limits upTo(long states) {
    var all = limits.get();
    return new Limits((int) Math.min(states, all.states()), all.time(), all.heap());
  }

  private Conformance<S, E> conformance() {
    if (conformance == null) {
      throw new IllegalStateException("TLC sent no outline of the spec");
    }
    return conformance;
  }

  @Override
  public boolean begin(List<Value> initial) {
    return conformance().begin(initial);
  }

  @Override
  public boolean next(Expansion theirs) {
    var truths = shared.stream().map(theirs.truths()::get).toList();
    return conformance().next(new Expansion(theirs.state(), truths, theirs.successors()));
  }

  @Override
  public void fail(Value state, Fault fault) {
    conformance().fail(state, fault);
  }

  /// Returns the outcome of the comparison, given the verdict with which TLC ended.
  Outcome outcome(Verdict verdict) {
    if (conformance == null && verdict instanceof Verdict.Failed(var fault, var unused)) {
      throw new TlcException(fault, null);
    }
    return conformance == null && verdict instanceof Verdict.Cancelled
        ? new Outcome.Unfinished(0)
        : conformance().outcome(verdict);
  }

  /// Returns what the spec defines; nothing if TLC was stopped before it had read the spec.
  SpecOutline outline() {
    return outline;
  }

  /// Returns the initial state that leads to the mismatch, if the protocol has several.
  @Nullable Value start() {
    return conformance == null ? null : conformance.start();
  }

  /// Throws a [tern.tla.UserError] if the steps differ only for lack of a feature.
  void rejectUnsupported(ConfigFile config) {
    if (conformance != null) {
      Unsupported.reject(conformance.unmatched(), outline, config);
    }
  }
}
