package tern.words.situation;

import java.util.List;

/// The words that can complete the last word of an unfinished [Situation].
///
/// @param from where that word begins
public record Completion(int from, List<String> words) {
  public Completion {
    words = List.copyOf(words);
  }

  /// They are the words that the parser looks for when it reaches the end of what comes before.
  public static Completion of(String text, Vocabulary vocabulary) {
    int from = text.length();
    while (from > 0 && " (),".indexOf(text.charAt(from - 1)) < 0) {
      from--;
    }
    var begun = text.substring(from);
    var before = new SituationLexer(text.substring(0, from));
    try {
      var _ = new SituationParser(before, vocabulary).parse();
    } catch (Situation.BadSituation _) {
      // An unfinished text is expected to be wrong at its end.
    }
    return new Completion(
        from,
        before.expectedAtEnd().stream()
            .filter(word -> word.regionMatches(true, 0, begun, 0, begun.length()))
            .toList());
  }
}
