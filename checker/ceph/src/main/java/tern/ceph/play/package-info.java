/// Runs the kernel step by step, optionally with a rule of the protocol switched off, and searches
/// for shortest paths. The browser page and the check of lesson files both use this code.
@Internal
@NullMarked
package tern.ceph.play;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
