/// Reads and writes traces: files, sequence diagrams and graphs.
@Internal
@NullMarked
package tern.checker.ceph.format;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
