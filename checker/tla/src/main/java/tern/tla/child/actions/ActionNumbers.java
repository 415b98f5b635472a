package tern.tla.child.actions;

import java.util.ArrayDeque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Queue;
import tern.tla.child.tree.FaultException;
import tern.tla.child.tree.TlcErrors;
import tern.tla.wire.Fault;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.Action;
import tlc2.tool.ITool;

/// Maps each of TLC's internal actions to the index of the [NamedAction] that contains it.
///
/// TLC splits the next-state relation into smaller pieces than the named actions, but keeps the
/// same order, so one pass over both lists suffices. Newer versions of TLC also keep a piece for
/// each quantifier over an empty set. Such a piece allows no step, and belongs to no named action.
public final class ActionNumbers {
  private final IdentityHashMap<Action, Integer> numbers = new IdentityHashMap<>();

  private record Piece(SemanticNode formula, int number) {}

  private ActionNumbers() {}

  @SuppressWarnings("ReferenceEquality") // Both splits return nodes of the same tree.
  public static ActionNumbers of(ITool tool, List<NamedAction> named) {
    Queue<Piece> pieces = new ArrayDeque<>();
    for (int i = 0; i < named.size(); i++) {
      for (SemanticNode formula : ActionFragments.of(tool, named.get(i).action())) {
        pieces.add(new Piece(formula, i));
      }
    }
    ActionNumbers numbers = new ActionNumbers();
    for (Action action : tool.getActions()) {
      if (!pieces.isEmpty() && pieces.element().formula() == action.pred) {
        numbers.numbers.put(action, pieces.remove().number());
      }
    }
    return numbers;
  }

  /// Returns the index of the [NamedAction] that contains this internal action of TLC.
  public int of(Action action) {
    Integer number = numbers.get(action);
    if (number == null) {
      throw new FaultException(
          new Fault(
              Fault.Kind.SYSTEM,
              "Tern cannot tell which action of the spec this formula belongs to",
              List.of(TlcErrors.spot(action.pred.getLocation()))));
    }
    return number;
  }
}
