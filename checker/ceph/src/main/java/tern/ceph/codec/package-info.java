/// Converts the kernel's objects to TLA+ values and back, without loss in either direction.
///
/// The kernel's types mirror the spec's records, so nearly all of the encoding follows from the
/// types: a record's components become fields of the same names, an alternative of a sealed
/// interface adds a field that names it, and vavr's collections become functions, sets and
/// sequences. [KernelTypes] lists the few types that the spec encodes differently.
@Internal
@NullMarked
package tern.ceph.codec;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
