/// The code that runs in the child JVM and calls TLC. The parent exchanges [tern.checker.tlc.wire]
/// frames with it over standard input and output.
///
/// TLC keeps its state in static fields, so each child JVM reads only one spec.
@Internal
@NullMarked
package tern.checker.tlc.child;

import org.jspecify.annotations.NullMarked;
import tern.checker.engine.Internal;
