package tern.ceph.verify.check;

import java.util.List;
import java.util.SortedMap;
import tern.binding.report.PropertyReport;

/// The results of exploring the kernel on one case.
record KernelResults(
    Counts counts,
    SortedMap<String, Long> actions,
    List<PropertyReport> properties,
    List<Counterexample> violations) {}
