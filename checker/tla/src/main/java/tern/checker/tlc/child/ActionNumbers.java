package tern.checker.tlc.child;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import tern.checker.tlc.wire.Fault;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.OpDefNode;
import tlc2.tool.Action;
import tlc2.tool.ITool;

/// Maps each of TLC's internal actions to the index of the [NamedAction] that contains it.
///
/// TLC splits the next-state relation into smaller pieces than the named actions, but keeps the
/// same order, so one pass over both lists suffices. The pass moves on to the next named action
/// when it meets a piece that does not belong to the current one. Pieces are matched by their
/// parameter values, or by their operator if the named action has no parameters.
final class ActionNumbers {
  private final IdentityHashMap<Action, Integer> numbers = new IdentityHashMap<>();

  private ActionNumbers() {}

  static ActionNumbers of(ITool tool, List<NamedAction> named) {
    ActionNumbers numbers = new ActionNumbers();
    int at = 0;
    for (Action action : tool.getActions()) {
      if (at < named.size() && !isPart(action, named.get(at))) {
        at = next(named, at);
      }
      if (at == named.size() || !isPart(action, named.get(at))) {
        throw unknown(action);
      }
      numbers.numbers.put(action, at);
    }
    return numbers;
  }

  /// Returns the index of the next action in `named` that differs, in name or parameters, from the
  /// action at index `at`. Equal actions are skipped, because the next-state relation may list the
  /// same disjunct twice in a row.
  private static int next(List<NamedAction> named, int at) {
    NamedAction here = named.get(at);
    int next = at + 1;
    while (next < named.size() && here.isSameAs(named.get(next))) {
      next++;
    }
    return next;
  }

  /// Returns the index of the [NamedAction] that contains this internal action of TLC.
  int of(Action action) {
    Integer number = numbers.get(action);
    if (number == null) {
      throw unknown(action);
    }
    return number;
  }

  /// Whether `action`, one of the pieces into which TLC splits the next-state relation, is part of
  /// `named`. If `named` has parameters, `action` must bind them to the same values. Otherwise both
  /// must have the same operator.
  private static boolean isPart(Action action, NamedAction named) {
    OpDefNode operator = named.action().getOpDef();
    List<?> parameters = named.parameters();
    if (parameters.isEmpty()) {
      return Objects.equals(action.getOpDef(), operator);
    }
    FormalParamNode[] formals = operator.getParams();
    for (int i = 0; i < formals.length; i++) {
      Object bound = action.con.lookup(formals[i]);
      if (bound == null || !parameters.get(i).equals(bound)) {
        return false;
      }
    }
    return true;
  }

  private static FaultException unknown(Action action) {
    return new FaultException(
        new Fault(
            Fault.Kind.SYSTEM, "no action of the spec matches TLC's action " + action, List.of()));
  }
}
