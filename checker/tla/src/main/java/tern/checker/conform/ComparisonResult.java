package tern.checker.conform;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Path;
import tern.engine.Internal;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.engine.verdict.Judgement;

/// The result of a [SpecComparison].
///
/// @param graphs the outcome of comparing the state graphs
/// @param difference the lines that describe the first difference, with its likely causes; empty if
///   none was found
/// @param actions the names that the spec's steps can have
/// @param violation the spec's violation of a property in its configuration; null if TLC found none
/// @param failingPart the part of a violated invariant that is false, or null
/// @param doubts the reasons why TLC's graph may not be that of the spec, or was not checked in
///   full
/// @param approach the protocol's path to the state in which the graphs differ, or null
@Internal
public record ComparisonResult(
    Outcome graphs,
    List<String> difference,
    Set<String> actions,
    Mismatch.@Nullable Violation violation,
    @Nullable String failingPart,
    ComparisonScope scope,
    List<Warning> doubts,
    @Nullable Path<?, ?> approach) {

  /// Returns the outcome of comparing the graphs, or the violation if the graphs show no
  /// difference.
  public Outcome outcome() {
    return violation == null || graphs instanceof Outcome.Different
        ? graphs
        : new Outcome.Different(violation, Math.toIntExact(states()));
  }

  /// Returns the facts behind the verdict. A doubt leaves a difference undecided too.
  public Judgement judgement() {
    boolean differs = graphs instanceof Outcome.Different && doubts.isEmpty();
    var limit =
        graphs instanceof Outcome.Unfinished
            ? List.of(Warning.unfinished("the comparison reached a limit"))
            : List.<Warning>of();
    return (violation != null || differs ? Judgement.violated() : Judgement.passed())
        .with(doubts)
        .with(limit);
  }

  /// Returns the number of states that were compared and found equal.
  public long states() {
    return switch (graphs) {
      case Outcome.Equal(var certificate) -> certificate.states();
      case Outcome.Different(var _, int states) -> states;
      case Outcome.Unfinished(int states) -> states;
      case Outcome.Alone _ -> 0;
    };
  }

  /// Returns the warnings about the class.
  public List<String> warnings() {
    return scope.otherWarnings();
  }

  /// Returns the lines that describe the spec's violation; empty if none was found.
  public List<String> counterexample() {
    var part = Optional.ofNullable(failingPart).map(Plain::of).stream();
    return violation == null
        ? List.of()
        : Stream.concat(
                MismatchStory.ofClass(violation, /* start= */ null, MismatchDetails.NONE).stream(),
                part)
            .toList();
  }

  /// Returns the lines that end a trace to the difference: one that sums it up, and then the
  /// [#text].
  public List<String> conclusion(String sides) {
    var summary =
        graphs instanceof Outcome.Different(var mismatch, var _)
            ? Stream.of("✗ " + Plain.of(MismatchLine.of(mismatch, Unmatched.NONE)))
            : Stream.<String>empty();
    return Stream.concat(summary, text(sides).lines()).toList();
  }

  /// Like [#text], but omits TLC's version and the hash if the graphs are equal.
  public String brief(String sides) {
    if (!(graphs instanceof Outcome.Equal(var certificate))) {
      return text(sides);
    }
    var lines = new ArrayList<>(List.of(sides + " have " + certificate.summary()));
    lines.addAll(certificate.scope().withoutVersion().lines("class"));
    lines.addAll(counterexample());
    return String.join("\n", lines);
  }

  /// Returns the whole result as text, without a final line break. It begins with the reason for
  /// any failure.
  ///
  /// @param sides the names of the class and the module, joined by "and"
  public String text(String sides) {
    var lines = new ArrayList<String>();
    if (graphs instanceof Outcome.Equal(var certificate)) {
      lines.add(sides + " have " + certificate.summary());
      lines.addAll(certificate.details());
    } else {
      var verdict = graphs instanceof Outcome.Different ? "differ" : "reached a limit";
      lines.add(Text.format("%s %s, after %,d equal states", sides, verdict, states()));
      lines.addAll(difference());
      lines.addAll(scope.caveats());
    }
    lines.addAll(graphs instanceof Outcome.Different ? lines.size() : 0, counterexample());
    return String.join("\n", lines);
  }
}
