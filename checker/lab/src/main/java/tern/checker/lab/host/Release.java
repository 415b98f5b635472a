package tern.checker.lab.host;

import java.util.Locale;

/// A Ceph release that Debian packages.
public enum Release {
  NAUTILUS("bullseye"),
  PACIFIC("bookworm"),
  REEF("trixie");

  private final String suite;

  Release(String suite) {
    this.suite = suite;
  }

  /// Returns the Debian suite that contains this release.
  public String suite() {
    return suite;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
