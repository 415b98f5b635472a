package tern.lab.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tern.support.TextFiles;
import tools.jackson.databind.JsonNode;

/// A metadata server, as an operator sees it: through its admin socket and its log.
public record MdsDaemon(String name, LabCluster cluster) {
  private static final int EXPORT_ATTEMPTS = 10;

  /// Begins an export of a directory.
  public void export(String path, int rank) {
    cluster.step("%s: export %s to rank %s".formatted(name, path, rank));
    ask("export dir", Map.of("path", path, "rank", rank));
  }

  /// Exports a directory, and waits until the export has finished. Ceph gives an export up if it
  /// cannot take its locks at once, so this may take several attempts.
  public void move(String path, int rank) {
    int before = log("export_finish ").size();
    for (int attempt = 0; attempt < EXPORT_ATTEMPTS; attempt++) {
      export(path, rank);
      if (cluster.within(3, () -> log("export_finish ").size() > before)) {
        cluster.pass(1);
        return;
      }
    }
    throw new PlanBlockedException("%s does not export %s to rank %s".formatted(name, path, rank));
  }

  /// Splits a directory into two fragments, and waits until the cache has them.
  public void split(String path) {
    cluster.step("%s: split %s".formatted(name, path));
    ask("dirfrag split", Map.of("path", path, "frag", "0/0", "bits", 1));
    awaitLog("adjust_dir_fragments");
  }

  /// Changes an option of the running daemon.
  public void set(String option, long value) {
    cluster.step("%s: set %s to %s".formatted(name, option, value));
    ask("config set", Map.of("var", option, "val", List.of(String.valueOf(value))));
  }

  /// Writes the journal back, so that the cache may drop what it has journalled.
  public void flushJournal() {
    cluster.step(name + ": flush the journal");
    ask("flush journal", Map.of());
  }

  /// Makes the daemon drop all that it can from its cache.
  public void trimCache() {
    set("mds_cache_memory_limit", 1);
  }

  /// Gives the cache room again after [#trimCache].
  public void enlargeCache() {
    set("mds_cache_memory_limit", 1 << 30);
  }

  /// Makes the daemon read-only, as a failed write would.
  public void forceReadOnly() {
    cluster.step(name + ": become read-only");
    ask("force_readonly", Map.of());
  }

  /// Begins to evict a client, which also blocklists it.
  public PendingRequest evict(ClientProcess client) {
    cluster.step("%s: evict client.%s".formatted(name, client.id()));
    // Nautilus reads the first argument, and later releases read the second.
    return cluster.send(
        "mds." + name,
        "session evict",
        Map.of("client_id", String.valueOf(client.id()), "filters", List.of("id=" + client.id())));
  }

  /// Returns the entry of `get subtrees` for a directory, if it is the root of a subtree here.
  public Optional<JsonNode> subtree(String path) {
    return ask("get subtrees", Map.of())
        .valueStream()
        .filter(subtree -> subtree.at("/dir/path").asString("").equals(path))
        .findFirst();
  }

  /// Whether this daemon is the only authority of a subtree.
  public boolean owns(String path) {
    return subtree(path)
        .filter(it -> it.path("is_auth").asBoolean() && it.path("auth_second").asInt() < 0)
        .isPresent();
  }

  /// Whether this daemon answers, and is an authority of the subtree that contains a directory.
  public boolean serves(String path) {
    var subtrees = cluster.send("mds." + name, "get subtrees", Map.of());
    return subtrees.error().isEmpty()
        && subtrees
            .value()
            .valueStream()
            .filter(it -> (path + "/").startsWith(it.at("/dir/path").asString("") + "/"))
            .max(Comparator.comparing(it -> it.at("/dir/path").asString("")))
            .filter(it -> it.path("is_auth").asBoolean())
            .isPresent();
  }

  /// Returns the entry of `session ls` for a client.
  public Optional<JsonNode> session(ClientProcess client) {
    return ask("session ls", Map.of())
        .valueStream()
        .filter(session -> session.path("id").asLong(-1) == client.id())
        .findFirst();
  }

  /// Returns the cached inode with a number, as `dump inode` shows it.
  public JsonNode inode(long number) {
    return ask("dump inode", Map.of("number", number));
  }

  /// Whether a request that another rank has begun is in progress here.
  public boolean hasRequestOf(int rank) {
    return ask("ops", Map.of()).findValues("reqid").stream()
        .anyMatch(id -> id.asString("").startsWith("mds." + rank + ":"));
  }

  /// Whether a directory in the cache is the root of a freezing subtree.
  public boolean isFreezing(String path) {
    return ask("dump tree", Map.of("root", path, "depth", 0)).findValues("dirfrags").stream()
        .anyMatch(dirfrags -> dirfrags.toString().contains("\"freezingtree\""));
  }

  /// Waits until the daemon has handled the monitor's newest map, or has died.
  public void awaitMap() {
    long epoch = cluster.epoch();
    cluster.until(
        "map %s at %s".formatted(epoch, name), () -> !cluster.isRunning(name) || hasMap(epoch));
  }

  private boolean hasMap(long epoch) {
    var status = cluster.send("mds." + name, "status", Map.of());
    return status.error().isEmpty() && status.value().path("mdsmap_epoch").asLong(0) >= epoch;
  }

  /// Returns the lines of the log that contain a regular expression.
  public List<String> log(String regex) {
    var pattern = Pattern.compile(regex);
    return TextFiles.peek(Sandbox.OUT.resolve("mds." + name + ".log"))
        .lines()
        .filter(line -> pattern.matcher(line).find())
        .toList();
  }

  public boolean hasLogged(String regex) {
    return !log(regex).isEmpty();
  }

  /// Waits until the log contains a regular expression.
  public void awaitLog(String regex) {
    cluster.until("'%s' in the log of %s".formatted(regex, name), () -> hasLogged(regex));
  }

  private JsonNode ask(String prefix, Map<String, ?> arguments) {
    return cluster.send("mds." + name, prefix, arguments).value();
  }
}
