package tern.tla.child;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;
import tern.tla.child.actions.LoadedSpec;
import tern.tla.child.actions.StateScan;
import tern.tla.child.tree.FaultException;
import tern.tla.child.tree.TlcErrors;
import tern.tla.child.values.ModelValues;
import tern.tla.wire.Fault;
import tern.tla.wire.FrameStream;
import tern.tla.wire.Remark;
import tern.tla.wire.ReplyKind;
import tern.tla.wire.SpecLocation;
import tlc2.tool.ITool;

/// Answers the parent's requests about one spec until the input ends. Each request is evaluated by
/// one thread.
final class Service {
  private final FrameStream frames;
  private final FrameQueue inbox;
  private final SpecLocation location;
  private final LoadedSpec spec;
  private final int threads;

  Service(FrameStream frames, FrameQueue inbox, SpecLocation location, ByteReader job) {
    this.frames = frames;
    this.inbox = inbox;
    this.location = location;
    this.threads = job.readCount();
    Messages.listen();
    this.spec = LoadedSpec.read(location, threads);
    var used = UsedDefinitions.of(spec.tool(), location);
    ModelValues.declare(new StateScan(spec), used::tree, location);
    StateLevel.refuseIfIgnored(used);
    requireNextStateRelation(spec.tool());
  }

  /// Refuses a spec in which TLC has found only an initial predicate, as TLC's own search does.
  private static void requireNextStateRelation(ITool tool) {
    if (tool.getNextStateSpec() == null && tool.getInitStateSpec().size() > 0) {
      throw new FaultException(
          Fault.Kind.CONFIG,
          "TLC finds no next-state relation: name NEXT beside INIT, or give the SPECIFICATION a conjunct [][Next]_vars that is outside any LET, label, \\A and operator with parameters");
    }
  }

  void run() throws IOException {
    var remarks = new ArrayList<>(RemarkFinder.find(spec.tool(), location, List.of()));
    for (int i = 0; i < threads; i++) {
      remarks.addAll(startThread(i));
    }
    ByteWriter ready = new ByteWriter();
    ready.writeByte(ReplyKind.READY);
    spec.writeSignature(ready);
    var skipped = Assumptions.ofInstances(spec.tool());
    ready.writeCount(skipped.size());
    skipped.forEach(it -> it.write(ready));
    Remark.write(remarks, ready);
    frames.send(ready);
    while (true) {
      LockSupport.park(); // the inbox ends this JVM
    }
  }

  /// Starts a thread, and waits until it has evaluated the assumptions, which may set its
  /// registers.
  private List<Remark> startThread(int number) {
    var assumptions = new FutureTask<>(() -> Assumptions.require(spec.tool()));
    new EvaluationThread(
            number,
            () -> {
              assumptions.run();
              serve();
            })
        .start();
    try {
      return assumptions.get();
    } catch (ExecutionException | InterruptedException failure) {
      throw failure.getCause() instanceof FaultException fault
          ? fault
          : new IllegalStateException(failure.getCause());
    }
  }

  private void serve() {
    RequestHandler answers = new RequestHandler(spec);
    try {
      while (true) {
        ByteWriter answer = answer(answers, inbox.take());
        var warnings = RemarkFinder.frameOfNewWarnings();
        if (warnings.isPresent()) {
          frames.send(warnings.get());
        }
        frames.send(answer);
      }
    } catch (IOException gone) {
      throw new UncheckedIOException("cannot write to the parent process", gone);
    }
  }

  private static ByteWriter answer(RequestHandler answers, ByteReader request) {
    int kind = request.readByte();
    long number = request.readLongCount();
    ByteWriter out = new ByteWriter();
    out.writeByte(ReplyKind.ANSWER);
    out.writeCount(number);
    try {
      answers.answer(kind, request, out);
      return out;
    } catch (FaultException failure) {
      return error(number, failure);
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError failure) {
      return error(number, new FaultException(TlcErrors.evaluating(failure, List.of())));
    }
  }

  private static ByteWriter error(long number, FaultException failure) {
    ByteWriter out = new ByteWriter();
    out.writeByte(ReplyKind.ERROR);
    out.writeCount(number);
    failure.fault().write(out);
    out.writeNumber(failure.state());
    return out;
  }
}
