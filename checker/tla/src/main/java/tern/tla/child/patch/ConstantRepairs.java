package tern.tla.child.patch;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.TLCState;
import tlc2.tool.impl.SymbolNodeValueLookupProvider;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.IValue;
import tlc2.value.impl.OpRcdValue;

/// The [repairs][TlcPatches] of the constants that a configuration defines.
public final class ConstantRepairs {
  private ConstantRepairs() {}

  /// Issue 648: with `C <- Op`, `C` has the value that TLC has stored for `Op`. Evaluating `Op`
  /// again would draw other random elements.
  public static Object meaning(
      Tool tool, SymbolNode name, Context bound, @Nullable TLCState state, boolean cutoff) {
    Object meaning = tool.lookup(name, bound, state, cutoff);
    return name.getKind() == ASTConstants.ConstantDeclKind
            && meaning instanceof OpDefNode it
            && it.getArity() == 0
            && tool.lookup(it, Context.Empty, cutoff) instanceof IValue value
        ? value
        : meaning;
  }

  /// Returns the level of a definition, which TLC evaluates in advance if that is 0. TLC would
  /// follow every call in the definition, again for each use, even if SANY has found a variable in
  /// it.
  public static int level(
      SymbolNodeValueLookupProvider tlc, SemanticNode body, Context bound, int toolId) {
    int level = ((LevelNode) body).getLevel();
    return level > 0 ? level : tlc.getLevelBound(body, bound, toolId);
  }

  /// Prepares a constant for use by several threads. An operator that is given as a table, as in
  /// `F(0) = 1`, has no fingerprint, so only its entries are prepared.
  public static IValue initialize(IValue constant) {
    if (!(constant instanceof OpRcdValue table)) {
      return constant.initialize();
    }
    for (int i = 0; i < table.values.size(); i++) {
      Stream.of((IValue[]) table.domain.elementAt(i)).forEach(IValue::initialize);
      ((IValue) table.values.elementAt(i)).initialize();
    }
    return table;
  }
}
