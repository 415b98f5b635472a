/// The programs of this machine and the root file systems that hold Ceph. Implements `tern ceph
/// install`.
@Internal
@NullMarked
package tern.lab.host;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
