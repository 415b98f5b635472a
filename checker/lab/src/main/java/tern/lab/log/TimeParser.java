package tern.lab.log;

import java.time.LocalDate;
import java.time.ZoneOffset;
import tern.engine.text.Text;

/// Reads times such as `2020-04-03 12:54:55.892` and `2023-01-02T18:38:32.319+0800`.
final class TimeParser {
  /// The result for text that is not a time. Callers treat a time before 1970 in the same way.
  static final long NOT_A_TIME = -1;

  private static final int LENGTH_TO_SECONDS = "2020-04-03 12:54:55".length();
  private static final int END_OF_YEAR = "2020".length();
  private static final int END_OF_HOUR = "2020-04-03 12".length();
  private static final String MONTHS = "JanFebMarAprMayJunJulAugSepOctNovDec";

  // The last date, as the number YYYYMMDD and as days since 1970
  private int cachedDate;
  private long cachedEpochDay;

  private boolean namesZone;

  /// Returns the microseconds of a time that the journal writes without a year, such as `Mar 2
  /// 10:00:00`. Takes the date to lie in the last twelve months.
  static long parseWithoutYear(String monthName, int day, String time) {
    int month = MONTHS.indexOf(monthName) / "Jan".length() + 1;
    var tomorrow = LocalDate.now(ZoneOffset.UTC).plusDays(1);
    int year = tomorrow.getYear() - (month > tomorrow.getMonthValue() ? 1 : 0);
    var text = Text.format("%d-%02d-%02d %s", year, month, day, time);
    var cursor = new Cursor();
    cursor.enter(text, 0, text.length());
    return new TimeParser().read(cursor);
  }

  /// Whether the last time that was read names its zone.
  boolean namesZone() {
    return namesZone;
  }

  /// Reads a time, and returns its microseconds since 1970, or [#NOT_A_TIME].
  long read(Cursor cursor) {
    int start = cursor.position();
    if (cursor.remaining() < LENGTH_TO_SECONDS
        || cursor.peek(END_OF_YEAR) != '-'
        || cursor.peek(END_OF_HOUR) != ':') {
      return NOT_A_TIME;
    }
    int year = readField(cursor, 4);
    int month = readField(cursor, 2);
    int day = readField(cursor, 2);
    int hour = readField(cursor, 2);
    int minute = readField(cursor, 2);
    int second = cursor.readNumber(2);
    if (cursor.position() != start + LENGTH_TO_SECONDS || month < 1 || month > 12) {
      return NOT_A_TIME;
    }
    long fraction = readFraction(cursor);
    long seconds = hour * 3600L + minute * 60L + second - readZone(cursor);
    return (epochDay(year, month, day) * 86_400 + seconds) * 1_000_000 + fraction;
  }

  /// Reads a number and the separator after it.
  private static int readField(Cursor cursor, int digits) {
    int number = cursor.readNumber(digits);
    cursor.moveTo(cursor.position() + 1);
    return number;
  }

  /// Reads any fraction of a second, and returns it in microseconds.
  private static long readFraction(Cursor cursor) {
    long micros = 0;
    for (int unit = cursor.skip('.') ? 100_000 : 0; cursor.isAtDigit(); unit /= 10) {
      micros += (long) unit * cursor.readNumber(1);
    }
    return micros;
  }

  /// Reads any zone, and returns the seconds by which it is ahead of UTC.
  private long readZone(Cursor cursor) {
    boolean isAhead = cursor.skip('+');
    if (!isAhead && !cursor.skip('-')) {
      namesZone = cursor.skip('Z');
      return 0;
    }
    namesZone = true;
    long seconds = 3600L * cursor.readNumber(2);
    cursor.skip(':');
    seconds += 60L * cursor.readNumber(2);
    return isAhead ? seconds : -seconds;
  }

  private long epochDay(int year, int month, int day) {
    int date = (year * 100 + month) * 100 + day;
    if (date != cachedDate) {
      cachedDate = date;
      cachedEpochDay = LocalDate.of(year, month, 1).toEpochDay() + day - 1;
    }
    return cachedEpochDay;
  }
}
