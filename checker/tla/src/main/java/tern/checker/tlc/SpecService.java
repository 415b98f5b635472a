package tern.checker.tlc;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import tern.checker.engine.Internal;
import tern.checker.tlc.wire.Fault;
import tern.checker.tlc.wire.KnownBugSite;
import tern.checker.tlc.wire.ReplyKind;
import tern.checker.tlc.wire.RequestKind;
import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;
import tern.checker.value.Value;
import tern.checker.value.ValueDecoder;
import tern.checker.value.ValueEncoder;

/// Evaluates a spec on request: its initial states, the steps that it allows from a state, and the
/// values of its constants.
///
/// TLC's evaluator runs in a child JVM, on the requested number of threads. Constraints in the
/// configuration are not applied. A state has no level, so an action cannot use `TLCGet("level")`.
/// This class is thread-safe. If an evaluation fails, a [TlcException] gives the position in the
/// spec and the state.
public final class SpecService implements AutoCloseable {
  private static final int BATCH = 64;

  private final ChildProcess child;
  private final Connection connection;
  private final int threads;
  private final SpecSignature heading;
  private final List<KnownBugSite> suspects;

  private SpecService(
      ChildProcess child, int threads, SpecSignature heading, List<KnownBugSite> suspects) {
    this.suspects = suspects;
    this.child = child;
    this.threads = threads;
    this.heading = heading;
    this.connection = new Connection(child);
  }

  /// Starts a child JVM and loads the spec in it.
  ///
  /// @param threads the number of threads that evaluate the spec
  /// @throws TlcException if TLC cannot read the spec, or an `ASSUME` is false
  public static SpecService open(TlcJar jar, TlcSpec spec, int threads) {
    ChildProcess child = ChildProcess.start(jar, spec, new JvmOptions(threads, 0, false));
    try {
      ByteWriter job = new ByteWriter();
      job.writeByte(RequestKind.SERVE);
      spec.head().write(job);
      job.writeCount(threads);
      child.frames().send(job);
      ByteReader reply = child.frames().receive();
      if (reply == null) {
        throw new TlcException(child.exitFault(), null);
      }
      if (reply.readByte() != ReplyKind.READY) {
        throw new TlcException(Fault.read(reply), null);
      }
      return new SpecService(child, threads, SpecSignature.read(reply), KnownBugSite.read(reply));
    } catch (IOException ignored) {
      Fault fault = child.exitFault();
      child.close();
      throw new TlcException(fault, null);
    } catch (RuntimeException failure) {
      child.close();
      throw failure;
    }
  }

  /// Returns the names of the spec's variables, sorted.
  public List<String> variables() {
    return heading.variables();
  }

  /// Returns every action of the spec with its parameters, in TLC's order.
  public List<ActionCall> actions() {
    return heading.actions();
  }

  /// Returns the constructs of the spec on which this TLC has known bugs.
  public List<TlcWarning> warnings() {
    return BugProbes.warnings(child.jar(), suspects);
  }

  /// Returns all initial states.
  public List<Value> initialStates() {
    return new Answer<>(
            connection.ask(RequestKind.INITIAL, List.of(), new ByteWriter()),
            answer -> readValues(answer.readCount(), new ValueDecoder(answer)))
        .await();
  }

  /// Returns the value of a constant, or of a parameterless operator that does not depend on the
  /// state.
  public Value constant(String name) {
    ByteWriter request = new ByteWriter();
    request.writeString(name);
    return new Answer<>(
            connection.ask(RequestKind.EVALUATE, List.of(), request),
            answer -> new ValueDecoder(answer).read())
        .await();
  }

  /// Requests the steps that the spec allows from each of these states, and returns without
  /// waiting. One thread of the child evaluates the request. Pass a few dozen states at a time, so
  /// that the values they share are sent only once.
  public Answer<List<List<TraceStep>>> submit(List<Value> states) {
    return submit(states, false);
  }

  /// Returns the steps that the spec allows from a state, with their [TraceStep#chains].
  @Internal
  public List<TraceStep> expandNested(Value state) {
    return submit(List.of(state), true).await().getFirst();
  }

