package tern.checker.lab.validate;

import io.vavr.collection.Seq;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import tern.checker.ceph.codec.ModelCodec;
import tern.checker.ceph.describe.KernelMachine;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.checker.engine.Text;
import tern.checker.lab.log.LogEntry;
import tern.checker.lab.log.Logs;
import tern.checker.lab.validate.CandidateRun.Found;
import tern.checker.lab.validate.CandidateRun.Taken;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.Rules.Wish;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shape;
import tern.tla.trace.NdjsonTrace;
import tern.tla.trace.TraceHeader;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The verdict on whether a cluster's logs are a behaviour of the kernel.
public final class LogCheck {
  private static final int UNLIMITED = 1 << 30;
  private static final String NOT_COMPARED =
      "sessions, caps, files, system directories, the messages of locks, and the contents of expires and recovery messages";
  private static final String UNKNOWN_RELEASE =
      "Tern knows only clusters that run one of Ceph 14, 16 and 18 throughout; these logs are not of such a cluster";

  private final Recording recording;
  private final CandidateRun run;
  private final Map<Integer, String> reasons;
  private final @Nullable LogMismatch lost;
  private final @Nullable LogEntry end;

  /// Reads and follows the logs. Throws a `UserError` if they are not of the kind that it needs.
  public LogCheck(Logs logs) {
    recording = new Recording(logs);
    var result = new LogValidator(recording, model(recording)).validate();
    run = result.run();
    reasons = result.reasons();
    lost = result.lost();
    end = result.end();
    if (isExact() && !replay(run.model()).last().cluster().equals(run.cluster())) {
      throw new IllegalStateException("the steps of an exact run do not replay");
    }
  }

  /// Returns a model in which rank 0 owns every directory that the logs name, and no rank is an
  /// export target.
  private static Model model(Recording recording) {
    var parents =
        TreeSet.ofAll(recording.dirs.values())
            .foldLeft(TreeMap.of(Dir.ROOT, Dir.NONE), LogCheck::withAncestors);
    var ranks = TreeSet.ofAll(recording.incarnations.stream().map(it -> it.rank).toList());
    var spans = Vector.ofAll(recording.spans);
    var exports =
        spans
            .flatMap(span ->
                Vector.ofAll(span.events)
                    .flatMap(event -> event.attempts)
                    .map(it -> new Wish(span.rank(), recording.dir(it.ino), it.peer)))
            .filter(
                it -> parents.containsKey(it.dir()) && ranks.remove(it.from()).contains(it.to()));
    var shape =
        Shape.plain(
                ranks.size(),
                parents,
                TreeMap.of(Dir.ROOT, Rank.ROOT),
                ranks.foldLeft(TreeMap.empty(), (holds, r) -> holds.put(r, TreeSet.empty())),
                TreeSet.ofAll(exports))
            .withCaps(
                TreeSet.ofAll(spans.flatMap(span -> span.flushes).map(recording::dir))
                    .remove(Dir.NONE))
            .withUntargeted(TreeSet.ofAll(exports.map(it -> new Shape.Link(it.from(), it.to()))))
            .withSizing(new Shape.Sizing(parents.mapValues(_ -> 1), 1 << 20, TreeSet.empty()));
    return Model.of(shape, budget(_ -> UNLIMITED), TreeSet.empty()).withReef(recording.isReef());
  }

  private static TreeMap<Dir, Dir> withAncestors(TreeMap<Dir, Dir> parents, Dir d) {
    var parent = new Dir(d.path().substring(0, Math.max(1, d.path().lastIndexOf('/'))));
    return parents.containsKey(d) ? parents : withAncestors(parents.put(d, parent), parent);
  }

  /// Whether the kernel's own steps account for all of the logs, without any difference.
  public boolean isExact() {
    return lost == null && run.departures().isEmpty();
  }

  public String verdict() {
    return lost != null ? "lost" : isExact() ? "exact" : "followed";
  }

  /// Returns the steps before the first departure, or before the run is lost.
  private Vector<Taken> accepted() {
    return run.taken()
        .reverse()
        .take(run.departures().lastOption().map(Found::steps).getOrElse(UNLIMITED))
        .toVector();
  }

  /// Returns the accepted steps, which are a behaviour of the kernel.
  public Vector<Event> events() {
    return accepted().map(Taken::event);
  }

  /// Takes the accepted steps on a new cluster, and returns the state before each and after all.
  private Vector<CandidateRun> replay(Model model) {
    var at = recording.spans.getFirst().at;
    return events().scanLeft(CandidateRun.initial(model), (c, event) -> c.take(event, true, at));
  }

