/// Converts states and traces to the data of the browser page, and saves the trace of a failed
/// test.
@NullMarked
package tern.engine.page;

import org.jspecify.annotations.NullMarked;