  private Answer<List<List<TraceStep>>> submit(List<Value> states, boolean nested) {
    ByteWriter request = new ByteWriter();
    request.writeByte(nested ? 1 : 0);
    request.writeCount(states.size());
    ValueEncoder encoder = new ValueEncoder(request);
    states.forEach(encoder::write);
    return new Answer<>(
        connection.ask(RequestKind.EXPAND, states, request),
        answer -> readSteps(states.size(), answer, encoder.answer(answer), nested));
  }

  /// Returns the steps that the spec allows from each of these states, in TLC's order, using all
  /// threads. A step occurs twice if two branches of an action allow it.
  public List<List<TraceStep>> expand(List<Value> states) {
    List<Answer<List<List<TraceStep>>>> pending = new ArrayList<>();
    int size = Math.clamp(states.size() / (4L * threads), 1, BATCH);
    for (int i = 0; i < states.size(); i += size) {
      pending.add(submit(states.subList(i, Math.min(i + size, states.size()))));
    }
    List<List<TraceStep>> steps = new ArrayList<>(states.size());
    pending.forEach(answer -> steps.addAll(answer.await()));
    return steps;
  }

  /// Returns `count` random behaviours of at most `length` states each. The same seed gives the
  /// same behaviours. A behaviour is shorter only if the spec allows no further step.
  ///
  /// Each step tries the actions in cyclic order from a random start, and takes a random successor
  /// of the first enabled action. TLC's own simulator is not used, because it does not report
  /// actions.
  public List<List<TraceStep>> simulate(int count, int length, long seed) {
    List<List<TraceStep>> behaviours = new ArrayList<>();
    Queue<Answer<List<TraceStep>>> pending = new ArrayDeque<>();
    for (int i = 0; i < count; i++) {
      ByteWriter request = new ByteWriter();
      request.writeCount(i);
      request.writeCount(length);
      request.writeNumber(seed);
      pending.add(
          new Answer<>(connection.ask(RequestKind.WALK, List.of(), request), this::readBehaviour));
      if (pending.size() > 3 * threads) {
        behaviours.add(pending.remove().await());
      }
    }
    pending.forEach(answer -> behaviours.add(answer.await()));
    return behaviours;
  }

  /// Checks a sequence of states against the spec, and returns a list of actions for each state.
  /// The list holds the actions that lead to that state from the previous one, and is empty if the
  /// spec does not allow the step.
  ///
  /// The first state's list holds [ActionCall#INIT] if that state is an initial state. If a state
  /// equals the previous one and no action leads to it, its list holds [ActionCall#STUTTER].
  public List<List<ActionCall>> validate(List<Value> behaviour) {
    List<List<ActionCall>> allowed = new ArrayList<>();
    if (behaviour.isEmpty()) {
      return allowed;
    }
    allowed.add(
        initialStates().contains(behaviour.getFirst()) ? List.of(ActionCall.INIT) : List.of());
    for (List<TraceStep> steps : expand(behaviour.subList(0, behaviour.size() - 1))) {
      Value before = behaviour.get(allowed.size() - 1);
      Value next = behaviour.get(allowed.size());
      List<ActionCall> calls =
          steps.stream()
              .filter(step -> step.state().equals(next))
              .map(TraceStep::action)
              .distinct()
              .toList();
      boolean stutter = calls.isEmpty() && next.equals(before);
      allowed.add(stutter ? List.of(ActionCall.STUTTER) : calls);
    }
    return allowed;
  }

  private List<TraceStep> readBehaviour(ByteReader answer) {
    int count = answer.readCount();
    ValueDecoder states = new ValueDecoder(answer);
    List<TraceStep> behaviour = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      ActionCall action = i == 0 ? ActionCall.INIT : heading.actions().get(answer.readCount());
      behaviour.add(new TraceStep(action, states.read()));
    }
    return behaviour;
  }

  private List<List<TraceStep>> readSteps(
      int count, ByteReader answer, ValueDecoder decoder, boolean nested) {
    List<List<TraceStep>> steps = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      steps.add(heading.readSteps(answer, decoder, nested));
    }
    return steps;
  }

  private static List<Value> readValues(int count, ValueDecoder decoder) {
    List<Value> values = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      values.add(decoder.read());
    }
    return values;
  }

  @Override
  public void close() {
    child.close();
  }
}
