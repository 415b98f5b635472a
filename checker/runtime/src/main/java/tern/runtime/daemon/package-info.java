/// The processes of `tern run`: a file server, a monitor and a client. Each logs every step and
/// accepts control commands.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.runtime.daemon;

import org.jspecify.annotations.NullMarked;
