/// The base classes of the commands, and the options that the commands of several packages share.
@Internal
@NullMarked
package tern.cli.command;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
