/// The language in which a user describes a state to search for.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.words.situation;

import org.jspecify.annotations.NullMarked;
