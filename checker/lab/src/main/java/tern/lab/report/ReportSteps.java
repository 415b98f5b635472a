package tern.lab.report;

import static java.util.Map.entry;
import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tern.ceph.findings.ReplayedFinding;
import tern.ceph.model.file.SpecActions;
import tern.ceph.trace.describe.InFlight;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.describe.RankChanges;
import tern.ceph.trace.describe.StepDescription;
import tern.ceph.trace.describe.TraceDescription;
import tern.ceph.trace.format.Legend;
import tern.ceph.trace.shrink.KernelViolation;
import tern.engine.report.SequenceDiagram.Status;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;

/// The steps of a finding's trace for a [BugReport]: each with Ceph's function and Ceph's names,
/// and without the model's bookkeeping.
record ReportSteps(
    ReplayedFinding replayed,
    Map<String, SpecActions.Action> actions,
    List<Cluster> states,
    TraceDescription trace) {
  /// Ceph's names for the messages and journal entries that the model names differently.
  private static final Map<String, String> CEPH_NAMES =
      Map.ofEntries(
          entry("MdsMap", "MMDSMap"),
          entry("MMDSSlaveAuthPin", "MMDSSlaveRequest OP_AUTHPIN"),
          entry("MMDSSlaveAuthPinAck", "MMDSSlaveRequest OP_AUTHPINACK"),
          entry("MMDSExportAuthPin", "MMDSSlaveRequest OP_AUTHPIN"),
          entry("MMDSExportAuthPinAck", "MMDSSlaveRequest OP_AUTHPINACK"),
          entry("MMDSExportRequestFinish", "MMDSSlaveRequest OP_FINISH"),
          entry("MMDSCacheRejoinAck", "MMDSCacheRejoin OP_ACK"),
          entry("MMDSTableQuery", "MMDSTableRequest TABLESERVER_OP_QUERY"),
          entry("MMDSTableQueryReply", "MMDSTableRequest TABLESERVER_OP_QUERY_REPLY"),
          entry("RequestOpen", "CEPH_SESSION_REQUEST_OPEN"),
          entry("RequestClose", "CEPH_SESSION_REQUEST_CLOSE"),
          entry("SessionOpen", "CEPH_SESSION_OPEN"),
          entry("SessionClose", "CEPH_SESSION_CLOSE"),
          entry("FlushMsg", "CEPH_SESSION_FLUSHMSG"),
          entry("FlushMsgAck", "CEPH_SESSION_FLUSHMSG_ACK"),
          entry("CapExport", "CEPH_CAP_OP_EXPORT"),
          entry("CapImport", "CEPH_CAP_OP_IMPORT"),
          entry("CapGrant", "CEPH_CAP_OP_GRANT or _REVOKE"),
          entry("CapRelease", "MClientCapRelease"),
          entry("ClientReconnect", "MClientReconnect"),
          entry("ERejoinSessions", "ESessions"));

  /// The model's messages that Ceph does not send. They stand for maps that a client reads, a new
  /// connection and a timeout.
  private static final List<String> UNSENT = List.of("Reconnect", "Invite", "Accept", "Silence");

  private static final Pattern WORD = Pattern.compile("\\b[A-Z]\\w+");

  /// Returns the paragraphs that describe the initial state, the steps and the outcome.
  static List<String> of(ReplayedFinding replayed, Map<String, SpecActions.Action> actions) {
    var states = KernelMachine.states(replayed.behaviour());
    var trace = TraceDescription.of(replayed.behaviour());
    var steps = new ReportSteps(replayed, actions, states, trace);
    return Stream.of(steps.initialState(), steps.numberedSteps(), steps.outcome())
        .map(ReportSteps::inCephTerms)
        .toList();
  }

  private String initialState() {
    var initial = states.getFirst();
    return "These steps come from Tern's model of Nautilus, which leaves out most locks and client"
        + " requests. The cluster has %s ranks. ".formatted(initial.mds().size())
        + Legend.start(initial);
  }

  private String numberedSteps() {
    return trace.steps().stream().map(this::describe).collect(joining("\n"));
  }

  private String describe(StepDescription step) {
    var event = replayed.steps().get(step.number() - 1).event();
    var arrival = Optional.ofNullable(step.arrival()).filter(ReportSteps::isReal);
    var effects = effects(step);
    var sentences = new ArrayList<String>();
    var verb = losesMessage(event) ? "Never handled: " : "Receives ";
    arrival.ifPresent(it -> sentences.add(verb + message(it) + "."));
    if (event instanceof Event.Environment
        || losesMessage(event)
        || isApproximate(event)
        || (arrival.isEmpty() && effects.isEmpty())) {
      sentences.add(step.reason());
    }
    if (!effects.isEmpty()) {
      sentences.add(sentence(String.join("; ", effects).replace("✗ ", "")));
    }
    return "%s. **%s**%s: %s"
        .formatted(step.number(), step.actor(), functions(event), String.join(" ", sentences));
  }

  private List<String> effects(StepDescription step) {
    if (step.fate() == Status.DIED) {
      return List.of("dies");
    }
    var changes =
        !step.actor().isRank()
            ? step.changes()
            : RankChanges.outline(
                states.get(step.number() - 1), states.get(step.number()), step.actor());
    return Stream.concat(changes.stream(), step.sent().stream())
        .filter(it -> !it.equals(TraceDescription.NOTHING))
        .filter(it -> UNSENT.stream().noneMatch(name -> it.startsWith("sends " + name + " ")))
        .toList();
  }

  private static String message(InFlight it) {
    return "%s from %s%s".formatted(it.title(), it.from(), it.sent());
  }

  private static boolean losesMessage(Event event) {
    return event instanceof Event.DropStale
        || event instanceof Event.DropCall
        || event instanceof Event.ResetSession;
  }

  /// Whether the event also stands for something that the model has no step for, such as a rename.
  private static boolean isApproximate(Event event) {
    return event instanceof Event.AdvanceQueues
        || event instanceof Event.FailExportDiscover
        || event instanceof Event.HandleAckAfterSplit;
  }

  private static boolean isReal(InFlight message) {
    return !UNSENT.contains(message.message().getClass().getSimpleName());
  }

  private String functions(Event event) {
    var action = actions.get(event.getClass().getSimpleName());
    return action == null || action.ceph().isEmpty()
        ? ""
        : action.ceph().stream().collect(joining("`, `", ", `", "`"));
  }

  private String outcome() {
    var last = trace.steps().getLast();
    var outcome =
        KernelViolation.named(replayed.finding().property()).orElseThrow()
                instanceof KernelViolation.Death(var assertion)
            ? "In step %s, %s dies in `%s`. %s"
                .formatted(last.number(), last.actor(), assertion.ceph(), assertion.sentence())
            : "Step %s leaves the cluster as the symptom describes. Phases at that moment: %s."
                .formatted(last.number(), replayed.phases());
    var late =
        trace.inFlight().stream()
            .filter(it -> isReal(it) && !it.from().isMonitor())
            .map(it -> "to " + it.to() + ", " + message(it))
            .toList();
    return late.isEmpty()
        ? outcome
        : outcome + " Not yet delivered: " + String.join("; ", late) + ".";
  }

  private static String sentence(String clause) {
    return (clause.matches("[rc]\\d.*")
            ? clause
            : Character.toUpperCase(clause.charAt(0)) + clause.substring(1))
        + ".";
  }

  private static String inCephTerms(String text) {
    return WORD.matcher(text)
        .replaceAll(word -> CEPH_NAMES.getOrDefault(word.group(), word.group()))
        .replaceAll("\\br(\\d)\\b", "mds.$1")
        .replaceAll("\\bc(\\d)\\b", "client.$1")
        .replaceAll("\\bt(\\d+)\\b", "tid $1");
  }
}
