package tern.checker.ceph;

import tern.checker.binding.Capabilities;
import tern.checker.ceph.describe.KernelMachine;
import tern.checker.ceph.waiting.WaitingJson;
import tern.checker.ceph.waiting.WaitingReport;
import tern.checker.ceph.waiting.WaitingText;
import tern.engine.report.Paper;
import tern.tla.trace.ValuePath;

/// The reports of the option `--waiting` for a model of Ceph.
record CephWaitingReports(CephBinding ceph) implements Capabilities.WaitingReports {
  @Override
  public String text(ValuePath behaviour, int steps, Paper paper) {
    return WaitingText.of(waiting(behaviour, steps), paper);
  }

  @Override
  public String json(ValuePath behaviour, int steps) {
    return WaitingJson.of(ceph.name(), ceph.protocol(), waiting(behaviour, steps));
  }

  private WaitingReport waiting(ValuePath behaviour, int steps) {
    return WaitingReport.of(ceph.model(), KernelMachine.path(behaviour), steps);
  }
}
