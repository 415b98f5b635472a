/// Reads and writes TLC configurations (`.cfg` files).
@NullMarked
package tern.tla.config;

import org.jspecify.annotations.NullMarked;
