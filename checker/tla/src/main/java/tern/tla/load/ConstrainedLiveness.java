package tern.tla.load;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import tern.engine.text.Warning;
import tern.support.OutputFile;
import tern.tla.load.TemporalCheck.Answer;
import tern.tla.wire.Remark;

/// Finds out whether liveness holds only because no fair behaviour stays within a spec's
/// constraints. TLC checks a property that every behaviour violates, so it holds only if none does.
public final class ConstrainedLiveness {
  /// The name of that property.
  static final String IMPOSSIBLE = "TernImpossible";

  private ConstrainedLiveness() {}

  /// Returns a doubt for each liveness property, unless TLC finds a fair behaviour within `time`.
  ///
  /// @param holds whether TLC has found that a property holds
  public static List<Warning> doubts(SpecEvaluator spec, Predicate<String> holds, Duration time) {
    var names =
        spec.remarks().all().stream()
            .filter(it -> it.kind() == Remark.Kind.CONSTRAINED_LIVENESS)
            .map(Remark::subject)
            .filter(holds)
            .toList();
    if (names.isEmpty()) {
      return List.of();
    }
    try (var check = new TemporalCheck(spec, List.of(IMPOSSIBLE), time)) {
      var answer = check.await(Long.MAX_VALUE).get(IMPOSSIBLE);
      var text =
          answer instanceof Answer.Undecided it
              ? " may hold only because every fair behaviour leaves the constraints, and TLC has found none that stays: "
                  + it.reason()
              : " cannot fail: every fair behaviour leaves the constraints; make the spec end within them";
      return answer instanceof Answer.Violated
          ? List.of()
          : names.stream().map(it -> Warning.doubtAbout(List.of(it), it + text)).toList();
    }
  }

  /// Writes a module that adds the property [#IMPOSSIBLE] to `root`, and returns its file.
  static Path writeModule(Path directory, Path root) {
    var extended = String.valueOf(root.getFileName()).replaceFirst("\\.tla$", "");
    var file = directory.resolve("TernConstrained.tla");
    // ENABLED makes the goal a state predicate, since TLC refuses a constant one.
    OutputFile.renew(
        file,
        "---- MODULE TernConstrained ----\nEXTENDS %s\n%s == []<>(ENABLED FALSE)\n====\n"
            .formatted(extended, IMPOSSIBLE));
    return file;
  }
}
