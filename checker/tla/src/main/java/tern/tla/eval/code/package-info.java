/// The translated form of a formula: a tree of [Expr]s that evaluate themselves.
///
/// The tree is immutable, and all threads share it. Whatever changes belongs to one thread: its
/// [Frame] has the current step and the memos, and an [Env] has the local names.
///
/// Each expression knows its [Inputs], such as `pc[1]` or `log[m.dest]`. A costly one is wrapped in
/// a [Memo], which remembers its value for the numbers of these inputs. Most steps change only a
/// small part of a state, so most expressions are never evaluated twice.
///
/// An action is evaluated by [Steps], which search for its successors as TLC does.
@NullMarked
package tern.tla.eval.code;

import org.jspecify.annotations.NullMarked;
