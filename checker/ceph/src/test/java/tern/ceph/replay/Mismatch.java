package tern.ceph.replay;

import java.util.List;
import tern.checker.tlc.TraceStep;

/// A difference between spec and kernel. Its message names the step and what differs.
final class Mismatch extends AssertionError {
  private static final long serialVersionUID = 1;

  /// The subject of an error of TLC, whose message names its own place.
  static final String NO_SUBJECT = "";

  /// The name of the action or property that differs.
  final String subject;

  /// The steps that show the difference, without any after it.
  final transient ReplayPath path;

  /// The states of the path, from the first that both sides have had.
  final transient List<TraceStep> trace;

  /// Whether both sides have given an answer, rather than an error.
  boolean isEvaluated = true;

  Mismatch(String message, String subject, ReplayPath path, List<TraceStep> trace) {
    super(message);
    this.subject = subject;
    this.path = path;
    this.trace = List.copyOf(trace);
  }

  /// Marks this as an error of one side.
  Mismatch asError() {
    isEvaluated = false;
    return this;
  }
}
