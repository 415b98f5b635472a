/// A relay between the processes of a Ceph cluster. It delays messages and closes connections, but
/// never invents, alters or reorders a message.
@Internal
@NullMarked
package tern.lab.relay;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
