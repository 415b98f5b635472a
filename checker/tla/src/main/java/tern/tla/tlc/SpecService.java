package tern.tla.tlc;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.FutureTask;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;
import tern.checker.value.Value;
import tern.checker.value.ValueDecoder;
import tern.checker.value.ValueEncoder;
import tern.engine.Internal;
import tern.engine.usercode.OptionalWork;
import tern.tla.formula.ResolvedSpec;
import tern.tla.formula.SpecReader;
import tern.tla.wire.ActionSignature;
import tern.tla.wire.ExportRequest;
import tern.tla.wire.Fault;
import tern.tla.wire.NameUse;
import tern.tla.wire.PropertyShape;
import tern.tla.wire.ReplyKind;
import tern.tla.wire.RequestKind;
import tern.tla.wire.StepDetail;

/// Evaluates a spec on request: its initial states, the steps that it allows from a state, and the
/// values of its constants.
///
/// TLC's evaluator runs in a child JVM, on the requested number of threads. Constraints in the
/// configuration are not applied. A state has no level, so an action cannot use `TLCGet("level")`.
/// This class is thread-safe. If an evaluation fails, a [TlcException] gives the position in the
/// spec and the state.
///
/// The requests for steps differ in their detail, and so in their cost:
///
/// | Method | Waits | A step has |
/// |---|---|---|
/// | [#expand] | yes | its action and its state ([TraceStep]) |
/// | [#submit] | no | its action and its state |
/// | [#submitDetailed] | no | also its calls, and the verdict of the constraints ([SpecStep]) |
/// | [#namedSteps] | yes | one chain of calls, named as the user wrote it in `Next` ([NamedStep]) |
/// | [#namedStepsWithoutHelpers] | yes | that chain, perhaps without the calls of helpers |
public final class SpecService implements AutoCloseable {
  /// The maximum number of states in one request of [#expand].
  private static final int MAX_BATCH = 64;

  /// The number of requests that [#expand] aims to give each thread, so that none stays idle.
  private static final long BATCHES_PER_THREAD = 4;

  /// The time within which an optional answer needs no thread of its own, which would cost as much
  /// as a usual evaluation.
  private static final Duration QUICK = Duration.ofMillis(50);

  private final ChildProcess child;
  private final Connection connection;
  private final int threads;
  private final List<Fault.Spot> skippedAssumptions;
  private final SpecRemarks remarks;
  private volatile SpecSignature signature;

  /// Null until it is first needed, since finding the operators' roles takes long in a large spec.
  private @Nullable StepNamer namer;

  /// The first position of each of the [#actions], or null until it is needed.
  private @Nullable Map<ActionCall, Integer> positions;

  private SpecService(ChildProcess child, int threads, ByteReader ready) {
    this.child = child;
    this.threads = threads;
    this.signature = SpecSignature.read(ready);
    this.skippedAssumptions = ready.readList(() -> Fault.Spot.read(ready));
    this.remarks = new SpecRemarks();
    remarks.read(ready);
    this.connection = new Connection(child, remarks);
  }

  /// Starts a child JVM and loads the spec in it.
  ///
  /// @param threads the number of threads that evaluate the spec
  /// @throws TlcException if TLC cannot read the spec, or an `ASSUME` is false
  public static SpecService open(TlcJar jar, TlcSpec spec, int threads) {
    return open(jar, spec, JvmOptions.ofLongRun(threads, JvmOptions.DEFAULT_HEAP));
  }

  /// Opens a service with one thread, for which loading the spec is most of the work.
  @Internal
  public static SpecService openForFewRequests(TlcJar jar, TlcSpec spec) {
    return open(jar, spec, JvmOptions.FEW_REQUESTS);
  }

