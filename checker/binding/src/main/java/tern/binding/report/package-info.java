/// The parts of a command's report that are the same for every protocol: tables, units, verdicts
/// and JUnit XML.
@Internal
@NullMarked
package tern.binding.report;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
