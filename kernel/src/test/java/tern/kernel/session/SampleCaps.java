package tern.kernel.session;

import tern.kernel.client.ClientState;

/// The first cap that a rank issues, at the stages that tests expect.
public final class SampleCaps {
  private static final int ID = 1;

  /// A cap that has been sent to its client once, and has not migrated.
  public static final Cap ISSUED = new Cap(ID, /* seq= */ 1, /* mseq= */ 0, /* importing= */ false);

  /// A cap that has been sent to its client twice, and has not migrated.
  public static final Cap SENT_TWICE =
      new Cap(ID, /* seq= */ 2, /* mseq= */ 0, /* importing= */ false);

  /// A cap that its client has reported to a recovering rank.
  public static final Cap RECONNECTED =
      new Cap(ID, /* seq= */ 0, /* mseq= */ 0, /* importing= */ false);

  /// A cap of an import that the exporter has not committed yet.
  public static final Cap IMPORTING =
      new Cap(ID, /* seq= */ 0, /* mseq= */ 0, /* importing= */ true);

  /// A cap that has migrated once, and that its new rank has sent to the client.
  public static final Cap MIGRATED =
      new Cap(ID, /* seq= */ 1, /* mseq= */ 1, /* importing= */ false);

  private SampleCaps() {}

  /// Returns the client's record of a cap, once the client has received all messages about it.
  public static ClientState.Held atClient(Cap cap) {
    return new ClientState.Held(cap.capId(), cap.seq(), cap.mseq());
  }
}
