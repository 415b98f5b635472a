package tern.binding.spec;

import static tern.binding.spec.SpecRequests.ask;

import io.vavr.Lazy;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.value.SpecState;
import tern.tla.eval.Code;
import tern.tla.eval.Numbering;
import tern.tla.eval.Permutations;
import tern.tla.eval.TranslatedSpec;
import tern.tla.eval.value.Undefined;
import tern.tla.formula.Formula;
import tern.tla.formula.ResolvedSpec;
import tern.tla.load.SpecEvaluator;
import tern.tla.trace.NamedCall;

/// A spec that Tern's own evaluator has translated, with TLC as the fallback. A state is an array
/// with the number of each variable's value. Thread-safe; each thread takes a [SpecWorker].
public final class NumberedSpec {
  private final SpecEvaluator spec;
  private final ResolvedSpec resolved;
  private final TranslatedSpec translated;
  private final TlcShare share;
  private final Supplier<Starts> starts = Lazy.of(this::findStarts);
  private final Map<String, Code> operators = new ConcurrentHashMap<>();

  final TlcAnswers tlc;

  /// The code of each of the [#predicates].
  final List<Code> predicateCodes;

  /// The indices of the constraints among the [#predicates].
  final BitSet constraints = new BitSet();

  /// Null if the configuration has none.
  final @Nullable Code actionConstraint;

  /// Each `PROPERTY` that a single state or step can violate. They are translated on demand, since
  /// most commands leave them to TLC.
  final Supplier<List<Safety>> properties = Lazy.of(this::translateProperties);

  /// The indices of the [#properties] that a search checks, also on the steps that are cut off.
  volatile List<Integer> searchedProperties = List.of();

  /// The names of those that TLC has failed to evaluate on a step.
  final Set<String> failedProperties = ConcurrentHashMap.newKeySet();

  /// The group of the `SYMMETRY`.
  final Supplier<Permutations> permutations = Lazy.of(this::findPermutations);

  /// The code of a [ResolvedSpec.Safety].
  record Safety(String name, Code initially, Code everyStep, boolean isWhole) {}

  private record Starts(List<int[]> states, boolean isOwn) {}

  /// Translates a spec.
  ///
  /// @throws Undefined if TLC must evaluate all of it
  NumberedSpec(SpecEvaluator spec, ResolvedSpec resolved, TlcAnswers tlc, TlcShare share) {
    this.spec = spec;
    this.resolved = resolved;
    this.translated = TranslatedSpec.of(resolved);
    this.tlc = tlc;
    this.share = share;
    this.predicateCodes = tlc.predicateNames.stream().map(translated::formula).toList();
    spec.constraints().forEach(it -> constraints.set(tlc.predicateNames.indexOf(it)));
    this.actionConstraint =
        spec.config().names(Set.of("ACTION_CONSTRAINT", "ACTION_CONSTRAINTS")).isEmpty()
            ? null
            : translated.translate(resolved.actionConstraint());
  }

  /// Returns the same spec with an empty pool of values, and so with other numbers.
  public NumberedSpec renewed() {
    return new NumberedSpec(spec, resolved, tlc, share);
  }

  public ResolvedSpec resolved() {
    return resolved;
  }

  public TranslatedSpec translated() {
    return translated;
  }

  public Numbering numbering() {
    return translated.numbering();
  }

  public int width() {
    return translated.width();
  }

  public TlcShare share() {
    return share;
  }

  /// Returns a new worker. It has its own memos, so a thread should keep it.
  public SpecWorker worker() {
    return new SpecWorker(this);
  }

  /// Returns the distinct names of the invariants, and then of the constraints.
  public List<String> predicates() {
    return tlc.predicateNames;
  }

  /// Returns the distinct initial states, including those outside a `CONSTRAINT`.
  public List<int[]> initialStates() {
    return starts.get().states();
  }

  /// Whether the evaluator has found the initial states, and not TLC.
  public boolean ownsInitialStates() {
    return starts.get().isOwn();
  }

  private Starts findStarts() {
    try {
      var found = translated.evaluator().initialStates();
      var distinct = new LinkedHashSet<IntBuffer>(); // a buffer is compared by its contents
      for (int i = 0; i < found.count(); i++) {
        int[] state = new int[width()];
        found.copyState(i, state);
        distinct.add(IntBuffer.wrap(state));
      }
      return new Starts(distinct.stream().map(IntBuffer::array).toList(), /* isOwn= */ true);
    } catch (Undefined _) {
      return new Starts(
          tlc.initialStates().stream().map(this::numbers).toList(), /* isOwn= */ false);
    }
  }

  private List<Safety> translateProperties() {
    var all = new ArrayList<Safety>();
    for (var name : ask(spec::safetyProperties)) {
      var it = Objects.requireNonNull(resolved.properties().get(name), name);
      all.add(
          new Safety(
              name,
              translated.translate(it.initially()),
              translated.translate(it.everyStep()),
              it.isWhole()));
    }
    return all;
  }

  /// Returns the code of a constant or a parameterless operator.
  public Code operator(String name) {
    return operators.computeIfAbsent(name, _ -> translated.translate(formula(name)));
  }

  private Formula formula(String name) {
    if (name.equals(view()) && resolved.view() != null) {
      return resolved.view();
    } else if (name.equals(nameOf("SYMMETRY")) && resolved.symmetry() != null) {
      return resolved.symmetry();
    }
    var known = resolved.formulas().get(name);
    return known != null
        ? known
        : ask(() -> spec.resolved(List.of(name))).map(it -> it.formulas().get(name)).orElseThrow();
  }

  /// Returns the name of the configuration's `VIEW`, or null.
  @Nullable String view() {
    return nameOf("VIEW");
  }

  private Permutations findPermutations() {
    var name = nameOf("SYMMETRY");
    if (name == null) {
      return Permutations.none();
    }
    int set = worker().number(name, initialStates().getFirst());
    return Permutations.generatedBy(numbering().pool().get(set))
        .orElseThrow(() ->
            new InvalidProtocolException(
                "SYMMETRY " + name + " is not a set of permutations of model values",
                "define it with Permutations"));
  }

  private @Nullable String nameOf(String keyword) {
    return spec.config().names(Set.of(keyword)).stream().findFirst().orElse(null);
  }

  public SpecState state(int[] numbers) {
    return new SpecState(ask(() -> numbering().state(numbers)));
  }

  public int[] numbers(SpecState state) {
    return ask(() -> numbering().numbers(state.variables(), it -> spec.service().isModelValue(it)));
  }

  public NamedCall event(int number) {
    return SpecMachine.call(numbering().action(number));
  }
}
