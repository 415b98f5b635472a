/// The evaluator's values, and the operators of TLA+ on them.
///
/// ```text
/// Val = Atom | SetVal | FunVal | LazySet | LazyFunction
/// ```
///
/// Each finite value has one concrete form, and contains only concrete values. A lazy value may be
/// huge or infinite, and is listed only on demand. A [Pool] gives a value a number when it enters a
/// state or a memo. An operator throws [Undefined] wherever TLC might fail or warn.
@NullMarked
package tern.tla.eval.value;

import org.jspecify.annotations.NullMarked;
