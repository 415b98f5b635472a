/// Implements `tern check`. For each model and protocol variant, it explores the kernel, runs TLC
/// on the spec, and compares the two state graphs. It then compares the results with the expected
/// results in `manifest.json`.
///
/// ```text
/// Case  -> CaseJob (SpecJob) -> ManifestCheck -> Report -> ReportTable, ReportText | ReportJson
/// ```
@Internal
@NullMarked
package tern.ceph.verify.check;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
