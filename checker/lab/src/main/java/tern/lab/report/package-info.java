/// Presents a finding together with its evidence and its plan: as a list, as JSON, and as a bug
/// report for Ceph's developers.
@Internal
@NullMarked
package tern.lab.report;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
