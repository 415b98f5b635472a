package tern.engine.system;

import tern.checker.engine.InvalidProtocolException;

/// Creates the exceptions for mistakes in a user's protocol.
public final class Mistakes {
  private Mistakes() {}

  /// Returns the exception for a mistake whose remedy is obvious from its description.
  public static InvalidProtocolException withoutRemedy(String mistake) {
    return new InvalidProtocolException(mistake, "");
  }

  /// Throws an [InvalidProtocolException] unless `condition` is true.
  public static void require(boolean condition, String mistake, String remedy) {
    if (!condition) {
      throw new InvalidProtocolException(mistake, remedy);
    }
  }
}
