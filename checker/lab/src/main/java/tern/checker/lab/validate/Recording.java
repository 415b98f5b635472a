package tern.checker.lab.validate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.comparingInt;
import static java.util.Comparator.comparingLong;

import java.net.URLEncoder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Text;
import tern.checker.lab.log.DaemonLog;
import tern.checker.lab.log.LogEntry;
import tern.checker.lab.log.LogLine;
import tern.checker.lab.log.LoggedDirfrag;
import tern.checker.lab.log.Logs;
import tern.checker.lab.validate.Span.Kind;
import tern.checker.lab.validate.Span.LoggedMessage;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.tla.UserError;

/// The logs of a cluster as a tree, a history of maps, and the spans of all ranks in causal order.
final class Recording {
  private static final int LEVEL = 10;
  private static final int MAX_DIRS = 1_000;
  private static final Pattern MAP =
      Pattern.compile(
          "mds\\.\\S+ (?:Updating MDS map to version (\\d{1,9})|msgr says [iI] am \\[?([^,\\] ]+)"
              + "|handle_mds_map: handling map as rank (\\d{1,3}))");
  private static final String NEEDS =
      "--check needs the logs of all ranks from the creation of the file system, with debug_ms 1 and debug_mds 10";

  final List<IncarnationLog> incarnations = new ArrayList<>();

  /// The directories, by inode number.
  final Map<String, Dir> dirs = new HashMap<>(Map.of("0x1", Dir.ROOT));

  final List<Span> spans = new ArrayList<>();
  final LateDirs late = new LateDirs();
  final MapHistory maps;
  final String version;
  private final Map<String, String> paths = new HashMap<>();

  /// Reads the logs to their ends. Throws a [UserError] if they cannot be checked.
  Recording(Logs logs) {
    logs.daemons().forEach(this::read);
    incarnations.sort(comparingInt(it -> it.spans.getFirst().epoch));
    for (var log : logs.daemons()) {
      if (log.debugMds() >= 0 && (log.debugMds() < LEVEL || !log.debugMs())) {
        var setting = log.debugMds() < LEVEL ? "debug_mds 10" : "debug_ms 1";
        throw new UserError("%s was written without %s; %s".formatted(log.name(), setting, NEEDS));
      }
    }
    if (incarnations.isEmpty()) {
      throw new UserError("no daemon takes a rank in these logs; " + NEEDS);
    }
    version = incarnations.getFirst().line.log().version();
    maps = new MapHistory(incarnations, NEEDS);
    late.select(this);
    pair();
    order();
  }

  /// Whether the release is later than Nautilus.
  boolean isReef() {
    return !version.matches("1[0-4]\\..*");
  }

  /// Whether all daemons that hold a rank run the same release, and it is one that the lab runs.
  boolean isOfKnownRelease() {
    return version.matches("1[468]\\..*")
        && incarnations.stream()
            .allMatch(it -> it.line.log().version().startsWith(version.substring(0, 3)));
  }

  /// Returns the directory with an inode number, or [Dir#NONE] for a file or a system directory.
  Dir dir(String ino) {
    return dirs.getOrDefault(ino, Dir.NONE);
  }

  /// Whether a logged event concerns the kernel's directories and messages.
  boolean concerns(Span.LoggedEvent event) {
    return switch (event.kind) {
      case TRIM_INODE, TRIM_DIRFRAG -> dirs.containsKey(event.ino);
      case SEND -> event.message != null && !event.message.says.isEmpty();
      default -> true;
    };
  }

  private void read(DaemonLog log) {
    IncarnationLog current = null;
    int epoch = 0;
    var address = "";
    var addresses = new HashSet<String>();
    Predicate<LogLine> needed =
        it ->
            it.level() <= LEVEL
                && !it.contains(" -- osd_op(")
                && !it.contains(" ==== osd_op_reply(");
    for (var line = log.next(needed); line != null; line = log.next(needed)) {
      var map = MAP.matcher(line.text());
      if (!map.lookingAt()) {
        if (current != null && current.address.equals(address)) {
          current.read(line, dirfrag(line));
        }
      } else if (map.group(1) != null) {
        epoch = Integer.parseInt(map.group(1));
      } else if (map.group(2) != null) {
        if (!addresses.add(map.group(2)) && !address.equals(map.group(2))) {
          throw new UserError(
              line.place()
                  + ": the lines of several daemons alternate; --check needs a file for each");
        }
        address = map.group(2);
      } else if (current != null && current.address.equals(address)) {
        current.map(epoch, line);
      } else {
        current =
            new IncarnationLog(new Rank(Integer.parseInt(map.group(3))), address, epoch, line);
        incarnations.add(current);
      }
      if (line.text().endsWith(" respawn!")) {
        if (current != null && current.address.equals(address)) {
          current.offered = epoch;
        }
        address = "";
      }
    }
  }

