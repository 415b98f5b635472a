/// Reads the logs of real metadata servers, and lists the migrations in them.
@Internal
@NullMarked
package tern.lab.log;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
