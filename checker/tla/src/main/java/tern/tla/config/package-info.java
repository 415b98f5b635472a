/// Reads and writes TLC configurations (`.cfg` files).
@Internal
@NullMarked
package tern.tla.config;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
