package tern.lab.validate;

import io.vavr.collection.TreeSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tern.kernel.Dir;
import tern.lab.validate.MessageSummary.DentryLink;
import tern.lab.validate.MessageSummary.Discover;
import tern.lab.validate.MessageSummary.DiscoverReply;
import tern.lab.validate.MessageSummary.Expire;
import tern.lab.validate.MessageSummary.Other;
import tern.lab.validate.MessageSummary.TableRequest;

/// Gives each message that Ceph has sent its [MessageSummary]. A message gets none if it concerns
/// only files, system directories or a client's request.
final class MessageSummariser {
  private static final Pattern MODELLED =
      Pattern.compile(
          "export(?!_caps)\\w*\\(|(discover|discover_reply|dentry_link)\\(\\w+ "
              + "|cache_expire|cache_rejoin |mds_resolve\\((?!0\\+0)"
              + "|mds_table_request\\(snaptable query|(slave|peer)_request\\(mds\\S+ ");

  /// A new rank's first discover, which asks for the root. The kernel starts with its result.
  private static final String FIRST_DISCOVER = "discover(1 0x1.* )";

  /// Ceph's print of a message, `type(argument argument ...)`, as its words.
  private record Print(List<String> words) {
    static Print of(LoggedMessage message) {
      return new Print(List.of(message.text.split("[( )]+", -1)));
    }

    String type() {
      return words.getFirst();
    }

    String firstArgument() {
      return words.get(1);
    }

    String secondArgument() {
      return words.get(2);
    }
  }

  /// The identity of a discover, which its reply repeats.
  private record DiscoverId(String asker, String tid) {}

  private final DirectoryTree tree;
  private final Set<Dir> dirs;
  private final Set<String> exportRequests = new HashSet<>();
  private final Map<DiscoverId, LoggedMessage> discovers = new HashMap<>();

  private MessageSummariser(DirectoryTree tree, List<Incarnation> incarnations) {
    this.tree = tree;
    this.dirs = Set.copyOf(tree.dirs());
    incarnations.forEach(it -> exportRequests.addAll(it.exportRequests.keySet()));
  }

  /// Whether the kernel has messages of the type that Ceph prints as `text`.
  static boolean isModelled(String text) {
    return MODELLED.matcher(text).lookingAt();
  }

  /// Sets the summary of each sent message. [MessagePairs] must have linked the messages' ends.
  static void summariseAll(DirectoryTree tree, List<Incarnation> incarnations) {
    var summariser = new MessageSummariser(tree, incarnations);
    var replies = new ArrayList<LoggedMessage>();
    for (var sender : incarnations) {
      for (var message : sender.sends()) {
        if (message.isDiscoverReply()) {
          replies.add(message);
        } else {
          message.summary = summariser.summarise(message, sender);
        }
      }
    }
    // A reply has a summary only if its discover has one, so the replies come last.
    replies.forEach(reply -> reply.summary = summariser.reply(reply));
  }

  private Optional<MessageSummary> summarise(LoggedMessage message, Incarnation sender) {
    var print = Print.of(message);
    return switch (print.type()) {
      case "cache_expire" -> Optional.of(new Expire());
      case "cache_rejoin", "mds_resolve" ->
          Optional.of(new Other(print.type() + " " + print.firstArgument()));
      case "mds_table_request" -> Optional.of(new TableRequest(print.secondArgument()));
      case "slave_request", "peer_request" -> peerRequest(print);
      case "discover" ->
          dir(print.secondArgument()).flatMap(base -> discover(message, base, sender));
      case "dentry_link" -> dir(print.firstArgument()).flatMap(dir -> dentryLink(message, dir));
      case "export_discover" ->
          dir(print.firstArgument()).map(dir -> new Other(print.type() + " " + dir));
      case String _ when print.words().size() == 1 -> Optional.empty();
      default -> dir(print.firstArgument()).map(dir -> withPath(message, dir));
    };
  }

  /// Returns the directory of a dirfrag, which Ceph may print with the suffix `.*`.
  private Optional<Dir> dir(String dirfrag) {
    return tree.find(dirfrag.replace(".*", ""));
  }

  /// Summarises `type(DIRFRAG rest)` as `type PATH rest`.
  private static MessageSummary withPath(LoggedMessage message, Dir dir) {
    var dirfrag = Print.of(message).firstArgument();
    return new Other(message.text.replace("(" + dirfrag, " " + dir).replaceFirst("\\)$", ""));
  }

  /// Summarises `peer_request(REQUEST.ATTEMPT OPERATION)`, if the request is an export's.
  private Optional<MessageSummary> peerRequest(Print print) {
    return exportRequests.contains(print.firstArgument().replaceFirst("\\.\\d+$", ""))
        ? Optional.of(new Other("request " + print.secondArgument()))
        : Optional.empty();
  }

  /// Summarises `dentry_link(DIRFRAG NAME)`, if it links a directory.
  private Optional<MessageSummary> dentryLink(LoggedMessage message, Dir parent) {
    var name = message.text.replaceFirst("\\S+ (.*)\\)", "$1");
    var child = deepest(parent, name, Optional.empty());
    return child.equals(parent) ? Optional.empty() : Optional.of(new DentryLink(child));
  }

  /// Summarises `discover(TID DIRFRAG PATH)`, if it asks for more than a file.
  private Optional<MessageSummary> discover(LoggedMessage message, Dir base, Incarnation sender) {
    discovers.put(new DiscoverId(message.from, Print.of(message).firstArgument()), message);
    var arrival = Optional.ofNullable(message.otherEnd);
    var path = message.text.replaceFirst("\\S+ \\S+ (.*)\\)", "$1");
    var want = deepest(base, path, arrival.flatMap(it -> it.missingName));
    boolean onlyForFile =
        want.equals(base) && !path.isEmpty() && arrival.filter(it -> it.wantsBaseDir).isEmpty();
    return onlyForFile || (sender.isFirst() && message.text.equals(FIRST_DISCOVER))
        ? Optional.empty()
        : Optional.of(new Discover(base, want));
  }

  /// Summarises `discover_reply(TID DIRFRAG)`.
  private Optional<MessageSummary> reply(LoggedMessage message) {
    var print = Print.of(message);
    var discover = discovers.get(new DiscoverId(message.to, print.firstArgument()));
    if (discover == null || discover.summary.isEmpty()) {
      return Optional.empty();
    }
    var dirfrags = knownDirs(message.replicatedDirfrags);
    var inodes = knownDirs(message.replicatedInodes);
    return dir(print.secondArgument()).map(base -> new DiscoverReply(base, dirfrags, inodes));
  }

  private TreeSet<Dir> knownDirs(List<String> inos) {
    return TreeSet.ofAll(inos.stream().flatMap(ino -> tree.find(ino).stream()).toList());
  }

  /// Returns the deepest directory on a path from `base`, before any name that does not exist.
  private Dir deepest(Dir base, String path, Optional<String> missingName) {
    var stop = missingName.orElse(""); // an empty path splits into one empty name
    var dir = base;
    for (var name : path.split("/", -1)) {
      var next = DirectoryTree.child(dir, name);
      if (!dirs.contains(next) || name.equals(stop)) {
        break;
      }
      dir = next;
    }
    return dir;
  }
}
