package tern.tla.child;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.value.ByteWriter;
import tern.tla.child.actions.LoadedSpec;
import tern.tla.child.tree.FaultException;
import tern.tla.child.tree.ModuleFinder;
import tern.tla.wire.Fault;
import tern.tla.wire.FrameStream;
import tern.tla.wire.ReplyKind;
import tern.tla.wire.SpecLocation;
import tlc2.TLC;
import tlc2.TLCGlobals;
import tlc2.output.EC;
import tlc2.tool.ITool;
import tlc2.tool.ModelChecker;

/// Model-checks one spec with TLC's breadth-first search, as if TLC had been started from the
/// command line.
final class CheckJob {
  private static final int PROGRESS_MILLIS = 250;

  /// A counter that gives each check its own directory for TLC's metadata, since TLC refuses to use
  /// a directory twice.
  private static final AtomicInteger NUMBER = new AtomicInteger();

  private final FrameStream frames;
  private final SpecLocation location;
  private final int workers;
  private final boolean deadlocks;
  private final @Nullable GraphWriter writer;
  private final long start = System.nanoTime();
  private volatile int depth;

  /// Creates a check.
  ///
  /// @param writer sends the state graph to the parent; null if the parent has not requested it
  CheckJob(
      FrameStream frames,
      SpecLocation location,
      int workers,
      boolean deadlocks,
      @Nullable GraphWriter writer) {
    this.frames = frames;
    this.location = location;
    this.workers = workers;
    this.deadlocks = deadlocks;
    this.writer = writer;
  }

  void run() throws IOException {
    TLCGlobals.mainChecker = null;
    Messages.listen();
    Console.forget();
    TLC tlc = new TLC();
    if (!tlc.handleParameters(arguments())) {
      throw new FaultException(
          Fault.Kind.SYSTEM,
          "TLC rejected its arguments: "
              + Messages.firstParameter(EC.WRONG_COMMANDLINE_PARAMS_TLC));
    }
    tlc.setResolver(new ModuleFinder(location));
    if (writer != null) {
      writer.install(tlc);
    }
    // A failure to report progress does not affect the result.
    Thread progress =
        Thread.ofPlatform()
            .daemon()
            .uncaughtExceptionHandler((failed, cause) -> {})
            .start(this::sendProgress);
    int code = tlc.process();
    end(progress);
    if (code == EC.NO_ERROR && Messages.queued() > 0) {
      // TLC reports success after TLCSet("exit", TRUE), and after some errors in a liveness
      // property.
      throw failure("TLC stopped before it had explored every state");
    }
    if (writer != null) {
      writer.finish(code == EC.NO_ERROR);
    }
    report(code);
  }

  private String[] arguments() {
    // The option -deadlock switches the check for deadlocks off.
    List<String> deadlock = deadlocks ? List.of() : List.of("-deadlock");
    // Versions that have this class write a counterexample as a spec, unless told not to.
    List<String> noTraceSpec =
        TLC.class.getResource("TraceExplorationSpec.class") == null
            ? List.of()
            : List.of("-noGenerateSpecTE");
    // A fixed fingerprint function and seed make a run repeatable. Checkpoints are switched off.
    List<String> arguments =
        List.of(
            "-config",
            location.config(),
            "-workers",
            Integer.toString(workers),
            "-fp",
            "0",
            "-seed",
            "0",
            "-checkpoint",
            "0",
            "-metadir",
            new File("meta" + NUMBER.incrementAndGet()).getAbsolutePath());
    return Stream.of(arguments, deadlock, noTraceSpec, List.of(location.module()))
        .flatMap(List::stream)
        .toArray(String[]::new);
  }

  private void sendProgress() {
    try {
      while (true) {
        Thread.sleep(PROGRESS_MILLIS);
        if (TLCGlobals.mainChecker instanceof ModelChecker checker) {
          depth = Math.max(depth, checker.getProgress());
          ByteWriter out = new ByteWriter();
          out.writeByte(ReplyKind.PROGRESS);
          out.writeCount(checker.getDistinctStatesGenerated());
          out.writeCount(checker.getStatesGenerated());
          out.writeCount(checker.getStateQueueSize());
          out.writeCount(depth);
          out.writeCount(millis());
          frames.send(out);
        }
      }
    } catch (InterruptedException ignored) {
      // The check has ended.
    } catch (IOException gone) {
      throw new UncheckedIOException("cannot write to the parent process", gone);
    }
  }

  /// Stops the progress thread and waits for it, so that no progress frame follows the result.
  private static void end(Thread progress) {
    progress.interrupt();
    try {
      progress.join();
    } catch (InterruptedException e) {
      throw new IllegalStateException("unexpected interrupt", e);
    }
  }

  private long millis() {
    return (System.nanoTime() - start) / 1_000_000;
  }

  private void report(int code) throws IOException {
    ITool tool = TLCGlobals.mainChecker == null ? null : TLCGlobals.mainChecker.tool;
    if (tool == null) {
      throw unreadable();
    }
    if (writer == null || !writer.hasBegun()) {
      frames.send(RemarkFinder.frame(tool, location, List.of()));
    }
    var warnings = RemarkFinder.frameOfNewWarnings();
    if (warnings.isPresent()) {
      frames.send(warnings.get());
    }
    ByteWriter out = new ByteWriter();
    out.writeByte(ReplyKind.RESULT);
    out.writeCount(Messages.distinct());
    out.writeCount(Messages.generated());
    out.writeCount(Messages.initial());
    out.writeCount(Math.max(Math.max(depth, Messages.depth()), Messages.behaviour().size()));
    out.writeCount(millis());
    new CheckReport(code, tool, writer != null && writer.nestsActions()).write(out);
    frames.send(out);
  }

  /// Returns an exception with this summary, followed by the last error that TLC has printed.
  private static FaultException failure(String summary) {
    String message = summary + Console.error().map(error -> ": " + error).orElse("");
    return new FaultException(Fault.Kind.SYSTEM, message);
  }

  /// Returns an exception that explains why TLC did not start the check. Loads the spec again to
  /// reproduce the error.
  private FaultException unreadable() {
    FaultException reported = failure("TLC read the spec but did not start to check it");
    try {
      new TemporalConstants(LoadedSpec.read(location, workers).tool()).requireValid();
      return reported;
    } catch (FaultException failure) {
      return failure;
    }
  }
}
