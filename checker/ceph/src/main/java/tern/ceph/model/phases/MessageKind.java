package tern.ceph.model.phases;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;
import tern.kernel.Dir;
import tern.kernel.Message;

/// The kinds of migration and recovery message in the coverage matrix. Some message types are split
/// by their content, such as an ack that accepts or declines.
public enum MessageKind {
  DISCOVER("Discover"),
  DISCOVER_ACK("DiscoverAck"),
  DISCOVER_NACK("DiscoverAck, declined"),
  PREP("Prep"),
  PREP_ACK("PrepAck"),
  PREP_NACK("PrepAck, declined"),
  WARNING("Notify, warning"),
  NEWS("Notify, news"),
  ABORT("Notify, abort"),
  NOTIFY_ACK("NotifyAck"),
  DIR("ExportDir"),
  ACK("Ack"),
  EARLY_FINISH("Finish, early"),
  LAST_FINISH("Finish, last"),
  CANCEL("Cancel"),
  RESOLVE("Resolve"),
  WEAK_REJOIN("Rejoin, weak"),
  STRONG_REJOIN("Rejoin, strong"),
  REJOIN_ACK("RejoinAck");

  private final String title;

  MessageKind(String title) {
    this.title = title;
  }

  /// Returns the column headings of the coverage matrix, one for each kind of message.
  static Stream<String> titles() {
    return Arrays.stream(values()).map(MessageKind::toString);
  }

  /// Returns the kind of a message and its dirfrag, or empty if it is not a migration or recovery
  /// message.
  public static Optional<Named> of(Message message) {
    return switch (message) {
      case Message.MExportDirDiscover m -> named(DISCOVER, m.dir());
      case Message.MExportDirDiscoverAck m ->
          named(m.success() ? DISCOVER_ACK : DISCOVER_NACK, m.dir());
      case Message.MExportDirPrep m -> named(PREP, m.dir());
      case Message.MExportDirPrepAck m -> named(m.success() ? PREP_ACK : PREP_NACK, m.dir());
      case Message.MExportDirNotify m -> named(notification(m), m.dir());
      case Message.MExportDirNotifyAck m -> named(NOTIFY_ACK, m.dir());
      case Message.MExportDir m -> named(DIR, m.dir());
      case Message.MExportDirAck m -> named(ACK, m.dir());
      case Message.MExportDirFinish m -> named(m.last() ? LAST_FINISH : EARLY_FINISH, m.dir());
      case Message.MExportDirCancel m -> named(CANCEL, m.dir());
      case Message.MMDSResolve _ -> unnamed(RESOLVE);
      case Message.MMDSCacheRejoin m -> unnamed(m.strong() ? STRONG_REJOIN : WEAK_REJOIN);
      case Message.MMDSCacheRejoinAck _ -> unnamed(REJOIN_ACK);
      case Message.MDiscover _,
          Message.MDiscoverReply _,
          Message.MCacheExpire _,
          Message.MMDSSlaveAuthPin _,
          Message.MMDSSlaveAuthPinAck _,
          Message.MMDSExportAuthPin _,
          Message.MMDSExportAuthPinAck _,
          Message.MMDSExportRequestFinish _,
          Message.MMDSOpenIno _,
          Message.MMDSOpenInoReply _,
          Message.MMDSSnapUpdate _,
          Message.MDentryLink _,
          Message.MMDSTableQuery _,
          Message.MMDSTableQueryReply _,
          Message.MGatherCaps _,
          Message.MExportCaps _,
          Message.MExportCapsAck _ ->
          Optional.empty();
    };
  }

  private static MessageKind notification(Message.MExportDirNotify m) {
    if (m.newAuth().isAmbiguous()) {
      return WARNING;
    }
    return m.newAuth().first().equals(m.oldAuth().first()) ? ABORT : NEWS;
  }

  private static Optional<Named> named(MessageKind messageKind, Dir dir) {
    return Optional.of(new Named(messageKind, Optional.of(dir)));
  }

  private static Optional<Named> unnamed(MessageKind messageKind) {
    return Optional.of(new Named(messageKind, Optional.empty()));
  }

  /// A kind of message, and the dirfrag that the message names. A recovery message concerns all
  /// dirfrags, and names none.
  public record Named(MessageKind messageKind, Optional<Dir> dir) {}

  /// Returns the column heading for this kind of message in the coverage matrix.
  @Override
  public String toString() {
    return title;
  }
}
