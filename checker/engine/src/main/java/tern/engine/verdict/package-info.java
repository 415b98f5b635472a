/// Finds the reasons to doubt a pass, such as an impure protocol or an action that never happens. A
/// [Judgement] turns these doubts into a verdict.
@NullMarked
package tern.engine.verdict;

import org.jspecify.annotations.NullMarked;
