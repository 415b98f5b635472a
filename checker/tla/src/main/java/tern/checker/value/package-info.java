/// TLA+ values as immutable Java objects that do not depend on TLC. The states of a spec, and the
/// translated states of a Java implementation, consist of these values.
///
/// ```text
/// Value = Bool | Int | Str | SetOf | Tuple | Fn
/// ```
///
/// Each value has exactly one representation, so that equal TLA+ values are equal Java objects: a
/// function whose domain is 1..n (including the empty function) is a [Tuple], any other function is
/// an [Fn], and a record is an [Fn] whose domain consists of strings.
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
@NullMarked
package tern.checker.value;

import org.jspecify.annotations.NullMarked;
