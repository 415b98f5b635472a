package tern.support;

/// Shortens a text for quotation in an error message.
public final class Excerpt {
  private static final int MAX_LENGTH = 80;

  private Excerpt() {}

  /// Returns the text, cut off with `...` if it is longer than 80 characters.
  public static String of(String text) {
    return of(text, MAX_LENGTH);
  }

  /// Returns the text, cut off with `...` if it is longer than `maxLength` characters.
  public static String of(String text, int maxLength) {
    return text.length() <= maxLength ? text : text.substring(0, maxLength) + "...";
  }
}
