package tern.ceph.trace.describe;

import java.util.Map;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Waiter;
import tern.kernel.queue.Dentry;

/// The texts for a queued or parked callback, which the kernel calls a [Context].
public final class CallbackLabels {
  private CallbackLabels() {}

  /// Returns the dirfrag that a queued callback concerns, or the root if it concerns none.
  public static Dir dir(Context context) {
    return switch (context) {
      case Context.DispatchExportDir c -> c.dir();
      case Context.ExportFrozen c -> c.dir();
      case Context.ResumeExportDiscover c -> c.message().dir();
      case Context.ResumeExportPrep c -> c.message().dir();
      case Context.RetryDiscover c -> c.message().base();
      case Context.RetrySlaveAuthPin c -> c.message().dir();
      case Context.RetryRequest c -> c.dir();
      case Context.RetryExportDir c -> c.message().dir();
      case Context.RetryCapRelease c -> c.message().dir();
      case Context.RetryClientSession _ -> Dir.ROOT;
      case Context.RetryDiscoverPath c -> c.dir();
      case Context.EndLookUp c -> c.dir();
    };
  }

  /// Returns the title of a queued callback, such as `ExportFrozen /a`.
  static String title(Context context) {
    var subject = context instanceof Context.RetryClientSession it ? it.client() : dir(context);
    return context.getClass().getSimpleName() + " " + subject;
  }

  /// Describes the condition that a parked callback waits for, such as `/a is frozen`.
  static String condition(Waiter waiter) {
    var dirs = Phrases.list(waiter.dirs(), "none");
    return switch (waiter.on()) {
      case Frozen -> dirs + " is frozen";
      case Unfreeze -> dirs + " unfreezes";
      case Dentry -> "the inode of " + dirs + " is cached";
      case Dir -> "a replica of " + dirs + " is cached";
      case SingleAuth -> dirs + " has a single authority";
      case Lock -> "the lock of " + dirs + " is free";
      case Scatter -> "the scatter lock of " + dirs + " has its answers";
      case Map -> "the next map arrives";
      case Created -> dirs + " is committed";
      case Active -> "this rank is active";
      case Connection -> "a client connects";
    };
  }

  /// Returns the title of a callback for the `--waiting` report. If the callback retries an
  /// operation, the title names the dirfrag that the operation needs.
  public static String brief(Context context) {
    return switch (context) {
      case Context.RetrySlaveAuthPin c -> "RetrySlaveAuthPin " + c.message().want();
      case Context.RetryRequest c -> "RetryRequest " + c.want();
      case Context.RetryDiscoverPath c -> "RetryDiscoverPath " + c.want();
      case Context other -> title(other);
    };
  }
}
