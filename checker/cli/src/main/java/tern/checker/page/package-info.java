/// The page as the commands hand it out: as a file, with a trace in it, or from a server. The
/// artifact `tern:page` builds it.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.page;

import org.jspecify.annotations.NullMarked;
