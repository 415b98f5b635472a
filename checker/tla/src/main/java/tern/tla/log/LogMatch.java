package tern.tla.log;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import tern.engine.text.Warning;
import tern.tla.load.SpecEvaluator;
import tern.tla.referee.Disagreement;
import tern.tla.tlc.TlcException;

/// The end of the searches for a behaviour of a spec that matches a log. The last search has
/// accepted the log, or has dropped no state.
///
/// @param sample the number of states on which TLC agrees with Tern's evaluator; 0 if TLC has
///   computed all states
/// @param doubt the doubt if the two disagree
public record LogMatch(
    SpecSearch search, Optional<RejectedLine> mismatch, int sample, Optional<Warning> doubt) {
  /// One behaviour is enough to accept a log, so cheap searches that drop states come first.
  private static final List<Integer> WIDTHS = List.of(1, 16, 256, LogSearch.MAX_CANDIDATES);

  /// The number of lines up to which TLC works alone, since its sample would have half of them.
  public static final int SHORT_LINES = 2_000;

  /// Thrown if too many states match a log.
  public static final class Ambiguous extends RuntimeException {
    private static final long serialVersionUID = 1;
    public final int steps;

    Ambiguous(String message, int steps) {
      super(message);
      this.steps = steps;
    }
  }

  /// Searches with the evaluator if the log is long, and with TLC unless that has accepted it.
  public static LogMatch of(SpecEvaluator spec, String file, byte[] log, LogOptions options) {
    Optional<Warning> doubt = Optional.empty();
    try {
      var answers = isLong(log) ? LogAnswers.ofEvaluator(spec) : Optional.<LogAnswers>empty();
      var match = answers.map(it -> search(it, file, log, options)).filter(LogMatch::isAccepted);
      if (match.isPresent()) {
        return match.get().judged(answers.orElseThrow().review(), doubt);
      }
    } catch (Disagreement e) {
      doubt = Optional.of(e.doubt());
    } catch (Ambiguous | TlcException _) {
      // TLC searches alone, and words any error.
    }
    return search(LogAnswers.ofTlc(spec), file, log, options).judged(/* sample= */ 0, doubt);
  }

  private LogMatch judged(int sample, Optional<Warning> doubt) {
    return new LogMatch(search, mismatch, sample, doubt);
  }

  private static boolean isLong(byte[] log) {
    return IntStream.range(0, log.length).filter(it -> log[it] == '\n').count() > SHORT_LINES;
  }

  private static LogMatch search(LogAnswers answers, String file, byte[] log, LogOptions options) {
    var suspicion = ""; // the finding of the last search that has dropped states
    for (int pass = 0; ; pass++) {
      var search = SpecSearch.of(answers, file, log, options, WIDTHS.get(pass));
      try {
        var match = new LogMatch(search, search.run(_ -> {}), /* sample= */ 0, Optional.empty());
        if (match.isAccepted() || search.isExhaustive()) {
          return match;
        }
        suspicion =
            match
                .mismatch
                .map(it -> "; the behaviours that were tried end before line " + it.line())
                .orElse("; each matching behaviour that was found violates a property");
      } catch (SpecSearch.Undecided e) {
        throw new Ambiguous(e.getMessage() + suspicion, search.steps());
      }
    }
  }

  /// Whether a behaviour matches the log, and satisfies the safety properties.
  public boolean isAccepted() {
    return mismatch.isEmpty() && search.violations().isEmpty();
  }
}
