package tern.checker.lab.cluster;

import java.util.Optional;
import java.util.regex.Pattern;

/// The death of a process that the plan did not kill.
///
/// @param process the name of the daemon or client
/// @param function the function whose assertion failed, as `Class::function`; empty if none did
/// @param line the line in which Ceph itself reports the failure
public record Crash(String process, String function, String line) {
  private static final Pattern ASSERTION =
      Pattern.compile("In function '[^\\n(]*?([\\w:~]+)\\([^\\n]*\\n(?:\\S*/)?([^\\n]*)");
  private static final Pattern EXCEPTION =
      Pattern.compile("terminate called after throwing[^\\n]*(\\s+what\\(\\):[^\\n]*)?");
  private static final Pattern SIGNAL = Pattern.compile("Caught signal \\([^)]*\\)");

  /// Describes a death by the process's standard error and exit code.
  static Crash of(String process, String errors, int status) {
    var assertion = ASSERTION.matcher(errors);
    if (assertion.find()) {
      return new Crash(process, assertion.group(1), assertion.group(2).strip());
    }
    return new Crash(
        process,
        "",
        find(EXCEPTION, errors)
            .or(() -> find(SIGNAL, errors))
            .or(() -> errors.lines().filter(line -> !line.isBlank()).reduce((_, last) -> last))
            .orElse("exit code " + status));
  }

  private static Optional<String> find(Pattern pattern, String text) {
    return pattern
        .matcher(text)
        .results()
        .findFirst()
        .map(it -> it.group().replaceAll("\\s+", " "));
  }

  /// Returns a few words that say which process died, and where.
  public String summary() {
    return process + (function.isEmpty() ? " dies" : " aborts in " + function);
  }
}
