package tern.words.situation;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tern.harness.OneLine;
import tern.tla.config.Nearest;
import tern.words.situation.Situation.BadSituation;

/// The words of a predicate, taken one by one. Their case does not matter, nor do quotation marks:
/// they come along when text is copied.
final class SituationLexer {
  private static final String SINGLE = "(),";
  private static final String QUOTES = "\"'`´";

  /// A word, empty at the end, and its place.
  record Word(String text, int position) {}

  private final String text;
  private final Set<String> expectedAtEnd = new LinkedHashSet<>();
  private Word next;

  SituationLexer(String text) {
    this.text = text;
    this.next = wordFrom(0);
  }

  private Word wordFrom(int position) {
    int start = position;
    while (start < text.length() && isBetweenWords(text.codePointAt(start))) {
      start += Character.charCount(text.codePointAt(start));
    }
    if (start == text.length()) {
      return new Word("", start);
    }
    boolean isPath = text.charAt(start) == '/';
    int end = start + Character.charCount(text.codePointAt(start));
    if (SINGLE.indexOf(text.charAt(start)) < 0) {
      while (end < text.length() && continuesWord(text.codePointAt(end), isPath)) {
        end += Character.charCount(text.codePointAt(end));
      }
    }
    return new Word(text.substring(start, end), start);
  }

  private static boolean continuesWord(int c, boolean isPath) {
    return !isBetweenWords(c) && SINGLE.indexOf(c) < 0 && (isPath || c != '/');
  }

  /// Whether it is a space or a quotation mark, of whatever kind.
  private static boolean isBetweenWords(int c) {
    return Character.isWhitespace(c)
        || switch (Character.getType(c)) {
          case Character.SPACE_SEPARATOR,
              Character.FORMAT,
              Character.INITIAL_QUOTE_PUNCTUATION,
              Character.FINAL_QUOTE_PUNCTUATION ->
              true;
          default -> QUOTES.indexOf(c) >= 0 || c == '\u201A' || c == '\u201E';
        };
  }

  /// Takes the next word, which must be one of these; `what` introduces them in the message.
  String oneOf(Collection<String> texts, String what) {
    Optional<String> one = among(texts);
    if (one.isEmpty()) {
      String list = String.join(", ", texts);
      throw expected((what + " " + list).strip(), suggestion(texts));
    }
    take();
    return one.get();
  }

  /// The one of these that the next word is.
  Optional<String> among(Collection<String> texts) {
    offer(texts);
    return texts.stream().filter(next.text()::equalsIgnoreCase).findFirst();
  }

  /// Notes what the next word may be.
  void offer(Collection<String> texts) {
    if (next.text().isEmpty()) {
      expectedAtEnd.addAll(texts);
    }
  }

  /// The words that were looked for at the end of the text.
  List<String> expectedAtEnd() {
    return List.copyOf(expectedAtEnd);
  }

  Word peek() {
    return next;
  }

  Word take() {
    Word word = next;
    next = wordFrom(word.position() + word.text().length());
    return word;
  }

  /// Takes the next word if it is this one.
  boolean accept(String word) {
    offer(List.of(word));
    boolean is = next.text().equalsIgnoreCase(word);
    if (is) {
      take();
    }
    return is;
  }

  void expect(String word) {
    if (!accept(word)) {
      throw expected(word);
    }
  }

  BadSituation expected(String what) {
    return expected(what, "");
  }

  BadSituation expected(String what, String suggestion) {
    String found = next.text().isEmpty() ? "the end" : OneLine.name(next.text());
    return wrong(next, "expected " + what + "; found " + found + suggestion);
  }

  /// What the next word may be meant to be.
  String suggestion(Collection<String> known) {
    return Nearest.suggestion(OneLine.name(next.text()), List.copyOf(known));
  }

  /// Something is wrong with a word.
  BadSituation wrong(Word word, String message) {
    return new BadSituation(text.codePointCount(0, word.position()), message);
  }
}
