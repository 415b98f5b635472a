package tern.checker.tlc.child;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tern.checker.value.ByteWriter;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.Action;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.value.IValue;

/// Collects the steps from one state, and writes the actions that each step calls below its
/// [NamedAction], such as a PlusCal label, or `Receive(m)` in `\E m \in inbox : Receive(m)`.
final class InnerActions {
  private final LoadedSpec spec;
  private final Set<String> outerNames;
  private final IdentityHashMap<SemanticNode, Boolean> hasCalls = new IdentityHashMap<>();
  private final List<Steps> pending = new ArrayList<>();

  /// The successors that one action gives in the state `from`.
  private record Steps(TLCState from, NamedAction action, List<TLCState> successors) {}

  /// The actions of one branch, beginning with the outermost, and the index of the main one.
  private record Chain(List<NamedAction> calls, int main) {}

  InnerActions(LoadedSpec spec) {
    this.spec = spec;
    this.outerNames = spec.actions().stream().map(NamedAction::name).collect(Collectors.toSet());
  }

  /// Adds a step from the current state.
  @SuppressWarnings("ReferenceEquality") // TLC cannot compare all values of parameters.
  void add(TLCState from, NamedAction action, TLCState successor) {
    if (pending.isEmpty() || pending.getLast().action() != action) {
      pending.add(new Steps(from, action, new ArrayList<>()));
    }
    pending.getLast().successors().add(successor);
  }

  /// Writes the chains of calls of each step that has been added, and forgets these steps.
  void write(ByteWriter out, TlcEncoder encoder) {
    for (Steps steps : pending) {
      for (List<Chain> chains : chains(steps)) {
        out.writeCount(chains.size());
        for (Chain chain : chains) {
          out.writeCount(chain.calls().size() - 1);
          chain.calls().stream().skip(1).forEach(call -> call.write(out, encoder));
          out.writeCount(chain.main());
        }
      }
    }
    clear();
  }

  void clear() {
    pending.clear();
  }

  /// Returns the action that describes a step of `action` best.
  NamedAction main(NamedAction action, TLCState from, TLCState to) {
    List<Chain> chains = chains(new Steps(from, action, List.of(to))).getFirst();
    return chains.isEmpty() ? action : chains.getFirst().calls().get(chains.getFirst().main());
  }

  /// Returns the chains of each successor.
  private List<List<Chain>> chains(Steps steps) {
    NamedAction action = steps.action();
    List<List<Chain>> chains =
        Stream.<List<Chain>>generate(ArrayList::new).limit(steps.successors().size()).toList();
    if (action.name().contains("!")
        || hasCalls.computeIfAbsent(action.action().pred, this::calls)) {
      Branches branches = new Branches(spec.tool(), action, steps.from(), steps.successors());
      for (Branches.Branch branch : branches.all()) {
        chains.get(branch.successor()).add(chain(action, branches, branch));
      }
    }
    return chains;
  }

  private boolean calls(SemanticNode formula) {
    return called(spec.tool(), List.of(formula)).findAny().isPresent();
  }

  /// Returns every name that a step of the spec may have.
  static Set<String> names(LoadedSpec spec) {
    List<SemanticNode> formulas = spec.actions().stream().map(it -> it.action().pred).toList();
    return Stream.concat(
            spec.actions().stream().map(NamedAction::name), called(spec.tool(), formulas))
        .flatMap(InnerActions::spellings)
        .collect(Collectors.toSet());
  }

  /// Returns the names of the actions that these formulas may call.
  private static Stream<String> called(ITool tool, List<SemanticNode> formulas) {
    SpecTree tree = new SpecTree(tool, formulas);
    return tree.calls(0)
        .flatMap(call ->
            tree.lookup(call.getOperator()) instanceof OpDefNode it && Branches.isAction(it)
                ? Stream.of(it.getName().toString())
                : Stream.empty());
  }

  private Chain chain(NamedAction outer, Branches branches, Branches.Branch branch) {
    List<NamedAction> calls = new ArrayList<>();
    add(calls, outer.name(), outer.parameters(), outer.action());
    int main = calls.size() - 1;
    for (int i = 0; i < branch.calls().size(); i++) {
      Branches.Call call = branch.calls().get(i);
      boolean isHelper = branch.main() >= 0 && i >= branch.main();
      // If Timeout calls Restart, and Next calls both, a class must tell the two apart.
      if (!isHelper || !outerNames.contains(call.name())) {
        add(calls, call.name(), branches.parameters(call, branch), outer.action());
      }
      main = isHelper ? main : calls.size() - 1;
    }
    return new Chain(calls, main);
  }

  private static void add(
      List<NamedAction> calls, String name, List<IValue> parameters, Action outer) {
    spellings(name).forEach(it -> calls.add(new NamedAction(it, parameters, outer, List.of())));
  }

  /// Returns an action's name, and for `I!Send` of an instance also `Send`, which Java allows.
  private static Stream<String> spellings(String name) {
    return Stream.of(name, name.substring(name.lastIndexOf('!') + 1)).distinct();
  }
}
