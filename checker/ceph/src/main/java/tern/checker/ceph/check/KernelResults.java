package tern.checker.ceph.check;

import java.util.List;
import java.util.SortedMap;
import tern.checker.binding.report.PropertyReport;

/// The results of exploring the kernel on one case.
///
/// @param complete whether every reachable state was explored
record KernelResults(
    Counts counts,
    boolean complete,
    SortedMap<String, Long> actions,
    List<PropertyReport> properties,
    List<Counterexample> violations) {}
