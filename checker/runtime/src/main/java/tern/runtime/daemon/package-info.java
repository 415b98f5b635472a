/// The processes of `tern run`: a file server, a monitor and a client. Each logs every step and
/// accepts control commands.
@Internal
@NullMarked
package tern.runtime.daemon;

import org.jspecify.annotations.NullMarked;
import tern.kernel.Internal;
