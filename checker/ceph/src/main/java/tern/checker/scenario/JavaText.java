package tern.checker.scenario;

import tern.binding.JavaSources;

/// Escapes text for generated Java source. A backslash followed by `u` starts a Unicode escape
/// anywhere in the source, even in a comment.
public final class JavaText {
  private JavaText() {}

  /// Escapes text for use within one line of a comment.
  public static String comment(String text) {
    return JavaSources.comment(text);
  }
}
