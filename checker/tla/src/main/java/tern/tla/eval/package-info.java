/// Tern's own evaluator of TLA+. It computes the states, the steps and the properties of a spec in
/// the JVM of the search. Begin with [TranslatedSpec].
///
/// ```text
/// ResolvedSpec ──Translator──▶ code.Expr ──Evaluator──▶ states as arrays of numbers
///                                                        │ Numbering
///                                                        ▼
///                                                      Value, for traces and for TLC
/// ```
///
/// The evaluator never guesses. Wherever it has no code for a formula, or TLC might fail or warn,
/// it throws `Undefined`, and its caller asks TLC instead. It has no static state, and uses none of
/// TLC's classes.
@NullMarked
package tern.tla.eval;

import org.jspecify.annotations.NullMarked;
