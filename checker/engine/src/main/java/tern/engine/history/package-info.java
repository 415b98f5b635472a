/// Decides whether a history of operations is linearizable, and draws one that is not.
@NullMarked
package tern.engine.history;

import org.jspecify.annotations.NullMarked;
