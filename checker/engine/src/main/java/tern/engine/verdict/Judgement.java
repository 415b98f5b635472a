package tern.engine.verdict;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tern.engine.text.Doubt;
import tern.engine.text.Plain;
import tern.engine.text.Warning;
import tern.harness.Verdict;

/// The facts of a result from which its [Verdict] follows. Tests, exit codes and reports all take
/// their verdict from here.
///
/// @param warnings the notes and the doubts. A doubt that was skipped counts as a note.
/// @param skips the properties and doubts that the user has left out of the question
public record Judgement(boolean isViolated, List<Warning> warnings, Skips skips) {
  public Judgement {
    warnings = warnings.stream().map(skips::applyTo).distinct().toList();
  }

  /// Returns the judgement of a run that has found no violation, before any warnings are added.
  public static Judgement passed() {
    return new Judgement(/* isViolated= */ false, List.of(), Skips.NONE);
  }

  /// Returns the judgement of a run that has found a violation.
  public static Judgement violated() {
    return new Judgement(/* isViolated= */ true, List.of(), Skips.NONE);
  }

  public Verdict verdict() {
    if (isViolated) {
      return Verdict.VIOLATED;
    }
    return doubts().isEmpty() ? Verdict.PASSED : Verdict.NOT_DECIDED;
  }

  public boolean passes() {
    return verdict() == Verdict.PASSED;
  }

  public List<Warning> doubts() {
    return warnings.stream().filter(Warning::isDoubt).toList();
  }

  /// Returns this judgement with further warnings, which come first.
  public Judgement with(List<Warning> more) {
    return new Judgement(
        isViolated, Stream.concat(more.stream(), warnings.stream()).toList(), skips);
  }

  /// Returns this judgement without a kind of doubt.
  public Judgement without(Doubt kind) {
    var others = warnings.stream().filter(it -> !it.names().equals(List.of(kind.toString())));
    return new Judgement(isViolated, others.toList(), skips);
  }

  /// Returns the judgement of two runs together.
  public Judgement and(Judgement other) {
    return new Judgement(isViolated || other.isViolated, other.with(warnings).warnings, skips);
  }

  /// Returns a line with the first doubt, which must exist, and with the way to accept it.
  ///
  /// @param skip turns a name into the text with which the caller skips it
  private String reason(UnaryOperator<String> skip) {
    var doubt = doubts().getFirst();
    var families =
        doubt.names().stream().collect(groupingBy(Skips::family, LinkedHashMap::new, toList()));
    var calls =
        families.entrySet().stream()
            .map(it -> it.getValue().size() == 1 ? it.getValue().getFirst() : it.getKey())
            .map(skip)
            .collect(joining());
    return doubt.text() + (calls.isEmpty() ? "" : ". To accept this, add " + calls.strip());
  }

  /// Returns the line that says why a command is not decided.
  public String reasonOfCommand() {
    return reason(it -> " --skip " + (it.matches("[\\w-]+") ? it : Plain.literal(it)));
  }

  /// Returns the error of a test that is not decided.
  ///
  /// @param summary the text of the result, of which the first line would repeat one doubt
  public AssertionError failure(String summary) {
    var headline = "Not decided: " + reason(it -> ".skip(" + Plain.literal(it) + ")");
    var repeated = Plain.of(doubts().getFirst().sentence());
    var rest = summary.lines().filter(it -> !it.equals(repeated));
    return new AssertionError(
        Stream.concat(Stream.of(Plain.of(headline)), rest).collect(joining("\n")));
  }

  /// Returns a sentence for each warning, and one for any skips.
  public List<String> lines() {
    var sentences = warnings.stream().map(it -> Plain.of(it.sentence()));
    return Stream.concat(sentences, skips.line().stream()).toList();
  }
}
