/// Runs `tern explore` and `tern fuzz` on Apache Spark.
@Internal
@NullMarked
package tern.checker.spark;

import org.jspecify.annotations.NullMarked;
import tern.checker.engine.Internal;
