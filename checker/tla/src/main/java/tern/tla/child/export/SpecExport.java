package tern.tla.child.export;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.tla.child.actions.ActionSplitter;
import tern.tla.child.actions.Conjuncts.Conjunct;
import tern.tla.child.actions.LoadedSpec;
import tern.tla.child.actions.TemporalProperties;
import tern.tla.formula.Formula;
import tern.tla.formula.Primitive;
import tern.tla.formula.ResolvedSpec;
import tern.tla.formula.ResolvedSpec.Probe;
import tern.tla.formula.ResolvedSpec.Safety;
import tern.tla.wire.ExportRequest;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.Action;
import tlc2.tool.impl.Tool;

/// Collects the formulas of a spec that its configuration uses.
public final class SpecExport {
  private final LoadedSpec spec;
  private final Tool tool;
  private final Expressions expressions;

  public SpecExport(LoadedSpec spec) {
    this.spec = spec;
    this.tool = (Tool) spec.tool();
    this.expressions = new Expressions(tool, new Literals(spec.strings()));
  }

  public ResolvedSpec export(ExportRequest request, List<ExprNode> assumptions) {
    var formulas = new LinkedHashMap<String, Formula>();
    request.formulas().forEach(name -> formulas.put(name, stateFunction(name)));
    var probes = new LinkedHashMap<String, List<Probe>>();
    var probed = Set.copyOf(request.probedModules());
    formulas.forEach((name, it) -> probes.put(name, Conditions.of(it, expressions, probed)));
    var properties = new LinkedHashMap<String, Safety>();
    request.properties().forEach(name -> properties.put(name, safety(name)));
    var init = init();
    var next = next();
    var actionConstraint = Primitive.AND.of(expressions.all(tool.getActionConstraints()));
    var assumed = assumptions.stream().map(expressions::of).toList();
    var symmetry = optional(request.symmetry());
    var view = optional(request.view());
    return new ResolvedSpec(
        Stream.of(tool.getSpecProcessor().getVariablesNodes())
            .map(it -> it.getName().toString())
            .toList(),
        expressions.literals.names(), // complete only now
        expressions.literals.modelValues(),
        init,
        next,
        formulas,
        probes,
        actionConstraint,
        properties,
        assumed,
        symmetry,
        view);
  }

  private Formula init() {
    var conjuncts = new ArrayList<Formula>();
    for (int i = 0; i < tool.getInitStateSpec().size(); i++) {
      Action conjunct = tool.getInitStateSpec().elementAt(i);
      conjuncts.add(expressions.of(conjunct.pred, conjunct.con));
    }
    return conjuncts.isEmpty() ? new Formula.Truth(false) : Primitive.AND.of(conjuncts);
  }

  private Formula next() {
    Action next = tool.getNextStateSpec();
    if (next == null) {
      return new Formula.Truth(false);
    }
    String name = ActionSplitter.name(next.getOpDef());
    return new StepMarks(spec, expressions)
        .splitInside(name, name, expressions.of(next.pred, next.con));
  }

  private @Nullable Formula optional(String name) {
    return name.isEmpty() ? null : stateFunction(name);
  }

  /// Returns a constant or an operator of the root module. TLC reports any unsuitable name.
  private Formula stateFunction(String name) {
    ModuleNode root = tool.getSpecProcessor().getRootModule();
    return Stream.<SymbolNode>concat(
            Stream.of(root.getConstantDecls()), Stream.of(root.getOpDefs()))
        .filter(it -> it.getName().equals(name))
        .filter(it -> it.getArity() == 0 && it.getLevel() <= LevelConstants.VariableLevel)
        .findFirst()
        .map(it -> expressions.call(it, List.of()))
        .orElse(new Formula.ForTlc("the name " + name + ", which has no value in a state"));
  }

  private Safety safety(String property) {
    var initially = new ArrayList<Formula>();
    var everyStep = new ArrayList<Formula>();
    boolean isWhole = true;
    for (Conjunct conjunct : TemporalProperties.conjuncts(tool, spec.operator(property))) {
      switch (conjunct.form()) {
        case INITIALLY -> initially.add(test(conjunct));
        case EVERY_STEP -> everyStep.add(test(conjunct));
        case ALWAYS -> {
          initially.add(test(conjunct));
          everyStep.add(Primitive.PRIME.of(initially.getLast()));
        }
        default -> isWhole = false;
      }
    }
    return new Safety(Primitive.AND.of(initially), Primitive.AND.of(everyStep), isWhole);
  }

  private Formula test(Conjunct conjunct) {
    Formula test = expressions.of(conjunct.test(), conjunct.bound());
    return conjunct.isNegated() ? Primitive.NOT.of(test) : test;
  }
}
