package tern.lab.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/// Starts the parts of a cluster that no plan varies: a monitor, an OSD and an empty file system.
record Bootstrap(Processes processes, Poller poller) {
  /// Writes the configuration and the clients' program.
  ///
  /// @param options the plan's changes to `ceph.conf`
  static void writeFiles(Map<String, Object> options) {
    var all = new LinkedHashMap<>(options);
    all.put("fsid", UUID.randomUUID());
    all.put("ms_bind_port_min", RelayRouting.FIRST_PORT);
    all.put("ms_bind_port_max", RelayRouting.LAST_PORT);
    try {
      var configuration = resource("ceph.conf");
      for (var option : all.entrySet()) {
        configuration =
            configuration
                .replaceAll("(?m)^" + option.getKey() + " = .*\n", "")
                .replace("[global]", "[global]\n" + option.getKey() + " = " + option.getValue());
      }
      Files.writeString(Sandbox.RUN.resolve("ceph.conf"), configuration);
      Files.writeString(Sandbox.OUT.resolve("ceph.conf"), configuration);
      Files.writeString(Sandbox.RUN.resolve("client.py"), resource("client.py"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String resource(String name) throws IOException {
    try (var in = Objects.requireNonNull(Bootstrap.class.getResourceAsStream(name), name)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  /// Starts the daemons, and creates the file system.
  ///
  /// @param withOtherFileSystem whether to create another file system first, which is then Ceph's
  ///   default one
  MonitorDaemon start(ClientProcess admin, boolean withOtherFileSystem) {
    format("mon", "ceph-mon", "--id", "m", "--mkfs");
    processes.start("mon", "ceph-mon", "--id", "m", "-f");
    var osd = UUID.randomUUID().toString();
    format("osd", "ceph-osd", "--id", "0", "--mkfs", "--osd-uuid", osd, "--no-mon-config");
    poller.until(
        "the monitor's admin socket", () -> Files.exists(Sandbox.RUN.resolve("mon.m.asok")));
    admin.call("connect");
    var monitor = new MonitorDaemon(admin);
    monitor.command("osd new", Map.of("uuid", osd));
    processes.start("osd", "ceph-osd", "--id", "0", "-f");
    poller.until(
        "the OSD", () -> monitor.command("osd dump", Map.of()).at("/osds/0/up").asInt(0) == 1);
    if (withOtherFileSystem) {
      monitor.command(
          "fs flag set",
          Map.of("flag_name", "enable_multiple", "val", "true", "yes_i_really_mean_it", true));
      create(monitor, MonitorDaemon.OTHER);
      processes.start(MonitorDaemon.OTHER, "ceph-mds", "--id", MonitorDaemon.OTHER, "-f");
      poller.until("the other file system", () -> monitor.otherFileSystem().contains("up:active"));
    }
    create(monitor, MonitorDaemon.FILE_SYSTEM);
    // Long timeouts keep a slow client from being evicted.
    monitor.set("session_timeout", 3600);
    monitor.set("session_autoclose", 3600);
    return monitor;
  }

  private static void create(MonitorDaemon monitor, String name) {
    for (var pool : List.of("metadata", "data")) {
      monitor.command("osd pool create", Map.of("pool", name + pool, "pg_num", 1));
    }
    monitor.command(
        "fs new", Map.of("fs_name", name, "metadata", name + "metadata", "data", name + "data"));
  }

  /// Creates empty files with their directories, and unmounts the client.
  static void populate(ClientProcess admin, String... files) {
    var made = new HashSet<Path>();
    for (var file : files) {
      var path = Path.of(file);
      for (int depth = 1; depth < path.getNameCount(); depth++) {
        if (made.add(path.subpath(0, depth))) {
          admin.call("mkdir", "/" + path.subpath(0, depth));
        }
      }
      admin.call("create", file);
    }
    admin.call("unmount");
  }

  /// Runs a daemon's `--mkfs` to its end.
  private void format(String name, String... command) {
    var process = processes.start(name, command);
    poller.until("the end of " + command[0] + " --mkfs", () -> !process.isAlive());
    if (process.exitValue() != 0) {
      throw new PlanBlockedException(command[0] + " --mkfs failed");
    }
    processes.forget(name);
  }
}
