package tern.lab.cluster;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/// The monitor's commands and its map of the metadata servers.
final class MonitorDaemon {
  static final String FILE_SYSTEM = "fs";

  /// The name of a second file system, and of its daemon.
  static final String OTHER = "other";

  /// The daemon that holds a rank, and the rank's state without the prefix `up:`.
  record Holder(String name, String state) {}

  private final ClientProcess admin;
  private final Map<String, Integer> lastRanks = new HashMap<>();

  MonitorDaemon(ClientProcess admin) {
    this.admin = admin;
  }

  JsonNode command(String prefix, Map<String, ?> arguments) {
    return admin.call("monitor", AdminSocket.command(prefix, arguments));
  }

  /// Changes a setting of the file system, such as `max_mds`. Confirms the change, which Tentacle
  /// would otherwise refuse while a rank has a health warning.
  void set(String name, int value) {
    command(
        "fs set",
        Map.of(
            "fs_name",
            FILE_SYSTEM,
            "var",
            name,
            "val",
            String.valueOf(value),
            "yes_i_really_mean_it",
            true));
  }

  long epoch() {
    return map().path("epoch").asLong();
  }

  /// Asks for the current map, so that [#lastRank] knows its daemons even after they have gone.
  void rememberRanks() {
    var _ = holders();
  }

  /// Returns the holder of each rank, and remembers it for [#lastRank].
  Map<Integer, Holder> holders() {
    var holders = new TreeMap<Integer, Holder>();
    for (var info : map().path("info")) {
      var holder =
          new Holder(
              info.path("name").asString(), info.path("state").asString().replace("up:", ""));
      holders.put(info.path("rank").asInt(), holder);
      lastRanks.put(holder.name(), info.path("rank").asInt());
    }
    return holders;
  }

  /// Returns the rank with which a daemon was last seen.
  Optional<Integer> lastRank(String name) {
    return Optional.ofNullable(lastRanks.get(name));
  }

  /// Returns the id and the state of each daemon of the file system [#OTHER].
  String otherFileSystem() {
    var info = command("fs get", Map.of("fs_name", OTHER)).at("/mdsmap/info");
    return info.propertyNames() + " " + info.findValuesAsString("state");
  }

  JsonNode map() {
    return command("fs get", Map.of("fs_name", FILE_SYSTEM)).path("mdsmap");
  }
}
