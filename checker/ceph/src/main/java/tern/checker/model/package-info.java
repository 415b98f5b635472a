/// Reads the models, which are TLC configurations under `spec/models` shared by TLC and the
/// checker, and the manifest of their expected results.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.model;

import org.jspecify.annotations.NullMarked;
