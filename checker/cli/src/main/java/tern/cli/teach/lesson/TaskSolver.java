package tern.cli.teach.lesson;

import java.util.List;
import java.util.Optional;

/// Searches the protocol of a task in the way that the page will. A failure is a
/// [tern.support.UserError] with the `FILE:LINE` of the setting that caused it.
interface TaskSolver {
  /// Returns the protocol of the task.
  Task.Setup setup();

  /// Takes the task's steps `begin`, and returns their exact titles.
  List<String> begin(UncheckedTask task);

  /// Returns a shortest path from the end of [#begin] to the task's goal, if there is one.
  Optional<List<String>> shortestPath(UncheckedTask task, List<String> begin);
}