  private static SpecService open(TlcJar jar, TlcSpec spec, JvmOptions options) {
    var child = ChildProcess.start(jar, spec, options);
    int threads = options.threads();
    try {
      ByteWriter job = new ByteWriter();
      job.writeByte(RequestKind.SERVE);
      spec.location().write(job);
      job.writeCount(threads);
      child.frames().send(job);
      // An interrupt would not end a read from the pipe.
      var loading = new FutureTask<@Nullable ByteReader>(child.frames()::receive);
      Thread.ofPlatform().daemon().name("tlc-start").start(loading);
      ByteReader reply = Waiting.resultOf(loading);
      if (reply == null) {
        throw new TlcException(child.exitFault(), /* state= */ null);
      }
      if (reply.readByte() != ReplyKind.READY) {
        throw new TlcException(Fault.read(reply), /* state= */ null);
      }
      return new SpecService(child, threads, reply);
    } catch (IOException | CompletionException ignored) {
      Fault fault = child.exitFault();
      child.close();
      throw new TlcException(fault, /* state= */ null);
    } catch (RuntimeException failure) {
      child.close();
      throw failure;
    }
  }

  /// Passes each later fault through a function, which may reword it.
  @Internal
  public void rewordFaults(UnaryOperator<Fault> wording) {
    connection.wording = wording;
  }

  /// Gives new values to constants that the configuration assigns with `=`. The service must have
  /// one thread and no pending request, and the spec no parameterless operator in a user's Java.
  ///
  /// @throws TlcException if the configuration lacks a name or has `<-`, or an `ASSUME` is not true
  @Internal
  public synchronized void setConstants(Map<String, Value> constants) {
    if (threads != 1) {
      throw new IllegalStateException("constants can change only with one thread");
    }
    ByteWriter request = new ByteWriter();
    request.writeCount(constants.size());
    constants.keySet().forEach(request::writeString);
    constants.values().forEach(new ValueEncoder(request)::write);
    var reply = connection.ask(RequestKind.SET_CONSTANTS, List.of(), request);
    signature = new Answer<>(reply, SpecSignature::read).await();
    namer = null;
    positions = null;
  }

  /// Returns the first position of an action among the [#actions], or -1.
  private synchronized int positionOf(ActionCall action) {
    if (positions == null) {
      positions = new HashMap<>();
      for (int i = 0; i < actions().size(); i++) {
        positions.putIfAbsent(actions().get(i), i);
      }
    }
    return positions.getOrDefault(action, -1);
  }

  private synchronized StepNamer namer() {
    if (namer == null) {
      var reply = connection.ask(RequestKind.ROLES, List.of(), new ByteWriter());
      namer = new Answer<>(reply, it -> new StepNamer(it, signature.actions())).await();
    }
    return namer;
  }

  /// Returns the names of the spec's variables, sorted.
  public List<String> variables() {
    return signature.variables();
  }

  /// Returns every action of the spec with its parameters, in TLC's order.
  public List<ActionCall> actions() {
    return signature.actions();
  }

  /// Returns the remarks on the spec, including those that its evaluation has raised so far.
  @Internal
  public SpecRemarks remarks() {
    return remarks;
  }

  /// Returns the position of each `ASSUME` of an instantiated module, which TLC does not check.
  @Internal
  public List<Fault.Spot> skippedAssumptions() {
    return skippedAssumptions;
  }

  /// Returns the spec's operators, and every name that a step can have.
  @Internal
  public SpecOutline outline() {
    var reply = connection.ask(RequestKind.OUTLINE, List.of(), new ByteWriter());
    var outline = new Answer<>(reply, SpecOutline::read).await();
    var names = Stream.concat(outline.actions().stream(), namer().enclosingNames());
    return new SpecOutline(outline.operators(), Set.copyOf(names.toList()), outline.fairness());
  }

  /// Returns the formulas of the spec's behaviour, and those that are requested by name. Only the
  /// bundled TLC can answer.
  @Internal
  public ResolvedSpec resolved(ExportRequest names) {
    ByteWriter request = new ByteWriter();
    names.write(request);
    var reply = connection.ask(RequestKind.EXPORT, List.of(), request);
    return new Answer<>(reply, it -> new SpecReader(it).read()).await();
  }

