/// Mutation analysis of the state: one component of a reachable state gets another value, and the
/// properties are to notice. A component that none of them notices has its reason in
/// `spec/coverage/unnoticed.json`, written by hand and checked against what is noticed.
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.mutation;

import org.jspecify.annotations.NullMarked;
