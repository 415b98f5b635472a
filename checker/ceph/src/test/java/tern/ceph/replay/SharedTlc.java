package tern.ceph.replay;

import io.vavr.Lazy;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.ceph.codec.SmallModel;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.SpecService;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcSpec;

/// One TLC process that evaluates the spec for one model after another. It ends with this JVM. It
/// is not thread-safe, so a JUnit test needs the resource lock [#LOCK].
final class SharedTlc {
  static final String LOCK = "SharedTlc";
  static final SharedTlc TLC = new SharedTlc();

  static final List<Property> STEP_PROPERTIES =
      Invariants.all().filter(it -> it.kind() == Property.Kind.PROP).toJavaList();

  private static final String OPTIONS = "tern.tlc.options";
  private static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";

  private @Nullable SpecEvaluator spec;
  private @Nullable ReplayModel loaded;
  private @Nullable Value initial;

  /// The known steps of the loaded model, by the state object that TLC has returned.
  private final IdentityHashMap<Value, Map<ActionCall, Lazy<List<Value>>>> steps =
      new IdentityHashMap<>();

  private SharedTlc() {}

  /// Returns for each of the [#STEP_PROPERTIES] whether it allows a step.
  static List<Boolean> stepPropertiesAllow(SpecService spec, Value from, Value to) {
    var names = STEP_PROPERTIES.stream().map(Property::name).toList();
    var violated = spec.violatedBy(names, from, to);
    return names.stream().map(it -> !violated.contains(it)).toList();
  }

  /// Returns TLC with the constants of this model.
  SpecService on(ReplayModel model) {
    return specOf(model).service();
  }

  /// Returns the spec with the constants of this model, and without properties.
  SpecEvaluator specOf(ReplayModel model) {
    if (spec == null) {
      spec = start();
    }
    if (!model.equals(loaded)) {
      loaded = null;
      initial = null;
      steps.clear();
      spec.service().setConstants(model.config().constants());
      loaded = model;
    }
    return spec;
  }

  /// Starts TLC. In the exhaustive tier, it runs long enough for the optimising compiler.
  private static SpecEvaluator start() {
    var config = ReplayModel.of(List.of()).config().checking(List.of(), List.of());
    var module = new TlcSpec(SmallModel.SPEC.resolve("Reachability.tla"), config.text());
    var started = SpecEvaluator.of(module, TlcJar.bundled());
    var options = System.getProperty(OPTIONS, "");
    System.setProperty(
        OPTIONS, Walks.Tries.EXHAUSTIVE ? options.replace(QUICK_COMPILER, "") : options);
    try {
      var _ = started.service();
    } finally {
      System.setProperty(OPTIONS, options);
    }
    return started;
  }

  Value initialState(ReplayModel model) {
    var tlc = on(model);
    if (initial == null) {
      initial = tlc.initialStates().getFirst();
    }
    return initial;
  }

  /// Requests the states to which an action leads. Paths with a common prefix share the answers.
  Lazy<List<Value>> successors(ReplayModel model, Value state, ActionCall action) {
    var tlc = on(model);
    return steps
        .computeIfAbsent(state, _ -> new HashMap<>())
        .computeIfAbsent(action, _ -> Lazy.of(tlc.successors(state, action)));
  }
}
