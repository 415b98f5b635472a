/// Builds the page, on a JVM: compiles the kernel to JavaScript, collects the data and writes the
/// files.
///
/// Ceph's lessons are in `src/main/lessons`, and the others in its directory `textbook`. The tasks
/// in `former` and `free-play` are not shown: their states keep old addresses working, and add
/// models to free play. The build checks each lesson as `tern page --lesson` does. For each `Break
/// it` task on Ceph, the tests also check that the goal is unreachable while the rule is in force,
/// and that the browser can search all states.
///
/// The exercises come from `spec/findings.json`, one for each repair, with the titles and groups in
/// `exercises.json`. An exercise starts five steps before the end of the first counterexample that
/// its repair removes. Its difficulty is the number of states that a breadth-first search meets
/// before the goal: level 1 is below 30, level 2 below 100, and level 3 above that. The groups are
/// sorted by their mean level.
@Internal
@NullMarked
package tern.page.build;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
