package tern.ceph.findings;

import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// A Ceph release that Debian packages, and on which the findings are tried.
public enum Release {
  NAUTILUS("bullseye", "14.2.21"),
  PACIFIC("bookworm", "16.2.15"),
  REEF("trixie", "18.2.7"),
  TENTACLE("forky", "20.2.4");

  private static final Pattern NUMBERS = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})");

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

  /// Whether `other`, such as `18.2.4`, is a version of this release.
  public boolean includes(String other) {
    return numbers(other)[0] == numbers(version)[0];
  }

  /// Whether `other` is the version of the recorded runs, or a later one.
  public boolean isUpTo(String other) {
    return Arrays.compare(numbers(version), numbers(other)) <= 0;
  }

  private static int[] numbers(String version) {
    var parts = NUMBERS.matcher(version);
    return parts.lookingAt()
        ? IntStream.of(1, 2, 3).map(it -> Integer.parseInt(parts.group(it))).toArray()
        : new int[] {0};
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
