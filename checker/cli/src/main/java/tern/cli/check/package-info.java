/// The commands that search all states of any protocol: `check`, `explore`, `find`, `liveness`,
/// `conform` and `diff`.
@Internal
@NullMarked
package tern.cli.check;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
