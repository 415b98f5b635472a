package tern.tla.child;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import tern.checker.value.ByteWriter;
import tern.tla.child.actions.ActionNumbers;
import tern.tla.child.actions.InnerActions;
import tern.tla.child.actions.InnerActions.Steps;
import tern.tla.child.actions.LoadedSpec;
import tern.tla.child.actions.NamedAction;
import tern.tla.child.actions.Piece;
import tern.tla.child.tree.FaultException;
import tern.tla.child.tree.TlcErrors;
import tern.tla.child.values.TlcEncoder;
import tern.tla.wire.Fault;
import tern.tla.wire.FrameStream;
import tern.tla.wire.GraphRequest;
import tern.tla.wire.ReplyKind;
import tern.tla.wire.SpecLocation;
import tlc2.TLC;
import tlc2.TLCGlobals;
import tlc2.tool.Action;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.util.IStateWriter;

/// Streams the state graph to the parent JVM while TLC searches it. Each state is sent with its
/// steps and the values of the predicates that the parent requested. States are sent in the order
/// in which TLC expands them; with one worker, that is the order in which TLC finds them.
///
/// This class acts as TLC's state writer, a callback that TLC calls for every step. TLC never calls
/// it for a state without steps, so such a state is sent once TLC has moved on to a later one. The
/// callback's interface differs between versions of TLC, so a dynamic proxy implements it.
final class GraphWriter implements InvocationHandler {
  private static final int FRAME_SIZE = 1 << 16;

  private final FrameStream parent;
  private final SpecLocation location;
  private final GraphRequest request;
  private final TlcEncoder encoder = new TlcEncoder();
  private final List<TLCState> initial = new ArrayList<>();

  /// The states that TLC has found, but that have not been written.
  private final Queue<TLCState> waiting = new ArrayDeque<>();

  /// The steps from `current` so far, if their chains of calls have been requested.
  private final List<Steps> currentSteps = new ArrayList<>();

  /// The state that TLC is expanding; null before the first step.
  private @Nullable TLCState current;

  private @Nullable SpecInfo specInfo;

  /// The frame that is being filled, directly and through `encoder`. Only [#beginFrame] sets it.
  private ByteWriter frame = new ByteWriter();

  /// The length of the part of `frame` that holds only whole states.
  private int completeLength;

  private Status status = new Status.Writing();

  /// Whether the graph is still being written, and if not, why.
  private sealed interface Status {
    record Writing() implements Status {}

    /// A predicate cannot be evaluated, and the parent has been told.
    record Unevaluated() implements Status {}

    /// An error has interrupted a frame. [GraphWriter#finish] throws it.
    record Broken(Fault fault) implements Status {}
  }

  /// The data that is available only once TLC has read the spec: the spec itself, the numbering of
  /// its actions, the actions that they call, and the evaluator of the requested predicates.
  private record SpecInfo(
      LoadedSpec spec, ActionNumbers numbers, InnerActions inner, PredicateValues truths) {
    static SpecInfo of(ITool tool, GraphRequest request) {
      LoadedSpec spec = new LoadedSpec(tool);
      return new SpecInfo(
          spec,
          ActionNumbers.of(tool, spec.actions()),
          InnerActions.withHelpers(spec),
          PredicateValues.of(spec, request));
    }
  }

  GraphWriter(FrameStream parent, SpecLocation location, GraphRequest request) {
    this.parent = parent;
    this.location = location;
    this.request = request;
  }

  boolean nestsActions() {
    return request.nestsActions();
  }

  /// Installs this object as TLC's state writer.
  void install(TLC tlc) {
    Class<?> type = IStateWriter.class;
    Object writer = Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this);
    try {
      Field field = TLC.class.getDeclaredField("stateWriter");
      field.setAccessible(true);
      field.set(tlc, writer);
    } catch (ReflectiveOperationException failure) {
      throw new LinkageError("a field for the state writer (" + failure + ")", failure);
    }
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws ReflectiveOperationException {
    if (method.getDeclaringClass() == Object.class) {
      return method.invoke(this, arguments);
    }
    if (method.getName().equals("writeState") && arguments != null && isWriting()) {
      try {
        write(arguments);
      } catch (RuntimeException | Error failure) {
        // The exception stops TLC, which keeps only its text.
        status = new Status.Broken(TlcErrors.evaluating(failure, List.of()));
        throw failure;
      }
    }
    return method.getReturnType() == boolean.class ? Boolean.FALSE : null;
  }

  /// Handles a call of `writeState`, which has either an initial state, or a step: its two states,
  /// a flag for a new successor, and its action.
  private void write(Object[] arguments) {
    if (arguments.length == 1) {
      initial.add((TLCState) arguments[0]);
      waiting.add((TLCState) arguments[0]);
    } else if (arguments.length == 4 && arguments[3] instanceof Action action) {
      writeStep((TLCState) arguments[0], (TLCState) arguments[1], isNew(arguments[2]), action);
    }
  }

  /// Whether `flag`, which TLC passes with each step, says that the step's successor state has not
  /// been seen before. Older versions of TLC pass a boolean; newer ones pass bit flags, which are
  /// all clear for a new state.
  private static boolean isNew(Object flag) {
    return flag instanceof Boolean found ? found : ((Number) flag).intValue() == 0;
  }

