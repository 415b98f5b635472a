package tern.lab.validate;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.kernel.Rank;
import tern.lab.log.DaemonLog;
import tern.lab.log.LogEntry;
import tern.lab.log.LogLine;
import tern.lab.log.LoggedDirfrag;
import tern.support.UserError;

/// Divides the log of one daemon into its incarnations. A daemon has a new address after each
/// respawn, and begins an incarnation when it first handles a map as a rank at that address.
final class DaemonReader {
  /// The setting of `debug_mds` that the check needs. Lines of higher levels are skipped.
  static final int LEVEL = 10;

  private static final String NO_ADDRESS = "";

  /// The lines in which a daemon receives a map, names its address, or handles the map as a rank.
  private static final Pattern MAP_LINE =
      Pattern.compile(
          "mds\\.\\S+ (?:Updating MDS map to version (?<epoch>\\d{1,9})"
              + "|msgr says [iI] am \\[?(?<address>[^,\\] ]+)"
              + "|handle_mds_map: handling map as rank (?<rank>\\d{1,3}))");

  private final DirectoryTree tree;
  private final List<Incarnation> incarnations = new ArrayList<>();
  private final Set<String> usedAddresses = new HashSet<>();
  private @Nullable IncarnationReader latest;
  private int epoch;

  /// The daemon's address; [#NO_ADDRESS] until it has named one since its start or respawn.
  private String address = NO_ADDRESS;

  private DaemonReader(DirectoryTree tree) {
    this.tree = tree;
  }

  /// Reads a log to its end, and adds the directories that it prints to `tree`.
  static List<Incarnation> read(DaemonLog log, DirectoryTree tree) {
    var reader = new DaemonReader(tree);
    log.forEach(DaemonReader::isNeeded, reader::readLine);
    return reader.incarnations;
  }

  private static boolean isNeeded(LogLine line) {
    return line.level() <= LEVEL
        && !line.contains(" -- osd_op(")
        && !line.contains(" ==== osd_op_reply(");
  }

  private void readLine(LogEntry line) {
    var map = MAP_LINE.matcher(line.text());
    if (!map.lookingAt()) {
      current().ifPresent(reader -> readAsRank(reader, line));
    } else if (map.group("epoch") != null) {
      epoch = Integer.parseInt(map.group("epoch"));
    } else if (map.group("address") != null) {
      setAddress(map.group("address"), line);
    } else {
      var rank = IncarnationReader.rank(map.group("rank"));
      current().ifPresentOrElse(reader -> reader.readMap(epoch, line), () -> begin(rank, line));
    }
    if (line.text().endsWith(" respawn!")) {
      respawn();
    }
  }

  /// Ends the current incarnation: the daemon gives up its address, and [#current] is then empty.
  private void respawn() {
    current().ifPresent(reader -> reader.readRespawn(epoch));
    address = NO_ADDRESS;
  }

  /// Returns the reader of the incarnation at the current address, if the daemon holds a rank.
  private Optional<IncarnationReader> current() {
    return Optional.ofNullable(latest).filter(it -> it.incarnation.address.equals(address));
  }

  private void begin(Rank rank, LogEntry line) {
    latest = new IncarnationReader(rank, address, epoch, line);
    incarnations.add(latest.incarnation);
  }

  private void setAddress(String named, LogEntry line) {
    if (!usedAddresses.add(named) && !address.equals(named)) {
      throw new UserError(
          line.place() + ": the lines of several daemons alternate; --check needs a file for each");
    }
    address = named;
  }

  private void readAsRank(IncarnationReader reader, LogEntry line) {
    var dirfrag = LoggedDirfrag.in(line.text()).filter(it -> !it.details().isEmpty());
    dirfrag.ifPresent(it -> tree.add(it, line));
    reader.read(line, dirfrag.orElse(null));
  }
}
