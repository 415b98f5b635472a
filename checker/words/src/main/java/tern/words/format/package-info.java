/// Reads and writes traces: files, sequence diagrams and graphs.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.words.format;

import org.jspecify.annotations.NullMarked;
