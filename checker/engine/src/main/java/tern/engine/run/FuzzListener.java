package tern.engine.run;

import java.util.List;
import java.util.function.Supplier;
import tern.engine.fuzz.CampaignStatistics;
import tern.engine.shrink.RawViolation;

/// Follows a `Fuzz.run`, on the thread that has called it.
public interface FuzzListener<S, E> {
  /// Receives a source of the violations that walks have met, but that have not been [#found] yet.
  /// Any thread may call it.
  default void begin(Supplier<List<RawViolation>> unreported) {}

  /// Receives a sentence about the stored corpus.
  default void note(String sentence) {}

  /// Receives the first violation of a property, before any violation of its round is shrunk.
  default void met(RawViolation violation) {}

  /// Receives the first violation of a property when its shrinking begins.
  default void shrinking(RawViolation violation) {}

  /// Receives each of the outcome's findings as soon as it is final.
  default void found(FuzzFinding<S, E> finding) {}

  /// Receives the steps to the state in which a `Fallible` protocol has had an error.
  default void failed(List<String> steps) {}

  /// Receives all violations of a round that has ended, and the counts so far.
  default void afterRound(List<RawViolation> violations, CampaignStatistics statistics) {}
}
