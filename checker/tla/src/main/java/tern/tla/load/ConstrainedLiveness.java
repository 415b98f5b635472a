package tern.tla.load;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
/// a spec's constraints. TLC checks a probe: a property that every such behaviour violates.
public final class ConstrainedLiveness {
  /// The name of the probe that applies to every behaviour.
  private static final String IMPOSSIBLE = "TernImpossible";

  private final SpecEvaluator spec;
  private final Duration time;
  private final long start = System.nanoTime();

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
    if (names.isEmpty()) {
      return List.of();
    }
    var probes = new ConstrainedLiveness(spec, time);
    var ofAll = probes.answer(IMPOSSIBLE);
    return names.stream()
        .flatMap(it -> doubt(it, "", ofAll).or(() -> probes.doubtAboutPremises(it)).stream())
        .toList();
  }

  /// Returns a doubt if a premise is true within the constraints, but in no fair behaviour that
  /// stays there.
  private Optional<Warning> doubtAboutPremises(String property) {
    int members =
        spec.shapes().stream()
            .filter(it -> it.name().equals(property))
            .mapToInt(PropertyShape::members)
            .sum();
    for (int i = 0; i < members; i++) {
      var ofFair = answer(new PremiseProbe(property, i, /* isFair= */ true).name());
      var ofAny = new PremiseProbe(property, i, /* isFair= */ false).name();
      var doubt =
          doubt(property, " that it applies to", ofFair)
              .filter(_ -> !(answer(ofAny) instanceof Answer.Holds));
      if (doubt.isPresent()) {
        return doubt;
      }
    }
    return Optional.empty();
  }

  private Answer answer(String probe) {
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
    return property.equals(IMPOSSIBLE) || PremiseProbe.named(property).isPresent();
  }

  /// Writes a module that adds a probe to `root`, and returns its file. The probe applies to every
  /// behaviour, unless the child JVM replaces it as a [PremiseProbe].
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
        %s(TernPremise) == (TernPremise /\\ ENABLED TRUE) ~> ENABLED FALSE
        ====
        """
            .formatted(extended, probe, PremiseProbe.OPERATOR));
    return file;
  }
}
