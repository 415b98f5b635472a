/// Reads Ceph's crash reports, and matches crashes and symptoms to findings.
@Internal
@NullMarked
package tern.lab.crash;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
