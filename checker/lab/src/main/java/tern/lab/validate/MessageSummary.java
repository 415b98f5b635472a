package tern.lab.validate;

import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Message;

/// The part of a message that is compared between Ceph and the kernel. It prints in Ceph's words,
/// with paths instead of inode numbers, and without ids. [MessageSummariser] derives the summaries
/// of Ceph's messages.
sealed interface MessageSummary {
  /// A look-up from the directory `base` down to `want`. If they are equal, it asks for a dirfrag.
  record Discover(Dir base, Dir want) implements MessageSummary {
    @Override
    public String toString() {
      return "discover %s %s".formatted(base, want);
    }
  }

  /// A reply to a look-up, with the replicas that it carries.
  record DiscoverReply(Dir base, TreeSet<Dir> dirfrags, TreeSet<Dir> inodes)
      implements MessageSummary {
    /// Whether this reply is `other` with one more dirfrag, which is not its last replica.
    boolean adds(Dir dirfrag, MessageSummary other) {
      return dirfrags.contains(dirfrag)
          && !(inodes.isEmpty() && dirfrags.last().equals(dirfrag))
          && other.equals(new DiscoverReply(base, dirfrags.remove(dirfrag), inodes));
    }

    @Override
    public String toString() {
      var replicas = dirfrags.map(d -> "dir " + d).addAll(inodes.map(d -> "inode " + d));
      return "discover_reply " + base + replicas.mkString(" (", ", ", ")");
    }
  }

  record DentryLink(Dir dir) implements MessageSummary {
    @Override
    public String toString() {
      return "dentry_link " + dir;
    }
  }

  /// An expire, whose contents are not compared.
  record Expire() implements MessageSummary {
    @Override
    public String toString() {
      return "cache_expire";
    }
  }

  /// A request of the snapshot table.
  ///
  /// @param operation `query` or `query_reply`
  record TableRequest(String operation) implements MessageSummary {
    @Override
    public String toString() {
      return "snaptable " + operation;
    }
  }

  /// Any other message, which is only ever compared as a whole.
  record Other(String words) implements MessageSummary {
    @Override
    public String toString() {
      return words;
    }
  }

  static MessageSummary of(Message message) {
    return switch (message) {
      case Message.MDiscover m ->
          new Discover(m.base(), m.want().equals(Dir.NONE) ? m.base() : m.want());
      case Message.MDiscoverReply m ->
          new DiscoverReply(m.base(), TreeSet.ofAll(m.dirs().keySet()), TreeSet.ofAll(m.inodes()));
      case Message.MDentryLink m -> new DentryLink(m.dir());
      case Message.MCacheExpire _ -> new Expire();
      case Message.MMDSTableQuery _ -> new TableRequest("query");
      case Message.MMDSTableQueryReply _ -> new TableRequest("query_reply");
      default -> new Other(words(message));
    };
  }

  private static String words(Message message) {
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
                  m.dir(),
                  Authorities.of(m.oldAuth()),
                  Authorities.of(m.newAuth()),
                  m.wantsAck() ? "ack" : "no ack");
      case Message.MExportDirNotifyAck m -> "export_notify_ack " + m.dir();
      case Message.MExportDir m -> "export " + m.dir();
      case Message.MExportDirAck m -> "export_ack " + m.dir();
      case Message.MExportDirFinish m -> "export_finish " + m.dir() + (m.last() ? " last" : "");
      case Message.MExportDirCancel m -> "export_cancel " + m.dir();
      // Ceph also claims the rank's own system directory.
      case Message.MMDSResolve m ->
          "mds_resolve %s+%s".formatted(m.subtrees().size() + 1, m.ambiguousImports().size());
      case Message.MMDSCacheRejoin m -> "cache_rejoin " + (m.strong() ? "strong" : "weak");
      case Message.MMDSCacheRejoinAck _ -> "cache_rejoin ack";
      case Message.MMDSExportAuthPin _ -> "request authpin";
      case Message.MMDSExportAuthPinAck _ -> "request authpin_ack";
      case Message.MMDSExportRequestFinish _ -> "request finish";
      default -> message.getClass().getSimpleName();
    };
  }
}
