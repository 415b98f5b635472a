/// Computes the causal order of the steps in a trace of the kernel, and shortens counterexamples.
///
/// ```text
/// Path --Causality--> past, future, vector clocks
/// Path --Reducer----> a shorter Path to the same violation, replayed on the kernel
/// ```
@Internal
@NullMarked
package tern.ceph.trace.shrink;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
