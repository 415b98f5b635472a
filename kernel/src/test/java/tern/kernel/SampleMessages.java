package tern.kernel;

/// Messages as they arrive in most tests: in epoch 1, between the first incarnations of two ranks,
/// and about the exporter's first attempt.
public final class SampleMessages {
  private static final int EPOCH = 1;
  private static final int SENDER = 1;
  private static final int RECEIVER = 1;
  private static final int TID = 1;

  private SampleMessages() {}

  /// Returns an importer's positive answer to `MExportDirDiscover`.
  public static Message.MExportDirDiscoverAck discoverAccepted(Dir dir) {
    return new Message.MExportDirDiscoverAck(
        EPOCH, SENDER, RECEIVER, dir, TID, /* success= */ true);
  }

  /// Returns an importer's positive answer to `MExportDirPrep`.
  public static Message.MExportDirPrepAck prepAccepted(Dir dir) {
    return new Message.MExportDirPrepAck(EPOCH, SENDER, RECEIVER, dir, TID, /* success= */ true);
  }

  /// Returns the message with which an exporter ends the import.
  public static Message.MExportDirFinish lastFinish(Dir dir) {
    return new Message.MExportDirFinish(EPOCH, SENDER, RECEIVER, dir, TID, /* last= */ true);
  }

  /// Returns a request for a replica of one dirfrag.
  public static Message.MDiscover discoverOfDirfrag(Dir dir) {
    return new Message.MDiscover(EPOCH, SENDER, RECEIVER, dir, /* wantsBaseDir= */ true, Dir.NONE);
  }

  /// Returns a request for the path from the cached dirfrag `base` to the inode of `want`.
  public static Message.MDiscover discoverOfPath(Dir base, Dir want) {
    return new Message.MDiscover(EPOCH, SENDER, RECEIVER, base, /* wantsBaseDir= */ false, want);
  }
}
