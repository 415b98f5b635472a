package tern.tla.trace;

import java.util.Map;
import java.util.regex.Pattern;

/// Restores TLC's output after a terminal, an editor or a mail program has altered it: removes
/// colour codes, and converts Unicode spaces, quotation marks and operators to ASCII. Operator
/// symbols inside strings are left unchanged.
final class PlainText {
  /// Matches terminal control sequences, including remains such as `[32m` that have lost their
  /// escape character.
  private static final Pattern CONTROLS =
      Pattern.compile(
          "[\\x1b\\u241b][\\]_P^X][^\\x07\\x1b]*+(?:\\x07|\\x1b\\\\)?"
              + "|[\\x1b\\u241b]\\[[0-9;?:]*+[ -/]*+[@-~]"
              + "|[\\x1b\\u241b][ -/]*+[0-Z\\\\^-~]"
              + "|\\[[0-9][0-9;]{0,20}+m(?! *\\|->)");

  private static final Map<Character, String> OPERATORS =
      Map.ofEntries(
          Map.entry('\u2227', "/\\"), // logical and
          Map.entry('\u22c0', "/\\"),
          Map.entry('\u00ab', "<<"), // guillemets
          Map.entry('\u00bb', ">>"),
          Map.entry('\u226a', "<<"), // much less, much greater
          Map.entry('\u226b', ">>"),
          Map.entry('\u27e8', "<<"), // angle brackets
          Map.entry('\u27e9', ">>"),
          Map.entry('\u2329', "<<"),
          Map.entry('\u232a', ">>"),
          Map.entry('\u3008', "<<"),
          Map.entry('\u3009', ">>"),
          Map.entry('\u27ea', "<<"),
          Map.entry('\u27eb', ">>"),
          Map.entry('\u21a6', "|->"), // maps to
          Map.entry('\u2192', "->"), // an arrow that an editor has made
          Map.entry('\u2025', ".."),
          Map.entry('\u225c', "=="),
          Map.entry('\u2010', "-"), // hyphens, dashes, minus
          Map.entry('\u2011', "-"),
          Map.entry('\u2012', "-"),
          Map.entry('\u2013', "-"),
          Map.entry('\u2212', "-"));

  private PlainText() {}

  /// Whether `text` contains TLA+ operators in HTML-escaped form.
  static boolean isHtml(String text) {
    return text.contains("|-&gt;") || text.contains(":&gt;") || text.contains("&lt;&lt;");
  }

  /// Returns `line` with its HTML entities decoded.
  static String ofHtml(String line) {
    return line.indexOf('&') < 0
        ? line
        : line.replace("&lt;", "<")
            .replace("&gt;", ">")
            .replace("&quot;", "\"")
            .replace("&#34;", "\"")
            .replace("&#39;", "'")
            .replace("&nbsp;", " ")
            .replace("&amp;", "&");
  }

  /// Returns one line as plain text, without trailing carriage returns.
  static String of(String line) {
    String visible =
        withoutReturns(line.indexOf('[') < 0 && !hasControl(line) ? line : shown(line));
    for (int i = 0; i < visible.length(); i++) {
      if (visible.charAt(i) > '~') {
        return ascii(visible);
      }
    }
    return visible;
  }

  private static String withoutReturns(String line) {
    int end = line.length();
    while (end > 0 && line.charAt(end - 1) == '\r') {
      end--;
    }
    return line.substring(0, end).replace('\r', ' ');
  }

  private static boolean hasControl(String line) {
    return line.indexOf('\u001b') >= 0 || line.indexOf('\u241b') >= 0;
  }

  private static String shown(String line) {
    return CONTROLS.matcher(line).replaceAll("");
  }

  private static String ascii(String line) {
    StringBuilder plain = new StringBuilder(line.length() + 8);
    boolean quoted = false;
    for (int i = 0; i < line.length(); i++) {
      char c = line.charAt(i);
      if (c == '"' || isQuotationMark(c)) {
        quoted = !quoted;
        plain.append('"');
      } else if (c == '\\' && quoted && i + 1 < line.length()) {
        plain.append(c).append(line.charAt(++i));
      } else if (Character.isSpaceChar(c) || c == '\u0085') {
        plain.append(' ');
      } else if (!isInvisible(c)) {
        plain.append(quoted ? String.valueOf(c) : OPERATORS.getOrDefault(c, String.valueOf(c)));
      }
    }
    return plain.toString();
  }

  private static boolean isQuotationMark(char c) {
    return (c >= '\u201c' && c <= '\u201f') || c == '\u2033' || c == '\uff02';
  }

  private static boolean isInvisible(char c) {
    return Character.getType(c) == Character.FORMAT;
  }
}
