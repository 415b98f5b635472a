package tern.tla.config;

/// The beginning of a text, for a message that must stay short.
public final class Excerpt {
  private static final int MAX_LENGTH = 80;

  private Excerpt() {}

  /// The text itself if it is short.
  public static String of(String text) {
    return of(text, MAX_LENGTH);
  }

  /// The text itself if it has no more than `most` characters.
  public static String of(String text, int maxLength) {
    return text.length() <= maxLength ? text : text.substring(0, maxLength) + "...";
  }
}
