package tern.checker.lab.validate;

import io.vavr.collection.TreeSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import tern.checker.lab.log.LoggedDirfrag;
import tern.checker.lab.validate.Span.LoggedMessage;
import tern.kernel.Dir;
import tern.kernel.Message;
import tern.kernel.cache.DirAuth;

/// Puts the messages of Ceph and of the kernel into the same words: Ceph's, with paths instead of
/// inode numbers, and without ids.
final class MessageText {
  static final String INHERITED = "-1,-2";
  static final String EXPIRE = "cache_expire";
  static final String QUERY = "snaptable query";
  private static final Pattern READ =
      Pattern.compile(
          "export(?!_caps)\\w*\\(|(discover|discover_reply|dentry_link)\\(\\w+ |cache_expire|cache_rejoin "
              + "|mds_resolve\\((?!0\\+0)|mds_table_request\\(snaptable query|(slave|peer)_request\\(mds\\S+ ");

  private final Map<String, Dir> dirs;
  private final Set<Dir> paths;
  private final Set<String> requests;
  private final Map<String, LoggedMessage> discovers = new HashMap<>();

  /// Takes the directories by inode number, and the ids of the exports' requests.
  MessageText(Map<String, Dir> dirs, Set<String> requests) {
    this.dirs = dirs;
    this.paths = Set.copyOf(dirs.values());
    this.requests = requests;
  }

  /// Whether the kernel has messages of this type.
  static boolean isRead(String text) {
    return READ.matcher(text).lookingAt();
  }

  static String authority(LoggedDirfrag print) {
    var details =
        print.details(); // They run to the end of the line, which may print more dirfrags.
    var pair =
        details.indexOf(" dir_auth=") < details.indexOf(" state=") ? print.field("dir_auth=") : "";
    return pair.isEmpty() ? INHERITED : pair.contains(",") ? pair : pair + ",-2";
  }

  static String of(DirAuth pair) {
    return pair.first() + "," + pair.second();
  }

  /// Returns the words of a sent message, or an empty string if it concerns only files, system
  /// directories or a client's request. A discover must be passed before its reply.
  ///
  /// @param opening whether a discover is a new rank's first, whose result the kernel starts with
  String of(LoggedMessage message, boolean opening) {
    var words = message.text.split("[( )]+", -1);
    var type = words[0];
    var dir =
        dirs.get(
            words[type.startsWith("discover") ? 2 : words.length > 1 ? 1 : 0].replace(".*", ""));
    return switch (type) {
      case EXPIRE -> type;
      case "cache_rejoin", "mds_resolve" -> type + " " + words[1];
      case "mds_table_request" -> words[1] + " " + words[2];
      case "slave_request", "peer_request" ->
          requests.contains(words[1].replaceFirst("\\.\\d+$", "")) ? "request " + words[2] : "";
      case String _ when dir == null -> "";
      case "dentry_link" -> {
        var child = below(dir, message.text.replaceFirst("\\S+ (.*)\\)", "$1"), "");
        yield child.equals(dir) ? "" : type + " " + child;
      }
      case "discover" -> {
        var name = message.text.replaceFirst("\\S+ \\S+ (.*)\\)", "$1");
        var want = below(dir, name, message.otherEnd == null ? "" : message.otherEnd.missing);
        discovers.put(message.from + " " + words[1], message);
        boolean forFile = want.equals(dir) && !name.isEmpty();
        yield opening || (forFile && !(message.otherEnd != null && message.otherEnd.wantsBaseDir))
            ? ""
            : "discover %s %s".formatted(dir, want);
      }
      case "discover_reply" -> {
        var request = discovers.get(message.to + " " + words[1]);
        var replicas =
            TreeSet.ofAll(message.replicas).filter(it -> dirs.containsKey(it.split(" ", 2)[1]));
        yield request == null || request.says.isEmpty()
            ? ""
            : reply(
                dir, replicas.map(it -> it.split(" ", 2)[0] + " " + dirs.get(it.split(" ", 2)[1])));
      }
      case "export_discover" -> type + " " + dir;
      default -> message.text.replace("(" + words[1], " " + dir).replaceFirst("\\)$", "");
    };
  }

  /// Returns the deepest directory on a path from `base`, before the name `missing`.
  private Dir below(Dir base, String path, String missing) {
    var dir = base;
    for (var name : path.split("/", -1)) {
      var next = new Dir((dir.equals(Dir.ROOT) ? "" : dir.path()) + "/" + Recording.escaped(name));
      if (!paths.contains(next) || name.equals(missing)) {
        break;
      }
      dir = next;
    }
    return dir;
  }

  private static String reply(Dir base, TreeSet<String> replicas) {
    return "discover_reply " + base + replicas.mkString(" (", ", ", ")");
  }

  static String of(Message message) {
    return switch (message) {
      case Message.MExportDirDiscover m -> "export_discover " + m.dir();
      case Message.MExportDirDiscoverAck m ->
          "export_discover_ack " + m.dir() + (m.success() ? " success" : " failure");
      case Message.MExportDirPrep m -> "export_prep " + m.dir();
      case Message.MExportDirPrepAck m ->
          "export_prep_ack " + m.dir() + (m.success() ? " success" : " fail");
      case Message.MExportDirNotify m ->
          "export_notify %s %s -> %s %s"
              .formatted(
                  m.dir(), of(m.oldAuth()), of(m.newAuth()), m.wantsAck() ? "ack" : "no ack");
      case Message.MExportDirNotifyAck m -> "export_notify_ack " + m.dir();
      case Message.MExportDir m -> "export " + m.dir();
      case Message.MExportDirAck m -> "export_ack " + m.dir();
      case Message.MExportDirFinish m -> "export_finish " + m.dir() + (m.last() ? " last" : "");
      case Message.MExportDirCancel m -> "export_cancel " + m.dir();
      case Message.MDiscover m ->
          "discover %s %s".formatted(m.base(), m.want().equals(Dir.NONE) ? m.base() : m.want());
      case Message.MDiscoverReply m ->
          reply(
              m.base(),
              m.inodes().map(d -> "inode " + d).addAll(m.dirs().keySet().map(d -> "dir " + d)));
      case Message.MDentryLink m -> "dentry_link " + m.dir();
      case Message.MCacheExpire _ -> EXPIRE;
      // Ceph also claims the rank's own system directory.
      case Message.MMDSResolve m ->
          "mds_resolve %s+%s".formatted(m.subtrees().size() + 1, m.ambiguousImports().size());
      case Message.MMDSCacheRejoin m -> "cache_rejoin " + (m.strong() ? "strong" : "weak");
      case Message.MMDSCacheRejoinAck _ -> "cache_rejoin ack";
      case Message.MMDSTableQuery _ -> QUERY;
      case Message.MMDSTableQueryReply _ -> QUERY + "_reply";
      case Message.MMDSExportAuthPin _ -> "request authpin";
      case Message.MMDSExportAuthPinAck _ -> "request authpin_ack";
      case Message.MMDSExportRequestFinish _ -> "request finish";
      default -> message.getClass().getSimpleName();
    };
  }
}
