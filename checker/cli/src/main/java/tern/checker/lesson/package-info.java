/// Reads lesson files, and checks them by search.
@Internal
@NullMarked
package tern.checker.lesson;

import org.jspecify.annotations.NullMarked;
import tern.checker.engine.Internal;
