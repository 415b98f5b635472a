/// Reads lesson files, and checks them by search.
@Internal
@NullMarked
package tern.cli.teach.lesson;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
