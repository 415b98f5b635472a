package tern.lab.validate;

import io.vavr.collection.Seq;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tern.ceph.codec.ModelCodec;
import tern.ceph.trace.describe.KernelMachine;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.engine.text.Text;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.cluster.Model;
import tern.lab.log.LogEntry;
import tern.lab.log.Logs;
import tern.lab.validate.CandidateRun.Departure;
import tern.lab.validate.CandidateRun.Taken;
import tern.tla.trace.NdjsonTrace;
import tern.tla.trace.TraceHeader;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The verdict on whether a cluster's logs are a behaviour of the kernel.
public final class LogCheck {
  /// How far the kernel accounts for the logs.
  enum Verdict {
    /// The kernel's own steps account for all of the logs.
    EXACT,

    /// The kernel follows the logs only with departures.
    FOLLOWED,

    /// No run accounts for some line.
    LOST,

    /// The kernel's own steps account for all that could be read, but a file is cut off.
    NOT_DECIDED;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  private static final String NOT_COMPARED =
      "sessions, caps, files, system directories, the messages of locks, and the contents of expires and recovery messages";
  private static final String UNKNOWN_RELEASE =
      "Tern knows only clusters that run one of Ceph 14, 16 and 18 throughout; these logs are not of such a cluster";

  private final Recording recording;
  private final CandidateRun run;
  private final Map<Integer, String> reasons;
  private final Optional<LogMismatch> lost;
  private final Optional<LogEntry> finalCrash;
  private final boolean isCutOff;

  /// Reads and follows the logs. Throws a `UserError` if they are not of the kind that it needs.
  public LogCheck(Logs logs) {
    recording = new Recording(logs);
    isCutOff = logs.isCutOff();
    var result = new LogValidator(recording, RecordedModel.of(recording)).validate();
    run = result.run();
    reasons = result.reasons();
    lost = result.lost();
    finalCrash = result.finalCrash();
    if (!differs() && !replay(run.model()).last().cluster().equals(run.cluster())) {
      throw new IllegalStateException("the steps of an exact run do not replay");
    }
  }

  /// Whether the kernel's own steps account for all of the logs, without any difference.
  public boolean isExact() {
    return verdict() == Verdict.EXACT;
  }

  /// Whether the kernel cannot follow the logs, or can do so only with departures.
  public boolean differs() {
    return lost.isPresent() || !run.departures().isEmpty();
  }

  Verdict verdict() {
    if (lost.isPresent()) {
      return Verdict.LOST;
    }
    if (!run.departures().isEmpty()) {
      return Verdict.FOLLOWED;
    }
    return isCutOff ? Verdict.NOT_DECIDED : Verdict.EXACT;
  }

  /// Returns the departures, the earliest first.
  private Vector<Departure> departures() {
    return run.departures().reverse().toVector();
  }

  /// Returns the steps before the first departure, or before the run is lost.
  private Vector<Taken> accepted() {
    var steps = run.taken().reverse().toVector();
    return departures().isEmpty() ? steps : steps.take(departures().head().steps());
  }

  /// Returns the accepted steps, which are a behaviour of the kernel.
  public Vector<Event> events() {
    return accepted().map(Taken::event);
  }

  /// Takes the accepted steps on a new cluster, and returns the state before each and after all.
  private Vector<CandidateRun> replay(Model model) {
    var at = recording.spans.getFirst().at;
    return events().scanLeft(CandidateRun.initial(model), (it, event) -> it.takeShown(event, at));
  }

  /// Returns the accepted steps in Tern's trace format. The header sets the tree, and the bounds
  /// that the steps use up.
  public String trace() {
    var left = replay(run.model()).last().cluster().budget();
    var model = run.model().within(RecordedModel.used(left));
    var states = replay(model).map(CandidateRun::cluster);
    var path = new Path<>(states.head(), events().zipWith(states.tail(), Step::new).asJava());
    var head =
        new TraceHeader(
            "handover", protocol(), List.of(), ModelCodec.topologyAndBounds(model), null);
    return NdjsonTrace.write(head, new KernelMachine(model).behaviour(path), path.length() == 0);
  }

