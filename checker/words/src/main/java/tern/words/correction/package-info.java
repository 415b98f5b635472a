/// Reads traces that predate a correction of the model, and names the correction that stops one.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.words.correction;

import org.jspecify.annotations.NullMarked;
