package tern.ceph.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.ceph.codec.ClusterCodec;
import tern.ceph.findings.Finding;
import tern.ceph.trace.describe.Participant;
import tern.ceph.trace.describe.StepDescriber;
import tern.ceph.trace.describe.StepDescription;
import tern.ceph.trace.describe.TraceDescription;
import tern.ceph.trace.shrink.KernelViolation;
import tern.checker.explore.ClusterSystem;
import tern.checker.explore.Member;
import tern.checker.value.Value;
import tern.engine.report.SequenceDiagram.Status;
import tern.engine.report.TraceEnd;
import tern.engine.shrink.Causes;
import tern.engine.system.Outline;
import tern.engine.system.Question;
import tern.engine.system.Subject;
import tern.engine.walk.Walker;
import tern.harness.Fault;
import tern.harness.Unreliable;
import tern.harness.Unreliable.Act;
import tern.harness.Unreliable.Host;
import tern.harness.Unreliable.OfNetwork;
import tern.harness.Unreliable.OfProtocol;
import tern.kernel.Event;
import tern.kernel.Input;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Property;
import tern.tla.trace.NamedCall;
import tern.tla.trace.ValuePath;

/// A fuzzing target whose channels between ranks are [Unreliable].
public final class FaultyTarget implements Target {
  private static final String REASON = "A network fault.";

  private static final int MAX_SEARCH_STATES = 200_000;

  /// The start of a cause that names a network fault, as in `no loss`, rather than a repair.
  private static final String WITHOUT_FAULT = "no ";

  private final Model model;
  private final ClusterOutline clusterOutline = new ClusterOutline();
  private final Walker<Cluster, Host<Member, Input>, Input, Act<Event>> walker;

  /// Creates a target that injects at most `times` network faults into a trace.
  public FaultyTarget(
      Model model, List<Question<Cluster, Member>> questions, List<Fault> faults, int times) {
    this.model = model;
    int ranks = model.shape().ranks();
    var system =
        Unreliable.of(new ClusterSystem(model), times, faults.toArray(Fault[]::new))
            .on(link -> link.from() < ranks && link.to() < ranks);
    var hostQuestions =
        questions.stream().map(it -> it.<Host<Member, Input>>through(Host::node)).toList();
    this.walker = new Walker<>(system, hostQuestions, hostOutline(), /* census= */ null);
  }

  /// Returns the cluster's outline, extended with the messages that the network holds back at each
  /// node.
  private Outline<Host<Member, Input>, Input, Act<Event>> hostOutline() {
    var plain = clusterOutline.outline();
    return new Outline<>(
        host ->
            plain.node().apply(host.node())
                + host.held().stream().map(Unreliable.Held::message).map(plain.message()).toList(),
        host -> plain.detail().apply(host.node()),
        plain.message(),
        act -> call(act).toString());
  }

  private NamedCall call(Act<Event> act) {
    return switch (act) {
      case OfProtocol<Event>(var event, _) -> clusterOutline.call(event);
      case OfNetwork<Event>(var fault, int from, int to) ->
          NamedCall.of(fault.action(), List.of("p", "r"), List.of(Value.of(from), Value.of(to)));
    };
  }

  @Override
  public Subject subject() {
    return walker;
  }

  @Override
  public int searchLimit() {
    return MAX_SEARCH_STATES;
  }

  /// Returns the first network fault of a schedule. The fuzzer stores steps only by name, as
  /// `Action(parameters)`, so a fault is recognised by its action.
  public static Optional<Fault> fault(List<String> schedule) {
    return schedule.stream()
        .flatMap(step -> Stream.of(Fault.values()).filter(it -> step.startsWith(it.action() + "(")))
        .findFirst();
  }

  /// Returns a classifier that attributes a violation to the first network fault among its steps,
  /// or to a repair if there is no fault. After reduction, every remaining fault is necessary for
  /// the violation, so preventing the first fault is enough to remove it.
  @Override
  public Causes causes(List<Finding> findings) {
    var repairs = new RepairCauses(model, findings, clusterOutline::events);
    return new Causes() {
      @Override
      public String of(String name, List<String> schedule) {
        return fault(schedule)
            .map(it -> WITHOUT_FAULT + it)
            .orElseGet(() -> repairs.of(name, schedule));
      }

      @Override
      public boolean removes(String change, String name, List<String> schedule) {
        return fault(schedule).isPresent()
            ? of(name, schedule).equals(change)
            : !change.startsWith(WITHOUT_FAULT) && repairs.removes(change, name, schedule);
      }
    };
  }

  @Override
  public ValuePath behaviour(List<String> schedule) {
    var path = walker.path(schedule);
    var codec = ClusterCodec.remembering();
    return new ValuePath(
        codec.encode(path.initial()),
        path.steps().stream()
            .map(step -> new ValuePath.Move(call(step.event()), codec.encode(step.next())))
            .toList());
  }

  /// Replays `schedule`, a list of step names, and returns the violations at its end.
  ///
  /// @param own a user's invariants
  public List<KernelViolation> violations(List<String> schedule, List<Property> own) {
    return KernelViolation.at(model, own, walker.path(schedule));
  }

  /// Explains a sequence of steps, one by one. Each network fault is shown as a step of its own.
  public TraceDescription describe(List<String> schedule) {
    var behaviour = behaviour(schedule);
    var describer = new StepDescriber(behaviour.initial());
    var steps = new ArrayList<StepDescription>();
    for (var step : walker.path(schedule).steps()) {
      var before = behaviour.state(steps.size());
      var move = behaviour.moves().get(steps.size());
      if (step.event() instanceof OfProtocol<Event>(Event.Delivery event, boolean overtakes)
          && overtakes) {
        // The step receives the second message of its channel, because the first is delayed.
        describer.overtake(Participant.of(event.p()), Participant.of(event.r()), /* place= */ 2);
      }
      steps.add(
          step.event() instanceof OfNetwork<Event> fault
              ? describeFault(fault, describer, before, move)
              : describer.follow(before, move));
    }
    var nodes = new TreeSet<Participant>();
    IntStream.range(0, model.shape().ranks()).mapToObj(Participant::ofRank).forEach(nodes::add);
    steps.forEach(described -> nodes.add(described.actor()));
    return new TraceDescription(
        List.copyOf(nodes), steps, describer.inFlight(), new TraceEnd.Finite());
  }

  private static StepDescription describeFault(
      OfNetwork<Event> act, StepDescriber describer, Value before, ValuePath.Move move) {
    var from = Participant.ofRank(act.from());
    var to = Participant.ofRank(act.to());
    var message =
        describer.inFlight().stream()
            .filter(it -> it.from().equals(from) && it.to().equals(to))
            .findFirst()
            .orElseThrow();
    if (act.fault() == Fault.DUPLICATION) {
      describer.repeat(from, to);
    }
    var fate =
        switch (act.fault()) {
          case REORDER -> "is delayed: later messages may overtake it";
          case LOSS -> "is lost";
          case DUPLICATION -> "will arrive twice";
          case RESET -> "is lost, with every other message in flight between the two ranks";
        };
    var change =
        "%s from %s to %s, sent in step %s, %s"
            .formatted(message.name(), from, to, message.sentIn(), fate);
    return new StepDescription(
        describer.follow(before, move).number(),
        String.valueOf(move.call()),
        "network: " + act.fault(),
        /* plainly= */ REASON,
        /* reason= */ REASON,
        /* actor= */ to,
        /* arrival= */ null,
        /* changes= */ List.of(change),
        /* sent= */ List.of(),
        Status.LIVES);
  }
}
