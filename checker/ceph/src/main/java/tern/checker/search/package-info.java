/// Searches of the kernel for one behaviour.
///
/// ```text
/// Model, Situation --Finder--> the shortest Path that ends where it holds
/// Model, Breach ----Faults---> the Path to it that takes the fewest acts of the environment
/// ```
///
/// Internal: this package may change with any release.
@NullMarked
package tern.checker.search;

import org.jspecify.annotations.NullMarked;
