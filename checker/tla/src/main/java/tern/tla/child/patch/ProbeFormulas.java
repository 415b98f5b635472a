package tern.tla.child.patch;

import java.util.Optional;
import java.util.stream.Stream;
import tern.tla.child.actions.LoadedSpec;
import tern.tla.child.actions.TemporalProperties;
import tern.tla.wire.PremiseProbe;
import tla2sany.semantic.OpDefNode;
import tlc2.tool.Action;
import tlc2.tool.ITool;
import tlc2.util.Context;
import util.UniqueString;

/// Gives TLC the formulas of a [PremiseProbe], through two [patches][TlcPatches]. A generated
/// module cannot state them, since a premise may use the names of a quantifier, a `LET` or an
/// instance.
public final class ProbeFormulas {
  private ProbeFormulas() {}

  /// Returns the fairness conditions that TLC assumes.
  public static Action[] fairness(ITool tool) {
    return probe(tool).map(PremiseProbe::isFair).orElse(true) ? tool.getTemporals() : new Action[0];
  }

  /// Returns the liveness properties that TLC checks.
  public static Action[] properties(ITool tool) {
    return probe(tool).map(it -> formulas(tool, it)).orElseGet(tool::getImpliedTemporals);
  }

  private static Optional<PremiseProbe> probe(ITool tool) {
    return Stream.of(LoadedSpec.processor(tool).getRootModule().getOpDefs())
        .flatMap(it -> PremiseProbe.named(it.getName().toString()).stream())
        .findFirst();
  }

  /// Returns `P ~> FALSE` for the probe's premise.
  private static Action[] formulas(ITool tool, PremiseProbe probe) {
    var nowhere = operator(tool, PremiseProbe.OPERATOR);
    var premise =
        TemporalProperties.premise(tool, operator(tool, probe.property()), probe.member());
    var bound = Context.Empty.cons(nowhere.getParams()[0], premise);
    return new Action[] {new Action(nowhere.getBody(), bound)};
  }

  private static OpDefNode operator(ITool tool, String name) {
    return LoadedSpec.processor(tool).getRootModule().getOpDef(UniqueString.uniqueStringOf(name));
  }
}