  @SuppressWarnings("ReferenceEquality") // All steps from a state pass the same object.
  private void writeStep(TLCState from, TLCState to, boolean isNew, Action action) {
    if (from != current) {
      advanceTo(from);
    }
    if (isNew) {
      waiting.add(to);
    }
    if (isWriting()) {
      int index = specInfo().numbers().of(action);
      frame.writeCount(ReplyKind.FIRST_ACTION + index);
      specInfo().spec().write(to, encoder);
      if (request.nestsActions()) {
        rememberStep(from, specInfo().spec().actions().get(index), to);
      }
    }
  }

  /// Adds a step to `currentSteps`, in which consecutive steps of one action share an entry.
  @SuppressWarnings("ReferenceEquality") // TLC cannot compare all values of parameters.
  private void rememberStep(TLCState from, NamedAction action, TLCState to) {
    if (currentSteps.isEmpty() || currentSteps.getLast().piece().outer() != action) {
      currentSteps.add(new Steps(from, Piece.whole(action), new ArrayList<>()));
    }
    currentSteps.getLast().successors().add(to);
  }

  private SpecInfo specInfo() {
    return Objects.requireNonNull(specInfo, "the graph has not begun");
  }

  /// Whether the spec's remarks and initial states have been sent.
  boolean hasBegun() {
    return specInfo != null;
  }

  /// Sends the frames that precede the first state, unless they have been sent.
  private void beginOnce() {
    if (hasBegun()) {
      return;
    }
    specInfo = SpecInfo.of(TLCGlobals.mainChecker.tool, request);
    LoadedSpec spec = specInfo.spec();
    send(RemarkFinder.frame(spec.tool(), location, request.predicates()));
    beginFrame(ReplyKind.BEGINNING);
    spec.writeSignature(frame);
    spec.writeOutline(frame);
    frame.writeCount(initial.size());
    initial.forEach(state -> spec.write(state, encoder));
    send(frame);
    beginFrame(ReplyKind.GRAPH);
  }

  /// Ends the current state and begins `state`. The states that wait before it have no steps.
  @SuppressWarnings("ReferenceEquality") // Same object, unless TLC reloaded it from disk.
  private void advanceTo(TLCState state) {
    current = state;
    beginOnce();
    endState();
    TLCState next = waiting.remove();
    while (next != state && !next.equals(state)) {
      beginState(next);
      endState();
      next = waiting.remove();
    }
    beginState(next);
  }

  /// Writes a state with the values of the predicates. Its steps are written next.
  private void beginState(TLCState state) {
    if (!isWriting()) {
      return;
    }
    try {
      specInfo().truths().write(state, frame);
      specInfo().spec().write(state, encoder);
    } catch (FaultException failure) {
      reportUnevaluated(state, failure);
    }
  }

  /// Ends the current state's list of steps. Sends the buffered states to the parent JVM if they
  /// fill a frame.
  private void endState() {
    if (!isWriting() || frame.size() == completeLength) {
      return;
    }
    frame.writeCount(ReplyKind.END_OF_STEPS);
    specInfo().inner().write(currentSteps, frame, encoder);
    currentSteps.clear();
    completeLength = frame.size();
    if (completeLength >= FRAME_SIZE) {
      sendStates();
    }
  }

  /// Reports that a predicate cannot be evaluated in `state`. No further states are sent.
  private void reportUnevaluated(TLCState state, FaultException failure) {
    sendStates();
    beginFrame(ReplyKind.UNEVALUATED);
    specInfo().spec().write(state, encoder);
    failure.fault().write(frame);
    send(frame);
    status = new Status.Unevaluated();
  }

  /// Sends the states that are still pending.
  ///
  /// @param exhausted whether TLC has expanded every state. If it has not, the last state is
  ///   dropped, because its list of steps may be incomplete
  /// @throws FaultException if this writer has failed to encode the graph
  void finish(boolean exhausted) {
    if (status instanceof Status.Broken(var fault)) {
      throw new FaultException(fault);
    }
    if (initial.isEmpty() && !exhausted) {
      return;
    }
    beginOnce();
    if (exhausted) {
      endState();
      for (TLCState state : waiting) {
        beginState(state);
        endState();
      }
    }
    if (isWriting()) {
      sendStates();
    }
  }

  private boolean isWriting() {
    return status instanceof Status.Writing;
  }

  /// Replaces `frame` by an empty one of this [ReplyKind], and directs `encoder` to it.
  private void beginFrame(int kind) {
    frame = new ByteWriter();
    frame.writeByte(kind);
    completeLength = frame.size();
    encoder.begin(frame);
  }

  /// Sends the whole states in `frame`, drops any incomplete one, and begins the next frame.
  private void sendStates() {
    frame.cut(completeLength);
    send(frame);
    beginFrame(ReplyKind.GRAPH);
  }

  private void send(ByteWriter finished) {
    try {
      parent.send(finished);
    } catch (IOException gone) {
      throw new UncheckedIOException("cannot write to the parent process", gone);
    }
  }
}
