/// The processes of `tern run`: a file server, a monitor and a client that note every step and take
/// orders.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.runtime.daemon;

import org.jspecify.annotations.NullMarked;
