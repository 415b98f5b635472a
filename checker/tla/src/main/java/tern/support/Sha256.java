package tern.support;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/// Creates SHA-256 digests without declaring a checked exception.
public final class Sha256 {
  private Sha256() {}

  public static MessageDigest create() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
