package tern.tla.child;

import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import tern.checker.value.ByteReader;
import tern.tla.wire.FrameStream;

/// A queue of the unread frames from the parent. When the input ends, this JVM exits, even in the
/// middle of a job.
final class FrameQueue {
  private final FrameStream frames;
  private final BlockingQueue<ByteReader> unread = new LinkedBlockingQueue<>();

  FrameQueue(FrameStream frames) {
    this.frames = frames;
    Thread.ofPlatform().daemon().name("inbox").start(this::receive);
  }

  /// Waits for the next frame and returns it.
  ByteReader take() {
    try {
      return unread.take();
    } catch (InterruptedException e) {
      throw new IllegalStateException("unexpected interrupt", e);
    }
  }

  private void receive() {
    try {
      for (ByteReader next = frames.receive(); next != null; next = frames.receive()) {
        unread.add(next);
      }
    } catch (IOException ignored) {
      // The parent exited in the middle of a frame.
    }
    ChildMain.exit(0);
  }
}