  /// Returns the first dirfrag in a line, and adds it to the tree.
  private @Nullable LoggedDirfrag dirfrag(LogEntry line) {
    var print = LoggedDirfrag.in(line.text()).filter(it -> !it.details().isEmpty()).orElse(null);
    if (print == null || print.path().startsWith("#")) {
      return print;
    }
    var earlier = paths.putIfAbsent(print.id(), print.path());
    boolean moved = earlier != null && !earlier.equals(print.path());
    if (print.path().startsWith("/") && earlier == null) {
      var dir = new Dir(escaped(print.path()));
      moved = dirs.containsValue(dir) && !dirs.containsKey(print.id()) && !print.id().endsWith("*");
      dirs.put(print.id(), dir);
    }
    late.mention(dir(print.id()), line);
    if (dirs.containsKey(print.id()) && (moved || print.id().endsWith("*"))) {
      throw new UserError(
          "%s: %s is %s, and --check cannot follow that, because the kernel's tree is constant"
              .formatted(
                  line.place(), dirs.get(print.id()), moved ? "renamed or removed" : "fragmented"));
    } else if (dirs.size() > MAX_DIRS) {
      throw new UserError(
          Text.format("%s: --check follows at most %,d directories", line.place(), MAX_DIRS));
    }
    return print;
  }

  /// Returns a path with only the characters that a model's topology allows.
  static String escaped(String path) {
    return URLEncoder.encode(path, UTF_8)
        .replace("%2F", "/")
        .replace("*", "%2A")
        .replace("+", "%20");
  }

  /// Pairs the k-th arrival of a text on a channel with the k-th send of that text.
  private void pair() {
    var ranks = new HashMap<String, Rank>();
    var requests = new HashSet<String>();
    var sent = new HashMap<List<String>, Deque<LoggedMessage>>();
    for (var it : incarnations) {
      ranks.put(it.address, it.rank);
      requests.addAll(it.exports.requests.keySet());
      sends(it)
          .forEach(
              message -> sent.computeIfAbsent(key(message), _ -> new ArrayDeque<>()).add(message));
    }
    for (var arrival : incarnations.stream().flatMap(it -> it.arrivals.stream()).toList()) {
      if (!ranks.containsKey(arrival.from)) {
        throw new UserError(
            "%s: the log of this message's sender, rank %s, is missing or incomplete; %s"
                .formatted(arrival.at.place(), arrival.peer, NEEDS));
      }
      var send = sent.getOrDefault(key(arrival), new ArrayDeque<>()).poll();
      if (send != null && arrival.peer.equals(ranks.get(arrival.from))) {
        arrival.otherEnd = send;
        send.otherEnd = arrival;
      }
    }
    var texts = new MessageText(dirs, requests);
    for (boolean replies : List.of(false, true)) {
      for (var it : incarnations) {
        for (var message : sends(it)) {
          if (message.text.startsWith("discover_reply") == replies) {
            message.peer = ranks.getOrDefault(message.to, Rank.NONE);
            message.says =
                texts.of(message, it.isFirst() && message.text.equals("discover(1 0x1.* )"));
          }
        }
      }
    }
  }

  static List<LoggedMessage> sends(IncarnationLog it) {
    return it.spans.stream().flatMap(span -> span.sends.stream()).toList();
  }

  private static List<String> key(LoggedMessage message) {
    return List.of(message.from, message.to, message.text);
  }

  /// Merges the spans by time, except that none precedes its cause, since clocks are coarse.
  private void order() {
    var queues = new ArrayList<Deque<Span>>();
    incarnations.forEach(it -> queues.add(new ArrayDeque<>(it.spans)));
    var sent = new HashSet<LoggedMessage>();
    while (!queues.isEmpty()) {
      queues.sort(comparingLong(queue -> queue.getFirst().at.micros()));
      var heads = queues.stream().map(Deque::getFirst).toList();
      var arrived = heads.stream().filter(span -> hasArrived(span, sent)).toList();
      var next =
          arrived.stream()
              .filter(span -> !span.has(Kind.MAP) || maps.isDue(span.epoch, heads))
              .findFirst()
              .orElse((arrived.isEmpty() ? heads : arrived).getFirst());
      spans.add(queues.get(heads.indexOf(next)).removeFirst());
      sent.addAll(next.sends);
      queues.removeIf(Deque::isEmpty);
    }
  }

  private static boolean hasArrived(Span span, Set<LoggedMessage> sent) {
    return span.events.stream()
        .allMatch(event ->
            event.kind != Kind.RECEIVE
                || event.message == null
                || event.message.otherEnd == null
                || sent.contains(event.message.otherEnd));
  }
}
