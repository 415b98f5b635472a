package tern.tla.tlc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The options of a JVM that runs TLC. They depend on the number of states that TLC is expected to
/// search.
///
/// @param threads how many threads evaluate the spec
/// @param megabytes the maximum heap, or [#DEFAULT_HEAP]
/// @param shortRun whether the JVM ends before the optimising compiler pays off
record JvmOptions(int threads, int megabytes, boolean shortRun) {
  /// The value of `megabytes` that leaves the maximum heap to Java.
  static final int DEFAULT_HEAP = 0;

  /// The options for one thread, for which loading the spec is most of the work.
  static final JvmOptions FEW_REQUESTS =
      new JvmOptions(/* threads= */ 1, DEFAULT_HEAP, /* shortRun= */ true);

  /// The name of the system property that holds additional JVM options, separated by spaces.
  static final String MORE = "tern.tlc.options";

  /// Up to this total number of states, a JVM is faster without the optimising compiler.
  private static final long SHORT_RUN_STATES = 20_000;

  /// The heap size for a model of up to `HEAP_STATES` states. The heap doubles each time the number
  /// of states doubles.
  private static final int HEAP_MEGABYTES = 512;

  private static final long HEAP_STATES = 64_000;
  private static final int LARGEST_HEAP_MEGABYTES = 4096;

  /// Returns the options for a JVM that runs long enough for the optimising compiler.
  static JvmOptions ofLongRun(int threads, int megabytes) {
    return new JvmOptions(threads, megabytes, /* shortRun= */ false);
  }

  /// Whether a JVM that searches this many states in total is faster without the optimising JIT
  /// compiler.
  static boolean isShortRun(long states) {
    return states <= SHORT_RUN_STATES;
  }

  /// Returns the heap in megabytes for a model of this many states, or [#DEFAULT_HEAP] for a large
  /// model.
  static int heapFor(long states) {
    int megabytes = HEAP_MEGABYTES;
    for (long fits = HEAP_STATES; fits < states; fits *= 2) {
      megabytes *= 2;
      if (megabytes > LARGEST_HEAP_MEGABYTES) {
        return DEFAULT_HEAP;
      }
    }
    return megabytes;
  }

  List<String> arguments() {
    List<String> arguments = new ArrayList<>();
    // The JVM's warnings and errors would otherwise go to the standard output, which carries the
    // results.
    arguments.addAll(
        List.of("-XX:+DisplayVMOutputToStderr", "-Xlog:disable", "-Xlog:all=warning:stderr"));
    // TLC would report a full heap as an error of the spec, or hang.
    arguments.add("-XX:+ExitOnOutOfMemoryError");
    // Collect garbage on one thread, since the other cores run other child JVMs.
    arguments.add("-XX:+UseSerialGC");
    arguments.add("-Xss16m");
    // TLC's fingerprint set closes its files a second time when it is finalized. That puts each
    // file's buffer into a static pool twice, so two files of a later run in this JVM would share
    // one buffer.
    arguments.add("--finalization=disabled");
    if (shortRun) {
      arguments.add("-XX:TieredStopAtLevel=1");
    } else {
      // Only the hottest methods are worth the time of the optimising compiler.
      arguments.add("-XX:CompileThresholdScaling=4");
      arguments.add("-XX:InlineSmallCode=1000");
    }
    // Objects that survive a collection belong to the spec or to a state, so promote them
    // immediately.
    arguments.add("-XX:MaxTenuringThreshold=0");
    arguments.add("--sun-misc-unsafe-memory-access=allow");
    if (megabytes > 0) {
      // A caller's limit may exceed the machine's memory, so the heap does not start at the limit.
      arguments.add("-Xms" + Math.min(megabytes, HEAP_MEGABYTES) + "m");
      arguments.add("-Xmx" + megabytes + "m");
    }
    // Nearly every value is short-lived. For one thread, a young generation that fits into the
    // processor's cache works well. Several threads need fewer pauses.
    if (threads == 1) {
      arguments.addAll(List.of("-Xmn16m", "-XX:SurvivorRatio=64"));
    } else if (megabytes == DEFAULT_HEAP) {
      arguments.add("-XX:NewSize=256m");
    }
    if (hasHugePages()) {
      arguments.add("-XX:+UseTransparentHugePages");
    }
    Stream.of(System.getProperty(MORE, "").split(" "))
        .filter(Predicate.not(String::isEmpty))
        .forEach(arguments::add);
    return arguments;
  }

  /// Whether Linux provides huge pages on request. Elsewhere Java rejects the option or warns.
  private static boolean hasHugePages() {
    try {
      return Files.readString(Path.of("/sys/kernel/mm/transparent_hugepage/enabled"))
          .contains("[madvise]");
    } catch (IOException ignored) {
      return false;
    }
  }
}