  /// Returns the names of the actions that the user wrote in `Next`.
  @Internal
  public Set<String> listedActions() {
    return namer().actions();
  }

  /// Returns the names of the actions that [#namedStepsWithoutHelpers] may leave out.
  @Internal
  public Set<String> helpers() {
    return namer().helpers();
  }

  /// Returns the names that stand for several actions, such as `Put` in `Put \/ Left!Put`.
  @Internal
  public List<String> sharedNames() {
    return namer().sharedNames();
  }

  /// Returns the signature of each action, by its name.
  @Internal
  public Map<String, ActionSignature> signatures() {
    return namer().signatures();
  }

  /// Whether a name stands for a model value at a place in the spec's states, and not for a string.
  @Internal
  public boolean isModelValue(NameUse use) {
    ByteWriter request = new ByteWriter();
    use.write(request);
    var reply = connection.ask(RequestKind.IS_MODEL_VALUE, List.of(), request);
    return new Answer<>(reply, ByteReader::readBoolean).await();
  }

  /// Returns all initial states.
  public List<Value> initialStates() {
    return new Answer<>(
            connection.ask(RequestKind.INITIAL, List.of(), new ByteWriter()),
            answer -> answer.readList(new ValueDecoder(answer)::read))
        .await();
  }

  /// Returns the value of a constant, or of a parameterless operator that does not depend on the
  /// state.
  public Value constant(String name) {
    return evaluate(List.of(name), /* states= */ List.of(), ValueDecoder::read).await();
  }

  /// Returns the values of constants and parameterless operators in a state.
  @Internal
  public List<Value> values(List<String> names, Value state) {
    return valuesInEach(names, List.of(state)).getFirst();
  }

  /// Returns the [#values] in each of several states, with one request.
  @Internal
  public List<List<Value>> valuesInEach(List<String> names, List<Value> states) {
    return states.isEmpty() ? List.of() : submitValues(names, states).await();
  }

  /// Requests the [#values] in each of some states, and returns without waiting.
  @Internal
  public Answer<List<List<Value>>> submitValues(List<String> names, List<Value> states) {
    return evaluate(
        names, states, reply -> states.stream().map(_ -> readValues(names, reply)).toList());
  }

  /// Requests a line for [FailingParts], which is empty if TLC finds no part.
  Answer<String> failingPart(String invariant, Value state) {
    ByteWriter request = new ByteWriter();
    request.writeString(invariant);
    var _ = writeStates(List.of(state), request);
    var reply = connection.ask(RequestKind.FAILING_PART, List.of(state), request);
    return new Answer<>(reply, ByteReader::readString);
  }

  /// Returns the guards that disable a step in a state, those after the most true guards first.
  /// This is [optional work][#awaitOptional].
  @Internal
  public List<FalseGuard> falseGuards(Value state) {
    Answer<List<List<FalseGuard>>> asked =
        askForEach(
            RequestKind.FALSE_GUARDS,
            new ByteWriter(),
            List.of(state),
            (in, values) -> in.readList(() -> FalseGuard.read(in, values)));
    return awaitOptional(asked).map(List::getFirst).orElse(List.of());
  }

  /// Waits for an answer as [OptionalWork]. Empty if TLC fails or hangs; a hang ends TLC.
  @Internal
  public <T> Optional<T> awaitOptional(Answer<T> asked) {
    var answer =
        asked.succeedsWithin(QUICK)
            ? Optional.of(asked.await())
            : OptionalWork.attempt(asked::await);
    if (!asked.isDone()) {
      close();
    }
    return answer;
  }

  private static List<Value> readValues(List<String> names, ValueDecoder reply) {
    return names.stream().map(_ -> reply.read()).toList();
  }

