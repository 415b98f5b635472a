package tern.lab.crash;

import java.util.ArrayList;
import java.util.List;

/// The parts of one crash that [CrashText] has found so far. A part that is missing is empty.
final class CrashParts {
  /// The distance in a stack from `abort` to the caller of the C library's `assert`. The two
  /// functions between them often have no names.
  private static final int ABORT_TO_ASSERTING = 3;

  /// The place of the first part.
  String place = "";

  /// The program that the text had last named at that place.
  String process = "";

  String function = "";
  String line = "";

  /// All frames of the stack, the innermost first.
  final List<String> frames = new ArrayList<>();

  boolean isEmpty() {
    return !hasFailure() && !hasFrames();
  }

  /// Whether a function or a line says what has failed.
  boolean hasFailure() {
    return !function.isEmpty() || !line.isEmpty();
  }

  boolean hasFrames() {
    return !frames.isEmpty();
  }

  /// Returns the frames that a [Crash] keeps.
  List<String> stack() {
    var stack = new ArrayList<String>();
    int abort = frames.indexOf("abort");
    for (int i = 0; i < frames.size(); i++) {
      var frame = frames.get(i);
      if (stack.isEmpty() && frame.startsWith("ceph::__ceph_a")) {
        stack.add(Crash.ASSERT);
      } else if (stack.isEmpty() && frame.startsWith("std::__throw_")) {
        stack.add(frame);
      } else if (isCephFunction(frame)) {
        if (stack.isEmpty() && abort >= 0 && i == abort + ABORT_TO_ASSERTING) {
          stack.add(Crash.PLAIN_ASSERT);
        }
        stack.add(frame);
      }
    }
    return stack;
  }

  private static boolean isCephFunction(String frame) {
    return frame.contains("::") && !frame.matches("(std::|__|ceph::__).*");
  }
}