  /// Returns the kinds of event that a line shows among the accepted steps.
  public TreeSet<String> confirmed() {
    return TreeSet.ofAll(
        accepted().filter(Taken::isShown).map(it -> it.event().getClass().getSimpleName()));
  }

  /// Returns the ranks at which the kernel has failed an assertion.
  private Seq<Mds> aborted() {
    return run.cluster().mds().values().filter(m -> m.assertion() != null);
  }

  private String protocol() {
    return recording.isReef() ? "reef" : "seed";
  }

  private String notCompared() {
    int omitted = recording.lateDirs.omitted().size();
    return NOT_COMPARED
        + (omitted == 0
            ? ""
            : Text.format("; also directories created amid exports (%,d)", omitted));
  }

  /// Returns the verdict as lines of text.
  public List<String> text() {
    var lines = new ArrayList<String>();
    lines.add(headline());
    departures().groupBy(Departure::kind).values().forEach(all -> lines.add(describe(all)));
    lost.ifPresent(it -> lines.add("  %s: %s".formatted(it.at.place(), it.getMessage())));
    lines.addAll(crashes());
    if (!recording.isOfKnownRelease()) {
      lines.add(UNKNOWN_RELEASE + ".");
    }
    lines.add(
        Text.format(
            "%,d steps, of which the logs show %,d and imply the others; %d kinds of event"
                + " confirmed.",
            run.taken().size(), run.taken().count(Taken::isShown), confirmed().size()));
    lines.add("Not compared: " + notCompared() + ".");
    return lines;
  }

  private String headline() {
    var release = recording.version.isEmpty() ? "of unknown release" : recording.version;
    var finding =
        switch (verdict()) {
          case EXACT ->
              "exact%s: the run is a behaviour of the kernel"
                  .formatted(finalCrash.map(it -> " up to the crash at " + it.place()).orElse(""));
          case FOLLOWED -> "followed with departures from the kernel";
          case LOST -> "lost: the kernel cannot follow the run";
          case NOT_DECIDED -> "not decided: the kernel follows the run as far as it can be read";
        };
    return "%s (Ceph %s, variant %s)".formatted(finding, release, protocol());
  }

  /// Describes the departures of one kind by the first of them.
  private String describe(Vector<Departure> ofOneKind) {
    var first = ofOneKind.head();
    var reason = reasons.getOrDefault(departures().indexOf(first), first.kind().meaning);
    var times = ofOneKind.size() > 1 ? " (%s times)".formatted(ofOneKind.size()) : "";
    return "  %s: %s: %s%s".formatted(first.at().place(), first.kind(), reason, times);
  }

  private List<String> crashes() {
    var lines = new ArrayList<String>();
    for (var it : recording.incarnations) {
      if (it.crash != null) {
        lines.add(
            "Rank %s crashes at %s; tern ceph crash says why."
                .formatted(it.rank, it.crash.place()));
      }
    }
    for (var mds : aborted()) {
      lines.add(
          "Rank %s crashes in the step in which the kernel fails %s; later lines are not checked."
              .formatted(mds.rank(), mds.assertion()));
    }
    return lines;
  }

  /// Returns the verdict as JSON. Of all `steps`, `shown` counts those that a line shows, and
  /// `accepted` those of [#trace].
  public ObjectNode json() {
    var json = JsonNodeFactory.instance.objectNode();
    json.put("verdict", verdict().toString());
    json.put("ceph", recording.version).put("protocol", protocol());
    json.put("steps", run.taken().size())
        .put("shown", run.taken().count(Taken::isShown))
        .put("accepted", accepted().size());
    var departures = json.putArray("departures");
    for (var it : departures()) {
      var departure = departures.addObject().put("name", it.kind().toString());
      departure.put("file", it.at().file()).put("line", it.at().line());
    }
    lost.ifPresent(it ->
        json.putObject("lost")
            .put("file", it.at.file())
            .put("line", it.at.line())
            .put("reason", it.getMessage()));
    aborted().forEach(m -> json.put("assertion", String.valueOf(m.assertion())));
    if (!recording.isOfKnownRelease()) {
      json.put("warning", UNKNOWN_RELEASE);
    }
    confirmed().forEach(json.putArray("confirmed")::add);
    return json.put("notCompared", notCompared());
  }
}
