package tern.cli.oracle;

import tern.cli.oracle.Machine.Action;

/// A driver that behaves as a [Machine] does.
public class MachineDriver extends PartialDriver {
  public MachineDriver(Machine machine) {
    super(machine);
  }

  void offer(int x) {
    call(Action.Offer, x);
  }
}
