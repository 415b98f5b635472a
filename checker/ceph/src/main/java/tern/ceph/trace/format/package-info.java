/// The formats in which the commands write a trace of Ceph's protocol: files, sequence diagrams and
/// graphs. The readers and writers that serve any spec are in `tern.tla.trace`.
@Internal
@NullMarked
package tern.ceph.trace.format;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
