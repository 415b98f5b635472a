package tern.words.situation;

import java.util.List;

/// The possible completions of the last word of an unfinished [Situation].
///
/// @param from the index in the text at which that word begins
public record Completion(int from, List<String> words) {
  public Completion {
    words = List.copyOf(words);
  }

  /// Parses the text before the last word, and returns the words that the parser would accept next
  /// and that begin with the last word.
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
      // An unfinished text normally fails to parse at its end.
    }
    return new Completion(
        from,
        before.expectedAtEnd().stream()
            .filter(word -> word.regionMatches(true, 0, begun, 0, begun.length()))
            .toList());
  }
}
