package tern.tla.child;

import org.jspecify.annotations.Nullable;
import tlc2.output.MP;
import tlc2.output.MPRecorder;

/// Forwards the messages of the bundled version of TLC to [Messages].
final class BundledRecorder extends MPRecorder {
  private BundledRecorder() {}

  static void install() {
    MP.setRecorder(new BundledRecorder());
  }

  @Override
  public void record(int code, @Nullable Object @Nullable ... about) {
    Messages.add(code, about);
  }
}
