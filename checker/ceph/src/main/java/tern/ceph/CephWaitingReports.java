package tern.ceph;

import tern.binding.Capabilities;
import tern.ceph.explain.waiting.WaitingJson;
import tern.ceph.explain.waiting.WaitingReport;
import tern.ceph.explain.waiting.WaitingText;
import tern.ceph.trace.describe.KernelMachine;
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
