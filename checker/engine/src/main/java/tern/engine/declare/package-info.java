/// Reads the properties and the fairness that a protocol declares. The declarations themselves,
/// such as `Property`, are in `tern.harness`.
@NullMarked
package tern.engine.declare;

import org.jspecify.annotations.NullMarked;
