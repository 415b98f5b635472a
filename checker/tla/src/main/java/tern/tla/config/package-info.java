/// Reads and writes TLC configurations (`.cfg` files).
///
/// Internal: this package may change with any release.
@NullMarked
package tern.tla.config;

import org.jspecify.annotations.NullMarked;
