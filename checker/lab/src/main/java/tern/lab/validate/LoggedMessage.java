package tern.lab.validate;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.kernel.Rank;
import tern.lab.log.LogEntry;

/// A message between two addresses, as its sender or its receiver logged it.
final class LoggedMessage {
  final String from;
  final String to;

  /// Ceph's print of the message, such as `export_prep(0x10000000000)`.
  final String text;

  final LogEntry at;

  /// The rank at the other end; [Rank#NONE] if no log has its address.
  Rank peer = Rank.NONE;

  /// The record of this message in the log of its other end: the sender or the receiver.
  @Nullable LoggedMessage otherEnd;

  /// The part of a sent message that is compared; empty if the kernel has no such message.
  Optional<MessageSummary> summary = Optional.empty();

  /// The inode numbers of the dirfrags that a sent reply to a discover replicates.
  final List<String> replicatedDirfrags = new ArrayList<>();

  /// The inodes that a sent reply to a discover replicates.
  final List<String> replicatedInodes = new ArrayList<>();

  /// Whether a received discover asks for its base dirfrag.
  boolean wantsBaseDir;

  /// The name on a received discover's path that does not exist.
  Optional<String> missingName = Optional.empty();

  LoggedMessage(String from, String to, String text, LogEntry at) {
    this.from = from;
    this.to = to;
    this.text = text;
    this.at = at;
  }

  boolean isDiscover() {
    return text.startsWith("discover(");
  }

  boolean isDiscoverReply() {
    return text.startsWith("discover_reply");
  }
}
