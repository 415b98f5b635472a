/// Writes values, diagrams and the failure of a test as text. The formats of trace files belong to
/// the commands; see `TraceFormat` in the module `ceph`.
@NullMarked
package tern.engine.report;

import org.jspecify.annotations.NullMarked;
