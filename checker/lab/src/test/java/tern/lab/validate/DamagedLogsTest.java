package tern.lab.validate;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Damages exact logs at random. The properties `damage.seed` and `damage.logs`, a path of
/// directories, choose other copies.
final class DamagedLogsTest {
  /// A kind of damage, with the lines that can have it. The pattern's group is the inode number of
  /// the step, or the text to change.
  private enum Damage {
    DROPPED_STEP(
        "(?:==== export(?!_caps)\\w*\\(|(?:export_frozen|export_go_synced|logged\\w*"
            + "|sessions_flushed|\\bexport_dir|to mds\\.\\d)(?: on)? \\[dir )(0x\\w+)"),
    OTHER_RECEIVER(" --> (\\S+) -- export(?!_caps)"),
    OTHER_OWNER("(?:\\[dir \\S+ /.*? dir_auth=| --> .* export_notify\\(.* -> )(\\d)");

    final Pattern lines;

    Damage(String regex) {
      lines = Pattern.compile(regex);
    }
  }

  private final SplittableRandom random = new SplittableRandom(Long.getLong("damage.seed", 1));
  @TempDir private Path directory = Path.of("");

  @Test
  @Tag("exhaustive")
  void noDamagedCopyIsExactAndEachReportNamesALine() {
    var originals =
        Stream.of(
                System.getProperty("damage.logs", "reef-kill:pacific-kill-import-10:nautilus-stop")
                    .split(File.pathSeparator, -1))
            .map(RecordedLogs::named)
            .toList();
    originals.forEach(logs -> assertTrue(logs.check(directory).isExact()));
    for (int copies = 0; copies < 100; ) {
      var original = any(originals);
      var file = any(List.copyOf(original.files().entrySet()));
      var lines = file.getValue();
      var kind = Damage.values()[copies % Damage.values().length];
      int i = random.nextInt(lines.size());
      var line = lines.get(i);
      var found = kind.lines.matcher(line);
      if (!line.startsWith("20") || !found.find()) {
        continue;
      }
      var logs = original.copy();
      lines = requireNonNull(logs.files().get(file.getKey()));
      boolean isDamaged =
          switch (kind) {
            case DROPPED_STEP -> dropStep(lines, i, found.group(1));
            case OTHER_RECEIVER -> change(lines, i, found, address(logs));
            case OTHER_OWNER -> change(lines, i, found, String.valueOf(random.nextInt(3)));
          };
      if (isDamaged) {
        copies++;
        var check = logs.check(directory);
        var damage = "%s at %s:%d: %s".formatted(kind, file.getKey(), i + 1, line);
        assertFalse(check.isExact(), damage);
        assertTrue(check.text().get(1).matches(".*mds\\.\\w\\.log:\\d+: .*"), damage);
      }
    }
  }

  /// Drops the lines of a thread from line `start` to its next step. Returns whether they were a
  /// step of a migration that finishes.
  private static boolean dropStep(List<String> lines, int start, String ino) {
    var ends =
        Pattern.compile(
            "handle_mds_failure|try_cancel \\[dir %1$s|export_cancel\\(%1$s|export_finish\\(%1$s last"
                .formatted(ino));
    var end = lines.subList(start, lines.size()).stream().filter(ends.asPredicate()).findFirst();
    var first = lines.remove(start);
    var thread = first.replaceFirst("^\\S+ (?:\\S+:\\S+ )?(\\w+) .*", " $1 ");
    // Ceph logs a request for an export even if it does not begin one.
    boolean begun = !first.contains(" export_dir ");
    for (int i = start; i < lines.size(); ) {
      var line = lines.get(i);
      if (!line.contains(thread)) {
        i++;
      } else if (line.contains(" <== ")
          || line.contains("queued contexts")
          || Damage.DROPPED_STEP.lines.matcher(line).find()) {
        break;
      } else {
        begun |= lines.remove(i).contains("dispatch_export_dir");
      }
    }
    return begun && end.filter(it -> it.contains(" last)")).isPresent();
  }

  private static boolean change(List<String> lines, int i, Matcher found, String value) {
    var line = lines.get(i);
    return !lines
        .set(i, line.substring(0, found.start(1)) + value + line.substring(found.end(1)))
        .equals(lines.get(i));
  }

  private String address(RecordedLogs logs) {
    var own =
        any(List.copyOf(logs.files().values())).stream()
            .filter(it -> it.contains("msgr says I am "));
    return own.findFirst().orElseThrow().replaceFirst(".* ", "");
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
