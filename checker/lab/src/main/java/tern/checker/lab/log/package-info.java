/// Reads the logs of real metadata servers, and lists the migrations in them.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.lab.log;

import org.jspecify.annotations.NullMarked;
