package tern.ceph.model.predicate;

import java.util.List;

/// The suggestions for auto-completing the last word of a partly typed state predicate
/// ([Situation]).
///
/// @param from the index in the text at which that word begins
public record Completion(int from, List<String> words) {
  /// Returns the completions of the last word of `text`. A completion begins with that word, and is
  /// acceptable to the parser at that position.
  public static Completion of(String text, Vocabulary vocabulary) {
    int from = text.length();
    while (from > 0 && " (),".indexOf(text.charAt(from - 1)) < 0) {
      from--;
    }
    var begun = text.substring(from);
    var before = new SituationLexer(text.substring(0, from), vocabulary.names());
    try {
      var _ = new SituationParser(before, vocabulary).parse();
    } catch (Situation.BadSituation _) {
      // An unfinished text normally fails to parse at its end.
    }
    return new Completion(
        from,
        before.expectedAtEnd().stream()
            .filter(word -> word.regionMatches(/* ignoreCase= */ true, 0, begun, 0, begun.length()))
            .toList());
  }
}