  /// Has TLC evaluate `names` in each of the states, or as constants if no state is given.
  ///
  /// @param reader reads the values from the reply, in that order
  private <T> Answer<T> evaluate(
      List<String> names, List<Value> states, Function<ValueDecoder, T> reader) {
    ByteWriter request = naming(names);
    ValueEncoder encoder = writeStates(states, request);
    var reply = connection.ask(RequestKind.EVALUATE, states, request);
    return new Answer<>(reply, bytes -> reader.apply(encoder.answer(bytes)));
  }

  /// Requests the states to which one action leads from a state, without evaluating the other
  /// actions. Call the result once to wait for them. The list is empty if the action is disabled,
  /// or is not among the [#actions].
  @Internal
  public Supplier<List<Value>> successors(Value state, ActionCall action) {
    int index = positionOf(action);
    if (index < 0) {
      return List::of;
    }
    ByteWriter request = new ByteWriter();
    request.writeCount(index);
    ValueEncoder encoder = writeStates(List.of(state), request);
    var reply = connection.ask(RequestKind.EXPAND_ACTION, List.of(state), request);
    return new Answer<>(reply, it -> it.readList(encoder.answer(it)::read))::await;
  }

  /// Returns the shapes of some temporal properties.
  @Internal
  public List<PropertyShape> shapes(List<String> properties) {
    var reply = connection.ask(RequestKind.SHAPES, List.of(), naming(properties));
    return new Answer<>(reply, in -> properties.stream().map(_ -> PropertyShape.read(in)).toList())
        .await();
  }

  /// Returns those of some temporal properties that a step violates in a conjunct `[]P` or
  /// `[][A]_v`. The step need not be one of the spec.
  ///
  /// @param from null to check `to` as an initial state
  @Internal
  public List<String> violatedBy(List<String> properties, @Nullable Value from, Value to) {
    return violatedByEach(properties, from, List.of(to)).getFirst();
  }

  /// Returns the properties that are [violated by][#violatedBy] each of several steps from one
  /// state, with one request. Without `from`, there must be only one state.
  @Internal
  public List<List<String>> violatedByEach(
      List<String> properties, @Nullable Value from, List<Value> to) {
    if (properties.isEmpty() || to.isEmpty()) {
      return to.stream().map(_ -> List.<String>of()).toList();
    }
    var states = Stream.concat(Stream.ofNullable(from), to.stream()).toList();
    ByteWriter request = naming(properties);
    var _ = writeStates(states, request);
    var reply = connection.ask(RequestKind.CHECK_STEP, states, request);
    return new Answer<>(reply, in -> to.stream().map(_ -> in.readList(in::readString)).toList())
        .await();
  }

  /// Returns for each `~>` of a property whether its premise is true in one of some states.
  @Internal
  public List<Boolean> premisesIn(PropertyShape property, List<Value> states) {
    ByteWriter request = naming(List.of(property.name()));
    var _ = writeStates(states, request);
    var reply = connection.ask(RequestKind.PREMISES, states, request);
    return new Answer<>(
            reply, in -> Stream.generate(in::readBoolean).limit(property.premises()).toList())
        .await();
  }

  /// Begins a request with a list of names.
  private static ByteWriter naming(List<String> names) {
    ByteWriter request = new ByteWriter();
    request.writeCount(names.size());
    names.forEach(request::writeString);
    return request;
  }

  /// Requests the steps that the spec allows from each of these states, and returns without
  /// waiting. One thread of the child evaluates the request. Pass a few dozen states at a time, so
  /// that the values they share are sent only once.
  public Answer<List<List<TraceStep>>> submit(List<Value> states) {
    return askForEach(RequestKind.EXPAND, new ByteWriter(), states, signature::readSteps);
  }

  /// Requests steps as [#submit] does, but with the actions that each calls, and with the verdict
  /// of the constraints.
  @Internal
  public Answer<List<List<SpecStep>>> submitDetailed(List<Value> states) {
    return submitDetailed(states, StepDetail.HELPERS, /* seed= */ 0);
  }

  private Answer<List<List<SpecStep>>> submitDetailed(
      List<Value> states, StepDetail detail, long seed) {
    ByteWriter request = new ByteWriter();
    detail.write(request);
    request.writeNumber(seed);
    return askForEach(RequestKind.EXPAND_DETAILED, request, states, signature::readDetailedSteps);
  }

