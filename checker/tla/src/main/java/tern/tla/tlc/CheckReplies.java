package tern.tla.tlc;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.ByteReader;
import tern.checker.value.ValueDecoder;
import tern.tla.wire.Fault;
import tern.tla.wire.ReplyKind;
import tern.tla.wire.ResultKind;

/// Decodes the frames in which a child JVM reports the progress and the result of a check.
final class CheckReplies {
  private CheckReplies() {}

  static Progress readProgress(ByteReader in) {
    return new Progress(
        in.readLongCount(),
        in.readLongCount(),
        in.readLongCount(),
        in.readCount(),
        in.readLongCount() / 1e3);
  }

  static TlcResult readResult(ByteReader in) {
    long distinct = in.readLongCount();
    long generated = in.readLongCount();
    long initial = in.readLongCount();
    int depth = in.readCount();
    double seconds = in.readLongCount() / 1e3;
    return new TlcResult(readVerdict(in), distinct, generated, initial, depth, seconds);
  }

  private static Verdict readVerdict(ByteReader in) {
    ResultKind outcome = ResultKind.valueOf(in.readString());
    return switch (outcome) {
      case OK -> new Verdict.Holds();
      case INVARIANT -> new Verdict.InvariantViolated(in.readString(), readBehaviour(in));
      case STEP_PROPERTY -> new Verdict.StepPropertyViolated(in.readString(), readBehaviour(in));
      case TEMPORAL -> new Verdict.TemporalViolated(in.readList(in::readString), readBehaviour(in));
      case DEADLOCK -> new Verdict.Deadlock(readBehaviour(in));
      case FAULT -> new Verdict.Failed(Fault.read(in), readBehaviour(in));
    };
  }

  private static Behaviour readBehaviour(ByteReader in) {
    int count = in.readCount();
    ValueDecoder values = new ValueDecoder(in);
    List<TraceStep> steps = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      ActionCall action = i == 0 ? ActionCall.INIT : ActionCall.read(in, values);
      steps.add(new TraceStep(action, values.read()));
    }
    return new Behaviour(steps, readLoop(in, count, values));
  }

  /// Reads the number, from 1, of the state to which a behaviour of `count` states returns, and the
  /// action that leads there. A return to the last state is a stuttering step.
  private static Behaviour.@Nullable Loop readLoop(ByteReader in, int count, ValueDecoder values) {
    int loop = in.readCount();
    if (loop == ReplyKind.NO_LOOP) {
      return null;
    }
    ActionCall action = loop == count ? ActionCall.STUTTER : ActionCall.read(in, values);
    return new Behaviour.Loop(loop - 1, action);
  }
}
