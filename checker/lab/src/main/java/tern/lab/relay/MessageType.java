package tern.lab.relay;

import java.util.Locale;
import java.util.OptionalInt;

/// A kind of message between Ceph's processes, as the relay tells them apart. A kind is a message
/// type or, for beacons, sessions and caps, one operation of a type. Each has Ceph's number of the
/// type and, for an operation, the offset of the operation's number in the payload and that number.
public enum MessageType {
  MDS_MAP(21),
  SESSION_CLOSE_REQUEST(22, 0, 2),
  SESSION_CLOSE(22, 0, 3),
  SESSION_FLUSH(22, 0, 8),
  CLIENT_RECONNECT(23),
  CLIENT_REQUEST(24),
  CLIENT_REPLY(26),
  OSD_OP(42),
  OSD_REPLY(43),
  BEACON_STOPPED(100, 42, -1),
  BEACON_BOOT(100, 42, -4),
  BEACON_RESOLVE(100, 42, 9),
  BEACON_RECONNECT(100, 42, 10),
  BEACON_REJOIN(100, 42, 11),
  BEACON_ACTIVE(100, 42, 13),
  PEER_REQUEST(101),
  TABLE_REQUEST(102),
  RESOLVE(0x200),
  CACHE_REJOIN(0x202),
  DISCOVER(0x203),
  DISCOVER_REPLY(0x204),
  CACHE_EXPIRE(0x207),
  FRAGMENT_NOTIFY(0x209),
  SNAP_UPDATE(0x211),
  LOCK(0x300),
  CAPS_GRANT(0x310, 0, 0),
  CAPS_REVOKE(0x310, 0, 1),
  CAPS_EXPORT(0x310, 0, 3),
  CAPS_IMPORT(0x310, 0, 4),
  CAPS_UPDATE(0x310, 0, 5),
  CAP_RELEASE(0x313),
  EXPORT_DISCOVER(0x449),
  EXPORT_DISCOVER_ACK(0x450),
  EXPORT_CANCEL(0x451),
  EXPORT_PREP(0x452),
  EXPORT_PREP_ACK(0x453),
  EXPORT_DIR(0x456),
  EXPORT_ACK(0x457),
  EXPORT_NOTIFY(0x458),
  EXPORT_NOTIFY_ACK(0x459),
  EXPORT_FINISH(0x460),
  EXPORT_CAPS(0x470),
  EXPORT_CAPS_ACK(0x471),
  GATHER_CAPS(0x472),
  /// A message of none of the kinds above.
  OTHER(-1);

  private static final int BEACON = 100;
  private static final int WHOLE_TYPE = -1;

  private final int type;
  private final int offset;
  private final int operation;

  MessageType(int type) {
    this(type, WHOLE_TYPE, 0);
  }

  /// Defines a kind whose payload has the 32-bit number `operation` at `offset`.
  MessageType(int type, int offset, int operation) {
    this.type = type;
    this.offset = offset;
    this.operation = operation;
  }

  /// Reads a 32-bit number from a message's payload; empty if the payload is too short.
  @FunctionalInterface
  interface Payload {
    OptionalInt at(int offset);
  }

  static MessageType of(int type, Payload payload) {
    for (var kind : values()) {
      if (kind.type == type
          && (kind.offset == WHOLE_TYPE
              || payload.at(kind.offset).equals(OptionalInt.of(kind.operation)))) {
        return kind;
      }
    }
    return OTHER;
  }

  /// Whether an idle cluster also sends such messages.
  boolean isPeriodic() {
    return type == BEACON || this == OTHER;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