  /// Returns the accepted steps in Tern's trace format. The header sets the tree, and the bounds
  /// that the steps use up.
  public String trace() {
    var left = replay(run.model()).last().cluster().budget();
    var model = run.model().within(budget(kind -> UNLIMITED - left.left(kind)));
    var states = replay(model).map(CandidateRun::cluster);
    var path = new Path<>(states.head(), events().zipWith(states.tail(), Step::new).asJava());
    var head =
        new TraceHeader(
            "handover", protocol(), List.of(), ModelCodec.topologyAndBounds(model), null);
    return NdjsonTrace.write(head, new KernelMachine(model).behaviour(path), path.length() == 0);
  }

  private static Budget budget(ToIntFunction<Budget.Kind> amount) {
    return Vector.of(Budget.Kind.values())
        .foldLeft(Budget.NONE, (all, kind) -> all.with(kind, amount.applyAsInt(kind)));
  }

  /// Returns the kinds of event that a line shows among the accepted steps.
  public TreeSet<String> confirmed() {
    return TreeSet.ofAll(
        accepted().filter(Taken::shown).map(it -> it.event().getClass().getSimpleName()));
  }

  private String reason(Found departure) {
    return reasons.getOrDefault(
        run.departures().reverse().indexOf(departure), departure.kind().meaning);
  }

  /// Returns the ranks at which the kernel has failed an assertion.
  private Seq<Mds> aborted() {
    return run.cluster().mds().values().filter(m -> m.assertion() != null);
  }

  private String protocol() {
    return recording.isReef() ? "reef" : "seed";
  }

  private String notCompared() {
    int omitted = recording.late.omitted;
    return NOT_COMPARED
        + (omitted == 0
            ? ""
            : Text.format("; also directories created amid exports (%,d)", omitted));
  }

  /// Returns the words for a check that an assertion has ended, or else an empty string.
  private String extent() {
    return end == null ? "" : " up to the crash at " + end.place();
  }

  public List<String> text() {
    var lines = new ArrayList<String>();
    var subject =
        "Ceph %s, protocol %s"
            .formatted(
                recording.version.isEmpty() ? "of unknown release" : recording.version, protocol());
    lines.add(
        switch (verdict()) {
          case "exact" ->
              "exact%s: the run is a behaviour of the kernel (%s)".formatted(extent(), subject);
          case "followed" -> "followed with departures from the kernel (%s)".formatted(subject);
          default -> "lost: the kernel cannot follow the run (%s)".formatted(subject);
        });
    run.departures()
        .reverse()
        .toVector()
        .groupBy(Found::kind)
        .forEach((kind, all) ->
            lines.add(
                "  %s: %s: %s%s"
                    .formatted(
                        all.head().at().place(),
                        kind,
                        reason(all.head()),
                        all.size() > 1 ? " (%s times)".formatted(all.size()) : "")));
    if (lost != null) {
      lines.add("  %s: %s".formatted(lost.at.place(), lost.getMessage()));
    }
    for (var it : recording.incarnations) {
      if (it.crash != null) {
        lines.add(
            "Rank %s crashes at %s; tern ceph crash says why."
                .formatted(it.rank, it.crash.place()));
      }
    }
    aborted()
        .forEach(m ->
            lines.add(
                "Rank %s crashes in the step in which the kernel fails %s; later lines are not checked."
                    .formatted(m.rank(), m.assertion())));
    if (!recording.isOfKnownRelease()) {
      lines.add(UNKNOWN_RELEASE + ".");
    }
    lines.add(
        Text.format(
            "%,d steps, of which the logs show %,d and imply the others; %d kinds of event confirmed.",
            run.taken().size(), run.taken().count(Taken::shown), confirmed().size()));
    lines.add("Not compared: " + notCompared() + ".");
    return lines;
  }

  /// Returns the verdict as JSON. Of all `steps`, `shown` counts those that a line shows, and
  /// `accepted` those of [#trace].
  public ObjectNode json() {
    var json = JsonNodeFactory.instance.objectNode();
    json.put("verdict", verdict()).put("ceph", recording.version).put("protocol", protocol());
    json.put("steps", run.taken().size())
        .put("shown", run.taken().count(Taken::shown))
        .put("accepted", accepted().size());
    var departures = json.putArray("departures");
    for (var it : run.departures().reverse()) {
      var departure = departures.addObject().put("name", it.kind().toString());
      departure.put("file", it.at().file()).put("line", it.at().line());
    }
    if (lost != null) {
      json.putObject("lost")
          .put("file", lost.at.file())
          .put("line", lost.at.line())
          .put("reason", lost.getMessage());
    }
    aborted().forEach(m -> json.put("assertion", String.valueOf(m.assertion())));
    if (!recording.isOfKnownRelease()) {
      json.put("warning", UNKNOWN_RELEASE);
    }
    confirmed().forEach(json.putArray("confirmed")::add);
    return json.put("notCompared", notCompared());
  }
}
