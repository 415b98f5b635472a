/// Implements `tern check`. For each model and protocol, it explores the kernel, runs TLC on the
/// spec, compares the two state graphs, and compares the results with the manifest.
///
/// ```text
/// Case  -> CaseJob (SpecJob) -> ManifestCheck -> Report -> ReportTable, ReportText | ReportJson
/// ```
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.check;

import org.jspecify.annotations.NullMarked;
