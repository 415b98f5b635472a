/// What the page asks of the kernel. All of it is compiled to JavaScript, and runs on a JVM, too.
///
/// ```text
/// page ──Main──▶ Run ──▶ Told ──▶ Json ──▶ page
///                 │  Network, RuleViolations: the steps that break a rule
///                 └──▶ Search: the shortest way from here to a situation
/// ```
///
/// Internal: this package may change with any release.
@NullMarked
package tern.page;

import org.jspecify.annotations.NullMarked;
