package tern.ceph.model.predicate;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tern.binding.BooleanParser;
import tern.ceph.codec.ModelIdentifiers;
import tern.ceph.model.predicate.Situation.BadSituation;
import tern.engine.text.OneLine;
import tern.support.Suggestions;

/// Splits a predicate into words. Case is ignored, and so are quotation marks, which often come
/// with pasted text. The symbol of an operator is a word, unless it is part of a name in the model.
final class SituationLexer {
  private static final String SINGLE = "(),";
  private static final String QUOTES = "\"'`´";

  /// A word of the input, with the index of its first character. An empty word marks the end of the
  /// input.
  record Word(String text, int position) {}

  private final String text;
  private final ModelIdentifiers names;
  private final Set<String> expectedAtEnd = new LinkedHashSet<>();
  private Word next;

  SituationLexer(String text, ModelIdentifiers names) {
    this.text = text;
    this.names = names;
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
    var whole = text.substring(start, end);
    return new Word(isName(whole) ? whole : upToSymbol(start, end), start);
  }

  private boolean isName(String word) {
    return names.dirs().contains(word) || names.clients().stream().anyMatch(word::equalsIgnoreCase);
  }

  /// Returns the symbol at `start`, or else the text up to the first symbol before `end`.
  private String upToSymbol(int start, int end) {
    for (int i = start; i < end; i++) {
      for (var symbol : BooleanParser.SYMBOLS) {
        if (text.startsWith(symbol, i)) {
          return i == start ? symbol : text.substring(start, i);
        }
      }
    }
    return text.substring(start, end);
  }

  private static boolean continuesWord(int c, boolean isPath) {
    return !isBetweenWords(c) && SINGLE.indexOf(c) < 0 && (isPath || c != '/');
  }

  /// Whether a code point is any kind of space or quotation mark.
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

  /// Consumes and returns the next word if it is one of `texts`. Otherwise throws a syntax error
  /// that lists `texts`.
  String oneOf(Collection<String> texts) {
    return takeOrExpect(texts, String.join(", ", texts));
  }

  /// Consumes a word as [#oneOf(Collection)] does. An error has the phrase `what` before its list.
  String oneOf(Collection<String> texts, String what) {
    return takeOrExpect(texts, (what + " " + String.join(", ", texts)).strip());
  }

  private String takeOrExpect(Collection<String> texts, String expectation) {
    var word = among(texts).orElseThrow(() -> expected(expectation, suggestion(texts)));
    take();
    return word;
  }

  /// Returns the element of `texts` that equals the next word, without consuming the word. Case
  /// matters only if several elements match.
  Optional<String> among(Collection<String> texts) {
    addCompletions(texts);
    return texts.contains(next.text())
        ? Optional.of(next.text())
        : texts.stream().filter(next.text()::equalsIgnoreCase).min(Comparator.naturalOrder());
  }

  /// Records the words in `texts` as suggestions for auto-completion. Does nothing unless the lexer
  /// has reached the end of its input.
  void addCompletions(Collection<String> texts) {
    if (next.text().isEmpty()) {
      expectedAtEnd.addAll(texts);
    }
  }

  /// Returns the words that the parser would have accepted at the end of the text.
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

  /// Consumes the next word if it equals `word`, and returns whether it did.
  boolean accept(String word) {
    addCompletions(List.of(word));
    boolean is = next.text().equalsIgnoreCase(word);
    if (is) {
      take();
    }
    return is;
  }

  /// Consumes the symbol of an operator if it is next. Auto-completion suggests no symbol.
  boolean acceptSymbol(String symbol) {
    return next.text().equals(symbol) && !isName(symbol) && accept(symbol);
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
    return errorAt(next, "expected " + what + "; found " + found + suggestion);
  }

  /// Returns a "did you mean" suggestion for the next word, or an empty string.
  String suggestion(Collection<String> known) {
    return Suggestions.suggestion(OneLine.name(next.text()), List.copyOf(known));
  }

  /// Returns an error at the position of a word.
  BadSituation errorAt(Word word, String message) {
    return new BadSituation(text.codePointCount(0, word.position()), message);
  }
}
