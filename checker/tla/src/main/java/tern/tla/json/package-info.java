/// JSON as a stream of tokens, whichever parser makes them: Jackson on a JVM, the browser's own in
/// the page.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.tla.json;

import org.jspecify.annotations.NullMarked;
