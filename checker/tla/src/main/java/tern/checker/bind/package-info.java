/// The interface between the commands and a protocol, [tern.checker.bind.Binding], which Ceph's
/// models and a user's classes both implement.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.bind;

import org.jspecify.annotations.NullMarked;
