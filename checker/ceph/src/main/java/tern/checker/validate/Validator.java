package tern.checker.validate;

import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Difference;
import tern.checker.value.Value;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.tla.trace.BadTrace;
import tern.tla.trace.Call;
import tern.tla.trace.Step;
import tern.tla.trace.Trace;
import tern.words.codec.ClusterCodec;
import tern.words.codec.CodecException;
import tern.words.codec.EventCodec;
import tern.words.codec.Names;
import tern.words.story.KernelMachine;

/// Checks a partial trace against the kernel. A line that omits its action or parameters can match
/// several steps, so the validator tracks every state that is consistent with the trace so far.
public final class Validator {
  /// The maximum number of candidate states that the validator tracks at once. A trace that is
  /// consistent with more states is rejected as too ambiguous.
  public static final int MOST_CANDIDATES = 10_000;

  private final Model model;
  private final Trace trace;
  private final EventCodec events;
  private final ClusterCodec clusters = new ClusterCodec();
  private final Map<Call, Optional<Event>> named = new HashMap<>();
  private List<Candidate> candidates;
  private int steps;

  /// An event of the kernel, and the number of the trace line that it matches.
  public record Taken(int line, Event event) {}

  /// A state that is consistent with the trace, and the steps that lead to it, most recent first.
  private record Candidate(Cluster cluster, io.vavr.collection.List<Taken> past) {
    Candidate after(Step line, Event event, Cluster next) {
      return new Candidate(next, past.prepend(new Taken(line.line(), event)));
    }

    boolean isAlive() {
      return past.isEmpty() || cluster.assertionAt(past.head().event()) == null;
    }
  }

  public Validator(Model model, Trace trace) {
    this.model = model;
    this.trace = trace;
    this.events = EventCodec.among(Names.of(model.shape()));
    this.candidates =
        List.of(new Candidate(Cluster.initial(model), io.vavr.collection.List.empty()));
  }

  /// Checks the whole trace, and returns the first mismatch, if any. Throws [BadTrace] if a line
  /// names something that the model lacks, or if the trace is too ambiguous.
  public Optional<Mismatch> run() {
    for (var line : trace.steps()) {
      var call = line.call();
      boolean init = steps == 0 && call != null && call.action().equals(Call.INIT);
      var possible = init ? candidates : successors(line);
      var state = line.state();
      var fitting =
          state == null
              ? possible
              : possible.stream().filter(it -> differences(state, it).isEmpty()).toList();
      if (fitting.isEmpty()) {
        return Optional.of(mismatch(line, init, possible));
      }
      candidates = fitting.size() == 1 ? fitting : distinct(line, fitting);
      steps += init ? 0 : 1;
    }
    return Optional.empty();
  }

  private List<Candidate> successors(Step line) {
    var call = line.call();
    var event = event(line);
    // A line without an action may record a step that does not change the model's state.
    var next = new ArrayList<Candidate>(call == null ? candidates : List.of());
    for (var from : candidates) {
      if (event.isEmpty()) {
        for (var step : from.cluster.steps(model)) {
          if (call == null || call.matches(KernelMachine.call(events, step.event()))) {
            next.add(from.after(line, step.event(), step.next()));
          }
        }
      } else if (from.isAlive()
          && from.cluster.applyAlive(model, event.get())
              instanceof Cluster.Outcome.Happened(var after)) {
        next.add(from.after(line, event.get(), after));
      }
    }
    return next;
  }

  /// Returns the event that a trace line describes. Returns empty if the line omits the action or
  /// any of its parameters.
  private Optional<Event> event(Step line) {
    var call = line.call();
    return call == null || call.action().equals(Call.INIT)
        ? Optional.empty()
        : named.computeIfAbsent(call, _ -> decode(line, call));
  }

  private Optional<Event> decode(Step line, Call call) {
    try {
      call.parameters().forEach((name, value) -> events.check(call.action(), name, value));
      return call.parameters().size() < events.parameters(call.action()).size()
          ? Optional.empty()
          : Optional.of(
              events.decode(
                  new ActionCall(call.action(), List.copyOf(call.parameters().values()))));
    } catch (CodecException e) {
      throw new BadTrace(trace.file(), line.line(), call.action() + ": " + e.getMessage());
    }
  }

  private List<Candidate> distinct(Step line, List<Candidate> all) {
    var distinct = Vector.ofAll(all).distinctBy(Candidate::cluster).asJava();
    if (distinct.size() > MOST_CANDIDATES) {
      throw new BadTrace(
          trace.file(),
          line.line(),
          "the trace is too ambiguous: more than %,d states match it up to this line; log the actions, their parameters, or more of the state"
              .formatted(MOST_CANDIDATES));
    }
    return distinct;
  }

  private List<Difference> differences(Value state, Candidate candidate) {
    return PartialState.differences(state, clusters.encode(candidate.cluster));
  }

  private Mismatch mismatch(Step line, boolean init, List<Candidate> possible) {
    var allowed =
        candidates.stream()
            .flatMap(it -> it.cluster.enabled(model).toJavaStream())
            .distinct()
            .map(this::text)
            .toList();
    var state = line.state();
    if (possible.isEmpty() || state == null) {
      var guard =
          event(line).map(it -> last().apply(model, it)).orElse(null)
                  instanceof Cluster.Outcome.Disabled(var conjunct)
              ? ", because it requires " + conjunct
              : "";
      return new Mismatch(
          line.line(), steps + 1, line.call() + " is not enabled" + guard, allowed, List.of());
    }
    var nearest =
        Collections.min(possible, Comparator.comparingInt(it -> differences(state, it).size()));
    var differences = differences(state, nearest);
    var apart =
        " differs in %d place%s".formatted(differences.size(), differences.size() == 1 ? "" : "s");
    if (init) {
      return new Mismatch(line.line(), 0, "the initial state" + apart, List.of(), differences);
    }
    var how =
        nearest
            .past
            .headOption()
            .filter(it -> it.line() == line.line())
            .map(it -> "after " + text(it.event()))
            .getOrElse("without a step");
    return new Mismatch(
        line.line(),
        steps + 1,
        "the closest state of the model, " + how + "," + apart,
        allowed,
        differences);
  }

  private String text(Event event) {
    return KernelMachine.call(events, event).toString();
  }

  /// Returns the number of steps of the trace that have been matched.
  public int steps() {
    return steps;
  }

  /// Returns one sequence of kernel steps that matches the lines accepted so far.
  public List<Taken> explanation() {
    return candidates.getFirst().past.reverse().toJavaList();
  }

  /// Returns the state after the steps of [#explanation].
  public Cluster last() {
    return candidates.getFirst().cluster;
  }
}
