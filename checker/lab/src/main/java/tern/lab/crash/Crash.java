package tern.lab.crash;

import java.util.List;

/// The death of a Ceph process.
///
/// @param process the name of the daemon or client; empty if it is not known
/// @param function the function whose assertion failed, as `Class::function`; empty if none is
///   named
/// @param line the line in which Ceph itself reports the failure; empty if there is only a stack
/// @param stack Ceph's named functions, the innermost first. The first one may instead say how the
///   process died: [#ASSERT], [#PLAIN_ASSERT], or a function that throws an exception.
/// @param version Ceph's version; empty if it is not known
public record Crash(
    String process, String function, String line, List<String> stack, String version) {
  /// The first frame after a failure of Ceph's own `ceph_assert`.
  static final String ASSERT = "ceph_assert";

  /// The first frame after a failure of the C library's `assert`.
  public static final String PLAIN_ASSERT = "assert";

  private static final int TELLING_FRAMES = 3;

  /// Describes a death by the process's standard error and exit code.
  public static Crash of(String process, String errors, int status) {
    var lastLine = errors.lines().filter(line -> !line.isBlank()).reduce((_, line) -> line);
    var crash =
        CrashText.first(errors).orElse(withOnlyLine(lastLine.orElse("exit code " + status)));
    return crash.withProcess(process, crash.version);
  }

  /// Returns the first crash in a text, or else a crash of which nothing is known.
  public static Crash parse(String text) {
    return CrashText.first(text).orElse(withOnlyLine(""));
  }

  private static Crash withOnlyLine(String line) {
    return new Crash(/* process= */ "", /* function= */ "", line, List.of(), /* version= */ "");
  }

  Crash withProcess(String name, String cephVersion) {
    return new Crash(name, function, line, stack, cephVersion);
  }

  /// Whether the process is known to be neither a metadata server nor a client.
  boolean isOfOtherDaemon() {
    return process.matches("(ceph-([-\\da-f]{36}-)?)?(osd|mon)\\b.*|radosgw");
  }

  boolean isOfMds() {
    return process.matches("(ceph-([-\\da-f]{36}-)?)?mds\\b.*");
  }

  /// Returns the functions that led to the failed assertion, the innermost first.
  List<String> callers() {
    var asserting = assertingFunction();
    return stack.stream().filter(it -> it.contains("::") && !it.equals(asserting)).toList();
  }

  /// Returns the condition in this crash's line, as [#conditionIn] does.
  String condition() {
    return conditionIn(line);
  }

  /// Returns the failed condition or the message of the abort, or an empty string. Leaves out the
  /// characters that quoting may add or remove: spaces, backslashes and `>`.
  static String conditionIn(String line) {
    var parts = line.split("assert(?=\\()|ceph_abort_msg|^Assertion", 2);
    return parts.length == 2 ? parts[1].replaceAll("[\\s\\\\>]", "") : "";
  }

  /// Returns the function whose assertion failed, by the report or else by the stack; or an empty
  /// string.
  String assertingFunction() {
    boolean asserts = stack.size() > 1 && List.of(ASSERT, PLAIN_ASSERT).contains(stack.getFirst());
    return function.isEmpty() && asserts ? stack.get(1) : function;
  }

  /// Returns enough of the stack to tell crashes apart. A pasted stack often lacks the rest.
  List<String> innermost() {
    return stack.subList(0, Math.min(TELLING_FRAMES, stack.size()));
  }

  public boolean stackBeginsWith(List<String> frames) {
    return stack.size() >= frames.size() && stack.subList(0, frames.size()).equals(frames);
  }

  /// Returns a few words that say which process died, and where.
  public String summary() {
    return process + (function.isEmpty() ? " dies" : " aborts in " + function);
  }
}
