/// Writes values, diagrams and the failure of a test as text. Trace files are written by
/// `tern.tla.trace`.
@NullMarked
package tern.engine.report;

import org.jspecify.annotations.NullMarked;
