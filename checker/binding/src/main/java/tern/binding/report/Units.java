package tern.binding.report;

import tern.engine.text.Text;
import tern.support.UserError;

/// Formats numbers, sizes and durations for display.
public final class Units {
  private static final int STEP = 1024;
  private static final String[] SIZES = {"B", "KiB", "MiB", "GiB", "TiB"};

  private Units() {}

  /// Formats a size, such as `1.4 GiB`.
  public static String bytes(long bytes) {
    double rest = bytes;
    int size = 0;
    while (rest >= STEP && size < SIZES.length - 1) {
      rest /= STEP;
      size++;
    }
    return size == 0 ? bytes + " B" : Text.format("%.1f %s", rest, SIZES[size]);
  }

  /// Formats a duration, such as `0:42` or `1:02:03`.
  public static String time(double seconds) {
    long whole = Math.round(seconds);
    return whole < 3600
        ? Text.format("%d:%02d", whole / 60, whole % 60)
        : Text.format("%d:%02d:%02d", whole / 3600, whole / 60 % 60, whole % 60);
  }

  /// Returns `value`, the value of a command-line option. Throws a [UserError] unless it lies
  /// between `least` and `most`, inclusive.
  public static int within(String option, int value, int least, int most) {
    if (value < least || value > most) {
      throw new UserError(
          Text.format("%s must be from %,d to %,d: %d", option, least, most, value));
    }
    return value;
  }

  /// Rounds seconds to milliseconds, for JSON.
  public static double rounded(double seconds) {
    return Math.round(seconds * 1000) / 1000.0;
  }

  /// Returns a number with commas between the thousands.
  public static String number(long number) {
    return Text.format("%,d", number);
  }
}
