/// A stream of JSON tokens that is independent of the parser. The parser is Jackson on a JVM, and
/// the browser's own parser when Tern runs in a web page.
@NullMarked
package tern.tla.json;

import org.jspecify.annotations.NullMarked;
