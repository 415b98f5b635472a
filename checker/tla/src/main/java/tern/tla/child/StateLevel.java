package tern.tla.child;

import java.util.Comparator;
import java.util.List;
import tern.tla.child.tree.FaultException;
import tern.tla.child.tree.TlcErrors;
import tern.tla.wire.Fault;
import tla2sany.semantic.NumeralNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StringNode;

/// Refuses `TLCGet("level")`, since a state that the parent sends has no level. The bundled TLC
/// fails when it evaluates the call. A current one would return 1, and so ignore a bound.
final class StateLevel {
  private static final String KEY = "level";

  /// The class by which a current TLC reads the level from the state.
  private static final String READER = "tlc2/module/TLCGetSet.class";

  private StateLevel() {}

  /// Throws a [FaultException] if the definitions may ask for the level, and TLC would not fail.
  static void refuseIfIgnored(UsedDefinitions definitions) {
    if (ClassLoader.getSystemResource(READER) == null) {
      return;
    }
    var used = definitions.tree();
    if (used.nodes().noneMatch(StateLevel::isKey)) {
      return;
    }
    var first =
        used.usesOfNative("TLCGet")
            .filter(StateLevel::mayAskForLevel)
            .map(it -> TlcErrors.spot(it.getLocation()))
            .min(Comparator.comparing(Fault.Spot::module).thenComparingInt(Fault.Spot::line));
    if (first.isPresent()) {
      var message =
          "TLCGet(\"level\") is not supported: Tern evaluates each state alone, so bound a variable instead, or use --max-depth";
      throw new FaultException(new Fault(Fault.Kind.CONFIG, message, List.of(first.get())));
    }
  }

  private static boolean mayAskForLevel(SemanticNode use) {
    var argument = use instanceof OpApplNode call ? call.getArgs()[0] : use;
    return isKey(argument) || !(argument instanceof StringNode || argument instanceof NumeralNode);
  }

  private static boolean isKey(SemanticNode node) {
    return node instanceof StringNode it && it.getRep().toString().equals(KEY);
  }
}
