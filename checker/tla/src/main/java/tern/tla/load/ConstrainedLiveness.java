package tern.tla.load;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import tern.engine.text.Warning;
import tern.support.OutputFile;
import tern.tla.load.TemporalCheck.Answer;
import tern.tla.wire.PremiseProbe;
import tern.tla.wire.PropertyShape;
import tern.tla.wire.Remark;

/// Finds out whether liveness holds only because no fair behaviour to which it applies stays within
/// a spec's constraints. If that is not so, one run of TLC on a [PremiseProbe] shows it.
public final class ConstrainedLiveness {
  private final SpecEvaluator spec;
  private final Duration time;
  private final long start = System.nanoTime();
  private final Map<List<String>, Answer> answers = new HashMap<>();

  private ConstrainedLiveness(SpecEvaluator spec, Duration time) {
    this.spec = spec;
    this.time = time;
  }

  /// Returns a doubt for each liveness property, unless TLC finds such a behaviour within `time`.
  ///
  /// @param holds whether TLC has found that a property holds
  public static List<Warning> doubts(SpecEvaluator spec, Predicate<String> holds, Duration time) {
    var names =
        spec.remarks().all().stream()
            .filter(it -> it.kind() == Remark.Kind.CONSTRAINED_LIVENESS)
            .map(Remark::subject)
            .filter(holds)
            .toList();
    var probes = new ConstrainedLiveness(spec, time);
    return names.isEmpty() || probes.answer(names) instanceof Answer.Violated
        ? List.of()
        : names.stream().flatMap(it -> probes.doubtAbout(it).stream()).toList();
  }

  private Optional<Warning> doubtAbout(String property) {
    return doubt(property, "", answer(List.of()))
        .or(() -> doubt(property, " that it applies to", answer(List.of(property))));
  }

  /// Returns the answer to the probe for the premises of these properties.
  private Answer answer(List<String> properties) {
    var withPremises =
        spec.shapes().stream()
            .filter(it -> it.premises() > 0)
            .map(PropertyShape::name)
            .filter(properties::contains)
            .toList();
    return answers.computeIfAbsent(withPremises, it -> run(new PremiseProbe(it).name()));
  }

  private Answer run(String probe) {
    var left = time.minusNanos(System.nanoTime() - start);
    try (var check = new TemporalCheck(spec, List.of(probe), left)) {
      return Objects.requireNonNull(check.await(Long.MAX_VALUE).get(probe));
    }
  }

  /// Returns the doubt that follows from the answer to a probe.
  ///
  /// @param scope the words after "every fair behaviour"
  private static Optional<Warning> doubt(String property, String scope, Answer answer) {
    var leaves = "every fair behaviour" + scope + " leaves the constraints";
    var text =
        answer instanceof Answer.Undecided it
            ? " may hold only because "
                + leaves
                + ", and TLC has found none that stays: "
                + it.reason()
            : " cannot fail: " + leaves + "; make the spec end within them";
    return answer instanceof Answer.Violated
        ? Optional.empty()
        : Optional.of(Warning.doubtAbout(List.of(property), property + text));
  }

  static boolean isProbe(String property) {
    return PremiseProbe.named(property).isPresent();
  }

  /// Writes a module that adds a probe to `root`, and returns its file. Every behaviour violates
  /// the formula, and the child JVM adds the demands on premises.
  static Path writeModule(Path directory, Path root, String probe) {
    var extended = String.valueOf(root.getFileName()).replaceFirst("\\.tla$", "");
    var file = directory.resolve("TernConstrained.tla");
    // ENABLED makes a formula a state predicate, since TLC refuses a constant one.
    OutputFile.renew(
        file,
        """
        ---- MODULE TernConstrained ----
        EXTENDS %s
        %s == []<>(ENABLED FALSE)
        ====
        """
            .formatted(extended, probe));
    return file;
  }
}
