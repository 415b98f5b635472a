package tern.tla.child;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tern.tla.child.actions.LoadedSpec;
import tern.tla.child.tree.FaultException;
import tern.tla.wire.Fault.Kind;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.util.Vect;
import tlc2.value.IValue;
import tlc2.value.impl.OpValue;
import tlc2.value.impl.Value;

/// Changes the constants of a spec that TLC has loaded, which is far faster than parsing it again.
///
/// TLC stores the value of a constant in its declaration. While it loads a spec, it also evaluates
/// each constant definition without parameters, and stores that value in the definition. This class
/// replaces the former, and has TLC evaluate the latter again.
final class ConstantValues {
  private final ITool tool;
  private final int toolId;
  private final Set<String> configured = new HashSet<>();

  /// The definitions whose values TLC has computed in advance.
  private final List<OpDefNode> derived;

  ConstantValues(ITool tool) {
    this.tool = tool;
    this.toolId = ((Tool) tool).getId();
    var config = ((Tool) tool).getModelConfig();
    if (!config.getOverrides().isEmpty()) {
      throw new FaultException(Kind.CONFIG, "constants cannot change if the configuration has <-");
    }
    for (int i = 0; i < config.getConstants().size(); i++) {
      configured.add((String) ((Vect<?>) config.getConstants().elementAt(i)).elementAt(0));
    }
    this.derived =
        Stream.of(LoadedSpec.processor(tool).getModuleTbl().getModuleNodes())
            .flatMap(module -> Arrays.stream(module.getOpDefs()))
            .filter(this::isDerived)
            .distinct()
            .toList();
  }

  private boolean isDerived(OpDefNode definition) {
    return definition.getToolObject(toolId) instanceof IValue value
        && !(value instanceof OpValue)
        && !definition.getOriginallyDefinedInModuleNode().isStandard()
        && !configured.contains(definition.getName().toString());
  }

  /// Gives new values to names that the configuration assigns.
  void set(Map<String, Value> values) {
    ModuleNode root = LoadedSpec.processor(tool).getRootModule();
    for (String name : values.keySet()) {
      if (!configured.contains(name)) {
        throw new FaultException(Kind.CONFIG, "the configuration has no constant " + name);
      }
    }
    var symbols =
        Stream.<SymbolNode>concat(Stream.of(root.getConstantDecls()), Stream.of(root.getOpDefs()));
    for (SymbolNode symbol : symbols.toList()) {
      Value value = values.get(symbol.getName().toString());
      if (value != null) {
        store(symbol, value);
      }
    }
    derived.forEach(definition -> definition.setToolObject(toolId, null));
    derived.forEach(this::evaluate);
  }

  private void evaluate(OpDefNode definition) {
    try {
      store(definition, tool.eval(definition.getBody(), Context.Empty, TLCState.Empty));
    } catch (RuntimeException ignored) {
      // As after loading, TLC then evaluates the definition, and fails, only where it is used.
    }
  }

  private void store(SymbolNode symbol, IValue value) {
    value.deepNormalize();
    symbol.setToolObject(toolId, value);
  }
}
