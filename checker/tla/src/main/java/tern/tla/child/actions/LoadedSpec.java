package tern.tla.child.actions;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.value.ByteWriter;
import tern.tla.child.tree.FaultException;
import tern.tla.child.tree.Formulas;
import tern.tla.child.tree.ModuleFinder;
import tern.tla.child.tree.TlcErrors;
import tern.tla.child.values.ModelValues;
import tern.tla.child.values.TlcEncoder;
import tern.tla.wire.ActionSignature;
import tern.tla.wire.Fault.Kind;
import tern.tla.wire.SpecLocation;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SymbolNode;
import tlc2.TLCGlobals;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.tool.impl.FastTool;
import tlc2.tool.impl.SpecProcessor;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.util.FP64;
import tlc2.value.IValue;
import util.UniqueString;

/// A spec and its configuration, as loaded by TLC.
public final class LoadedSpec {
  private final ITool tool;
  private final List<NamedAction> actions;
  private final UniqueString[] variables;
  private final Set<UniqueString> variableNames;

  /// A string that TLC has numbered after all those of the spec, and before any that a step builds.
  private final UniqueString loaded;

  private OperatorRoles.@Nullable Roles roles;

  public LoadedSpec(ITool tool) {
    this.tool = tool;
    this.loaded = UniqueString.uniqueStringOf("the end of loading");
    this.actions = ActionSplitter.split(tool);
    this.variables =
        Arrays.stream(TLCState.Empty.getVars())
            .map(OpDeclNode::getName)
            .sorted(Comparator.comparing(UniqueString::toString))
            .toArray(UniqueString[]::new);
    this.variableNames = Set.of(variables);
  }

  /// Loads a spec for evaluation on this many threads.
  ///
  /// @throws FaultException if the spec or its configuration is invalid
  public static LoadedSpec read(SpecLocation location, int threads) {
    ModuleFinder resolver = new ModuleFinder(location);
    // Without this call, every state would have the same fingerprint.
    FP64.Init(0);
    TLCGlobals.setNumWorkers(threads);
    try {
      return new LoadedSpec(new FastTool(location.module(), location.config(), resolver));
    } catch (RuntimeException | StackOverflowError failure) {
      throw new FaultException(TlcErrors.reading(failure, location.module(), resolver));
    }
  }

  public ITool tool() {
    return tool;
  }

  public List<NamedAction> actions() {
    return actions;
  }

  public synchronized OperatorRoles.Roles roles() {
    if (roles == null) {
      roles = OperatorRoles.of(tool);
    }
    return roles;
  }

  /// Returns the strings and the names that TLC has met while it loaded the spec.
  public List<UniqueString> strings() {
    return UniqueString.internTbl.toMap().values().stream()
        .filter(it -> it.getTok() < loaded.getTok())
        .toList();
  }

  /// Returns TLC's processed modules. The cast is needed because `ITool` lacks this accessor in
  /// some versions.
  public static SpecProcessor processor(ITool tool) {
    return ((Tool) tool).getSpecProcessor();
  }

  public boolean hasVariable(UniqueString name) {
    return variableNames.contains(name);
  }

  /// Whether the root module has a parameterless operator of this name that has a value in a single
  /// state.
  public boolean hasStateFunction(String name) {
    OpDefNode operator =
        processor(tool).getRootModule().getOpDef(UniqueString.uniqueStringOf(name));
    return operator != null
        && operator.getArity() == 0
        && operator.getLevel() <= LevelConstants.VariableLevel;
  }

  /// Returns the parameterless operator of the root module with this name.
  public OpDefNode operator(String name) {
    OpDefNode operator =
        processor(tool).getRootModule().getOpDef(UniqueString.uniqueStringOf(name));
    if (operator == null) {
      throw new FaultException(Kind.CONFIG, "the spec defines no operator " + name);
    }
    if (operator.getArity() != 0) {
      throw new FaultException(Kind.CONFIG, "the operator " + name + " has parameters");
    }
    return operator;
  }

  /// Returns the value of a constant, or of a parameterless operator in `state`.
  ///
  /// @param evaluator [#tool], or a copy that records the call stack
  public IValue value(ITool evaluator, String name, TLCState state) {
    SymbolNode symbol =
        Stream.<SymbolNode>of(processor(tool).getRootModule().getConstantDecls())
            .filter(constant -> constant.getName().toString().equals(name))
            .findFirst()
            .orElseGet(() -> operator(name));
    if (symbol.getLevel() > LevelConstants.VariableLevel) {
      var message = name + " is an action or a temporal formula, so it has no value in one state";
      throw new FaultException(Kind.CONFIG, message);
    }
    Object found = Formulas.lookup(tool, symbol, Context.Empty);
    return found instanceof IValue value
        ? value
        : evaluator.eval(operatorOf(found, symbol).getBody(), Context.Empty, state);
  }

  private static OpDefNode operatorOf(Object found, SymbolNode symbol) {
    if (found instanceof OpDefNode operator) {
      return operator;
    }
    throw new FaultException(Kind.CONFIG, symbol.getName() + " has no value");
  }

  /// Writes a state as a record of all variables.
  public void write(TLCState state, TlcEncoder encoder) {
    encoder.writeState(state, variables);
  }

  /// Writes the variables, and the actions with their parameters.
  public void writeSignature(ByteWriter out) {
    out.writeCount(variables.length);
    for (UniqueString variable : variables) {
      out.writeString(variable.toString());
    }
    out.writeCount(actions.size());
    TlcEncoder encoder = new TlcEncoder();
    encoder.begin(out);
    var names = new HashMap<String, ModelValues>(); // the parent tells the calls of an action apart
    actions.forEach(
        it -> it.write(out, encoder, names.computeIfAbsent(it.name(), _ -> new ModelValues())));
  }

  /// Writes the roles of the operators in the next-state relation, those around each action, the
  /// names of the helpers, the shared names, the names of the steps, and the signatures of the
  /// actions.
  public void writeRoles(ByteWriter out) {
    var roles = roles().listed();
    out.writeCount(roles.size());
    roles.forEach((name, role) -> {
      out.writeString(name);
      out.writeString(role.name());
    });
    for (NamedAction action : actions) {
      out.writeCount(action.enclosing().size());
      action.enclosing().forEach(out::writeString);
    }
    Set<String> helpers = InnerActions.helpers(this);
    out.writeCount(helpers.size());
    helpers.forEach(out::writeString);
    List<String> shared = InnerActions.sharedNames(tool);
    out.writeCount(shared.size());
    shared.forEach(out::writeString);
    out.writeCount(roles().stepNames().size());
    roles().stepNames().forEach(out::writeString);
    ActionSignature.write(new ChoiceNames(tool).signatures(), out);
  }

  /// Writes the operators of the root module, the names that steps can have, and whether the
  /// specification has fairness.
  public void writeOutline(ByteWriter out) {
    OpDefNode[] operators = processor(tool).getRootModule().getOpDefs();
    out.writeCount(operators.length);
    for (OpDefNode operator : operators) {
      out.writeString(operator.getName().toString());
      out.writeCount(operator.getArity());
      out.writeCount(operator.getLevel());
      TlcErrors.spot(operator.getLocation()).write(out);
    }
    Set<String> actionNames = InnerActions.names(this);
    out.writeCount(actionNames.size());
    actionNames.forEach(out::writeString);
    out.writeBoolean(tool.getTemporals().length > 0);
  }

  /// Returns the names of the variables that have no value in `state`, sorted.
  public static List<String> unassigned(TLCState state) {
    return state.getUnassigned().stream().map(it -> it.getName().toString()).sorted().toList();
  }
}
