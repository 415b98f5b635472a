package tern.ceph.causes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// One of the tables in the resources' directory `causes`. A row has a name, the marks that it
/// allows, and a reason.
record Table(Map<String, Set<String>> rows) {
  /// The entry of a row that allows no mark.
  private static final String NOTHING = "-";

  /// Something that a run has shown about the subject of a row.
  record Mark(String row, String value) {}

  static Table read(String file) {
    var rows = new TreeMap<String, Set<String>>();
    try (var in = requireNonNull(Table.class.getResourceAsStream("/causes/" + file), file)) {
      for (var line : new String(in.readAllBytes(), UTF_8).lines().toList()) {
        if (!line.isBlank() && !line.startsWith("#")) {
          var columns = line.split("\t", 0);
          assertEquals(3, columns.length, "a name, marks and a reason: " + line);
          var marks = columns[1].equals(NOTHING) ? Set.<String>of() : Set.of(columns[1].split(" "));
          assertNull(rows.put(columns[0], marks), "a second row: " + line);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new Table(rows);
  }

  boolean allows(Mark mark) {
    return rows.getOrDefault(mark.row, Set.of()).contains(mark.value);
  }

  /// Whether the table has this row, and it allows no mark.
  boolean allowsNothing(String row) {
    return Set.of().equals(rows.get(row));
  }
}
