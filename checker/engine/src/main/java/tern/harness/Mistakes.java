package tern.harness;

import tern.checker.engine.InvalidProtocolException;

/// Creates the exceptions for mistakes in a user's protocol.
final class Mistakes {
  private Mistakes() {}

  /// Returns the exception for a mistake whose remedy is obvious from its description.
  static InvalidProtocolException withoutRemedy(String mistake) {
    return new InvalidProtocolException(mistake, "");
  }

  /// Throws an [InvalidProtocolException] unless `condition` is true.
  static void require(boolean condition, String mistake, String remedy) {
    if (!condition) {
      throw new InvalidProtocolException(mistake, remedy);
    }
  }
}
