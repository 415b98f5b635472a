package tern.lab.log;

import io.vavr.collection.Vector;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import tern.engine.text.Text;

/// Aligns logs whose times name no zone, as before Octopus. All daemons receive an MDS map at about
/// the same time, so a difference of a multiple of 15 minutes is taken for one of time zones.
final class TimeZones {
  private static final String NEW_MAP = " Updating MDS map to version ";
  private static final int LINES_TO_READ = 5000;
  private static final long MINUTE = 60_000_000;
  private static final long ZONE_STEP = 15 * MINUTE;
  private static final long MAX_SHIFT = 26 * 60 * MINUTE;

  /// The start of a daemon's log.
  ///
  /// @param mapTimes the time at which the daemon receives each map, by epoch
  private record Start(DaemonFiles daemon, boolean namesZone, Map<String, Long> mapTimes) {}

  private TimeZones() {}

  /// Shifts each log without a zone to agree with the logs that name one, and with earlier logs.
  static List<DaemonFiles> align(List<DaemonFiles> daemons) {
    if (daemons.size() < 2) {
      return daemons;
    }
    var starts = Vector.ofAll(daemons).map(TimeZones::readStart);
    var known = new HashMap<String, Long>();
    starts.filter(Start::namesZone).forEach(it -> known.putAll(it.mapTimes()));
    var aligned = Vector.<DaemonFiles>empty();
    for (var start : starts) {
      long shift = start.namesZone() ? 0 : shift(start.mapTimes(), known);
      start.mapTimes().forEach((epoch, time) -> known.putIfAbsent(epoch, time + shift));
      aligned = aligned.append(shift == 0 ? start.daemon() : shifted(start.daemon(), shift));
    }
    return aligned.asJava();
  }

  private static Start readStart(DaemonFiles daemon) {
    var oldest = daemon.files().take(1).filter(it -> Files.isRegularFile(it.path));
    var times = new HashMap<String, Long>();
    try (var log =
        new DaemonLog(new DaemonFiles(oldest, Vector.empty(), /* shift= */ 0), _ -> {})) {
      Predicate<LogLine> isMapOrEnd =
          it -> log.linesRead() > LINES_TO_READ || (it.level() <= 1 && it.contains(NEW_MAP));
      for (var it = log.next(isMapOrEnd);
          it != null && log.linesRead() <= LINES_TO_READ;
          it = log.next(isMapOrEnd)) {
        times.putIfAbsent(it.text().replaceFirst(".*" + NEW_MAP + "(\\d+).*", "$1"), it.micros());
      }
      return new Start(daemon, log.namesZone(), times);
    }
  }

  /// Returns the difference of zones that brings a map's time within a minute of its known time.
  private static long shift(Map<String, Long> mapTimes, Map<String, Long> known) {
    long found = 0;
    for (var map : Vector.ofAll(mapTimes.entrySet()).filter(it -> known.containsKey(it.getKey()))) {
      long gap = known.getOrDefault(map.getKey(), map.getValue()) - map.getValue();
      long shift = Math.round((double) gap / ZONE_STEP) * ZONE_STEP;
      if (Math.abs(gap - shift) < MINUTE && Math.abs(shift) <= MAX_SHIFT) {
        found = shift;
      }
    }
    return found;
  }

  private static DaemonFiles shifted(DaemonFiles daemon, long shift) {
    var note =
        Text.format(
            "%s seems to be in another time zone; its times are shifted by %+d minutes",
            daemon.files().last().name, shift / MINUTE);
    return new DaemonFiles(daemon.files(), daemon.notes().append(note), shift);
  }
}
