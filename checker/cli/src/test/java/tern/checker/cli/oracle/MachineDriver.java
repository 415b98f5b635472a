package tern.checker.cli.oracle;

import tern.checker.cli.oracle.Machine.Action;

/// A driver that behaves as a [Machine] does.
public class MachineDriver extends PartialDriver {
  public MachineDriver(Machine machine) {
    super(machine);
  }

  void offer(int x) {
    call(Action.Offer, x);
  }
}