  /// Returns each way in which the spec takes a step from each of these states.
  @Internal
  public List<List<NamedStep>> namedSteps(List<Value> states) {
    return namedSteps(states, StepDetail.HELPERS);
  }

  /// Returns the [#namedSteps], but perhaps without the calls of [#helpers], and so without their
  /// former names. This is several times faster.
  @Internal
  public List<List<NamedStep>> namedStepsWithoutHelpers(List<Value> states) {
    return namedSteps(states, StepDetail.NAMES);
  }

  /// Returns each way in which the spec takes a step from each of these states, in this detail.
  @Internal
  public List<List<NamedStep>> namedSteps(List<Value> states, StepDetail detail) {
    return namedSteps(states, detail, /* seed= */ 0);
  }

  /// Returns the [#namedStepsWithoutHelpers] of a state, in which operators such as `RandomElement`
  /// have other results for each seed.
  @Internal
  public List<NamedStep> drawSteps(Value state, long seed) {
    return namedSteps(List.of(state), StepDetail.NAMES, seed).getFirst();
  }

  private List<List<NamedStep>> namedSteps(List<Value> states, StepDetail detail, long seed) {
    var answer = submitDetailed(states, detail, seed);
    var from = states.iterator();
    return answer.await().stream().map(steps -> namer().name(from.next(), steps)).toList();
  }

  /// Adds some states to a request, and sends it. `reader` decodes the reply for each of them.
  private <T> Answer<List<T>> askForEach(
      int kind,
      ByteWriter request,
      List<Value> states,
      BiFunction<ByteReader, ValueDecoder, T> reader) {
    ValueEncoder encoder = writeStates(states, request);
    return new Answer<>(
        connection.ask(kind, states, request),
        answer -> {
          ValueDecoder values = encoder.answer(answer);
          return states.stream().map(_ -> reader.apply(answer, values)).toList();
        });
  }

  /// Writes states, and returns their encoder, to whose values the reply may refer.
  private static ValueEncoder writeStates(List<Value> states, ByteWriter request) {
    request.writeCount(states.size());
    ValueEncoder encoder = new ValueEncoder(request);
    states.forEach(encoder::write);
    return encoder;
  }

  /// Returns the steps that the spec allows from each of these states, in TLC's order, using all
  /// threads. A step occurs twice if two branches of an action allow it.
  public List<List<TraceStep>> expand(List<Value> states) {
    List<Answer<List<List<TraceStep>>>> pending = new ArrayList<>();
    int size = Math.clamp(states.size() / (BATCHES_PER_THREAD * threads), 1, MAX_BATCH);
    for (int i = 0; i < states.size(); i += size) {
      pending.add(submit(states.subList(i, Math.min(i + size, states.size()))));
    }
    List<List<TraceStep>> steps = new ArrayList<>(states.size());
    pending.forEach(answer -> steps.addAll(answer.await()));
    return steps;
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
    List<List<TraceStep>> steps = expand(behaviour.subList(0, behaviour.size() - 1));
    for (int i = 0; i < steps.size(); i++) {
      allowed.add(actionsBetween(behaviour.get(i), behaviour.get(i + 1), steps.get(i)));
    }
    return allowed;
  }

  /// Returns the actions that lead from one state to another, given all `steps` from the first.
  private static List<ActionCall> actionsBetween(Value from, Value to, List<TraceStep> steps) {
    List<ActionCall> calls =
        steps.stream()
            .filter(step -> step.state().equals(to))
            .map(TraceStep::action)
            .distinct()
            .toList();
    return calls.isEmpty() && to.equals(from) ? List.of(ActionCall.STUTTER) : calls;
  }

  /// Whether TLC has neither exited nor been closed.
  @Internal
  public boolean isRunning() {
    return child.isAlive();
  }

  @Override
  public void close() {
    child.close();
  }
}
