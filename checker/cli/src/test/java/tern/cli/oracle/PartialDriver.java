package tern.cli.oracle;

import java.util.Map;
import tern.cli.oracle.Machine.Action;
import tern.cli.oracle.Machine.Edge;

/// A driver that behaves as a [Machine] does, but lacks a method for `Offer`.
class PartialDriver {
  private final Machine machine;
  int at;

  PartialDriver(Machine machine) {
    this.machine = machine;
  }

  void add(int x) {
    call(Action.Add, x);
  }

  int poll() {
    return call(Action.Poll, 0);
  }

  int readNext() {
    return call(Action.ReadNext, 0);
  }

  int get(int x) {
    return call(Action.Get, x);
  }

  int swap(int x) {
    return call(Action.Swap, x);
  }

  void submit() {
    call(Action.Submit, 0);
  }

  void moveNext() {
    call(Action.MoveNext, 0);
  }

  Map<String, ?> observe() {
    return Map.of("at", at);
  }

  final int call(Action action, int input) {
    var outcome = machine.edges().get(new Edge(at, action, input));
    if (outcome == null) {
      throw new IllegalStateException(action + " is not enabled in state " + at);
    }
    at = outcome.to();
    return outcome.result();
  }
}
