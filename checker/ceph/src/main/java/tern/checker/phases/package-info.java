/// The phases of a migration and of a recovery, and the phases that each rank is in.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.phases;

import org.jspecify.annotations.NullMarked;
