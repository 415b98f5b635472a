/// Runs `tern explore` and `tern fuzz` on Apache Spark.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.spark;

import org.jspecify.annotations.NullMarked;
