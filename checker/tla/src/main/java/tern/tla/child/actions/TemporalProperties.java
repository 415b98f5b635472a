package tern.tla.child.actions;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tern.checker.value.ByteWriter;
import tern.tla.child.actions.Conjuncts.Conjunct;
import tern.tla.child.actions.Conjuncts.Form;
import tern.tla.child.tree.FaultException;
import tern.tla.child.tree.Formulas;
import tern.tla.child.tree.TlcErrors;
import tern.tla.wire.Fault;
import tern.tla.wire.PropertyShape;
import tla2sany.semantic.OpDefNode;
import tlc2.tool.EvalControl;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;

/// Evaluates those conjuncts of each `PROPERTY` that a single state or step decides.
public final class TemporalProperties {
  private static final Set<Form> AT_START = EnumSet.of(Form.INITIALLY, Form.ALWAYS);
  private static final Set<Form> IN_STEP = EnumSet.of(Form.ALWAYS, Form.EVERY_STEP);

  private final Map<String, List<Conjunct>> byName = new LinkedHashMap<>();

  public TemporalProperties(LoadedSpec spec, List<String> names) {
    for (var name : names) {
      byName.put(name, conjuncts(spec.tool(), spec.operator(name)));
    }
  }

  /// Returns the conjuncts of a property, or of the operator that replaces it in the configuration.
  public static List<Conjunct> conjuncts(ITool tool, OpDefNode written) {
    var used = Formulas.lookup(tool, written, Context.Empty) instanceof OpDefNode it ? it : written;
    return Conjuncts.of(tool, used.getBody(), Context.Empty);
  }

  /// Writes a [PropertyShape] for each property.
  public void writeShapes(ByteWriter out) {
    byName.forEach((name, conjuncts) -> {
      boolean hasSafety = conjuncts.stream().anyMatch(TemporalProperties::isEvaluated);
      boolean hasOtherSafety =
          conjuncts.stream().anyMatch(it -> !isEvaluated(it) && !it.form().isLiveness());
      boolean hasLiveness = conjuncts.stream().anyMatch(it -> it.form().isLiveness());
      new PropertyShape(name, hasSafety, hasOtherSafety, hasLiveness, premises(conjuncts).size())
          .write(out);
    });
  }

  private static boolean isEvaluated(Conjunct conjunct) {
    return AT_START.contains(conjunct.form()) || IN_STEP.contains(conjunct.form());
  }

  /// Returns the properties that a step violates, or without `from` those that an initial state
  /// does.
  public List<String> violatedBy(ITool tool, @Nullable TLCState from, TLCState to) {
    var violated = new ArrayList<String>(0);
    byName.forEach((name, conjuncts) -> {
      for (var it : conjuncts) {
        if ((from == null ? AT_START : IN_STEP).contains(it.form())
            && !isTrue(tool, it, from, to)) {
          violated.add(name);
          return;
        }
      }
    });
    return violated;
  }

  /// Writes for each `~>` of each property whether its premise is true in one of some states. Under
  /// `\A`, one member is enough.
  public void writePremises(ITool tool, List<TLCState> states, ByteWriter out) {
    for (var conjuncts : byName.values()) {
      for (var members : premises(conjuncts)) {
        out.writeBoolean(
            states.stream()
                .anyMatch(state ->
                    members.stream().anyMatch(it -> isTrue(tool, it, /* from= */ null, state))));
      }
    }
  }

  /// Returns the premise of each `~>` of a property, and under `\A` of each of its members.
  public static List<Predicate<TLCState>> premiseTests(ITool tool, OpDefNode property) {
    return members(conjuncts(tool, property)).stream()
        .<Predicate<TLCState>>map(it -> state -> isTrue(tool, it, /* from= */ null, state))
        .toList();
  }

  private static List<Conjunct> members(List<Conjunct> conjuncts) {
    return conjuncts.stream().filter(it -> it.form() == Form.LEADS_TO).toList();
  }

  private static Collection<List<Conjunct>> premises(List<Conjunct> conjuncts) {
    return members(conjuncts).stream()
        .collect(
            Collectors.groupingBy(
                it -> it.test().getUid(), LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  private static boolean isTrue(
      ITool tool, Conjunct conjunct, @Nullable TLCState from, TLCState to) {
    var value =
        conjunct.form() == Form.EVERY_STEP
            ? tool.eval(conjunct.test(), conjunct.bound(), from, to, EvalControl.Clear)
            : tool.eval(conjunct.test(), conjunct.bound(), to);
    if (value instanceof BoolValue truth) {
      return truth.getVal() != conjunct.isNegated();
    }
    var place = List.of(TlcErrors.spot(conjunct.test().getLocation()));
    throw new FaultException(
        new Fault(Fault.Kind.EVALUATION, "this formula is neither TRUE nor FALSE", place));
  }
}
