package tern.checker.findings;

import java.util.Locale;

/// A Ceph release that Debian packages, and on which the findings are tried.
public enum Release {
  NAUTILUS("bullseye", "14.2.21"),
  PACIFIC("bookworm", "16.2.15"),
  REEF("trixie", "18.2.7");

  private final String suite;
  private final String version;

  Release(String suite, String version) {
    this.suite = suite;
    this.version = version;
  }

  /// Returns the Debian suite that contains this release.
  public String suite() {
    return suite;
  }

  /// Returns the version on which the recorded runs were made.
  public String version() {
    return version;
  }

  /// Returns the name as it is written in a sentence, such as `Reef`.
  public String title() {
    return name().charAt(0) + toString().substring(1);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
