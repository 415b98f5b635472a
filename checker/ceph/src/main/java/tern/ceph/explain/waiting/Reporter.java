package tern.ceph.explain.waiting;

import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tern.ceph.explain.waiting.WaitingReport.Ending;
import tern.ceph.explain.waiting.WaitingReport.OfActivity;
import tern.ceph.explain.waiting.WaitingReport.OfRank;
import tern.ceph.explain.waiting.WaitingReport.OfWait;
import tern.ceph.explain.waiting.WaitingReport.Since;
import tern.ceph.explain.waiting.WaitingReport.Verdict;
import tern.ceph.trace.describe.Actions;
import tern.ceph.trace.describe.PendingStepLabels;
import tern.ceph.trace.shrink.Causality;
import tern.checker.engine.Path;
import tern.kernel.Event;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Builds the [WaitingReport] for the last state of a history.
final class Reporter {
  private final Model model;
  private final TracePrefix history;
  private final ClusterView view;
  private final WaitSearch search;

  /// A cache of the activities that each rank had after each earlier step. The report searches
  /// these activities to find the step in which a wait began.
  private final Map<Rank, Map<Integer, List<PendingActivity>>> earlierActivities = new HashMap<>();

  Reporter(Model model, TracePrefix history, WaitSearch search) {
    this.model = model;
    this.history = history;
    this.view =
        new ClusterView(model, Aborts.asCrashes(model, history.state(history.steps())), history);
    this.search = search;
  }

  WaitingReport report() {
    int steps = history.steps();
    var ranks = view.ranks().stream().map(this::describeRank).toList();
    return new WaitingReport(steps, history.cite(steps), Aborts.in(history.state(steps)), ranks);
  }

  private OfRank describeRank(Rank r) {
    var activities = PendingActivities.of(view, r).stream().map(this::describeActivity).toList();
    return new OfRank(r.number(), standing(r), activities);
  }

  /// Returns a text such as `active, map 3`, with the monitor's view of the rank if that differs.
  private String standing(Rank r) {
    var m = view.mds(r);
    var published = view.publishedState(r);
    return switch (view.instance(r)) {
      case HALTED -> published == State.STOPPED ? "stopped" : "not running";
      case UNBOOTED -> "not running yet";
      case STOPPED -> "stopped";
      case RUNS ->
          "%s, map %s".formatted(m.state(), m.map().epoch())
              + (published == m.state() ? "" : ", " + published + " in the monitor's map");
    };
  }

  private OfActivity describeActivity(PendingActivity pending) {
    var activity = pending.activity();
    return new OfActivity(
        activity.kind().name().toLowerCase(Locale.ROOT),
        activity.label(),
        activity.dir().path(),
        activity.peer().number(),
        activity.attempt(),
        activity.phase(),
        startOfActivity(activity.at(), it -> it.activity().equals(activity)),
        pending.waits().stream().map(this::decide).toList());
  }

  /// Searches for an end of a wait, and builds the wait's entry in the report.
  private OfWait decide(Wait wait) {
    var key = wait.key();
    var result = search.decide(view.cluster(), key);
    var path = result.path();
    var chain = Chain.of(wait);
    return switch (result.answer()) {
      case ENDS -> {
        var next = nextStep(path);
        var others =
            Vector.ofAll(search.endingSteps(view.cluster(), key))
                .filter(it -> it.getClass() != next.getClass())
                .distinctBy(Event::getClass);
        yield new OfWait(
            wait.what(),
            startOfWait(key),
            chain.lines(),
            endingBy(next),
            others.map(this::endingBy).asJava());
      }
      case STUCK, ABORTS -> {
        var last = Chain.of(waitAfter(path, key));
        var ending =
            last.cycle().isEmpty()
                ? result.aborted().map(Reporter::abort).orElse(stuck())
                : deadlock(last.cycle());
        yield withoutEnd(wait, continuation(path), last.explanation(), ending);
      }
      case LOOPS -> {
        var reason = "the cluster keeps taking steps forever, and no step ends this wait";
        yield withoutEnd(wait, chain.lines(), List.of(reason), stuck());
      }
      case UNDECIDED -> {
        var guess = chain.reason().map(it -> "possible cause: " + it).stream().toList();
        var text =
            "could not decide: the search reached its limit of " + search.limit() + " states";
        yield withoutEnd(wait, chain.lines(), guess, Ending.withoutStep(Verdict.UNDECIDED, text));
      }
    };
  }

  /// Builds the report entry for a wait for which the search found no end. The entry's explanation
  /// consists of the lines in `first`, followed by those in `then`.
  private OfWait withoutEnd(Wait wait, List<String> first, List<String> then, Ending ending) {
    var lines = Stream.concat(first.stream(), then.stream()).toList();
    return new OfWait(wait.what(), startOfWait(wait.key()), lines, ending, List.of());
  }

  /// Chooses the step of a path that the report names as the next towards the end of a wait. This
  /// is the earliest step on which the path's last step causally depends, or the last step itself.
  /// If that step is not yet weakly fair, as the failure of a rank is not before its kill point,
  /// the path's first step is chosen instead.
  private Event nextStep(Path<Cluster, Event> path) {
    var causality = Causality.of(path);
    int step = 1;
    while (!causality.isBefore(step, path.length())) {
      step++;
    }
    var event = path.steps().get(step - 1).event();
    return view.cluster().isOwed(event) ? event : path.steps().getFirst().event();
  }

  /// Returns the wait identified by `key` as it will be after the steps of `path`. The path starts
  /// in the state that the report describes.
  private Wait waitAfter(Path<Cluster, Event> path, Wait.Key key) {
    return PendingActivities.waits(
            new ClusterView(model, path.last(), history.then(path)), key.activity().at())
        .stream()
        .filter(it -> it.key().equals(key))
        .findFirst()
        .orElseThrow();
  }

  /// Returns the line of the report that introduces hypothetical further steps: "if the trace
  /// continues with ..., then:". The result is an empty list if `path` has no steps.
  private List<String> continuation(Path<Cluster, Event> path) {
    var steps = new ArrayList<String>();
    for (var step : path.steps()) {
      steps.add("step " + (history.steps() + steps.size() + 1) + " " + Actions.call(step.event()));
    }
    return steps.isEmpty()
        ? List.of()
        : List.of("if the trace continues with " + String.join(", ", steps) + ", then:");
  }

  private Ending endingBy(Event event) {
    return new Ending(
        Verdict.CAN_END,
        category(event),
        Actions.call(event).toString(),
        PendingStepLabels.of(event, view.cluster(), history.log()),
        List.of());
  }

  /// Returns the category of a step, such as `message` or `journal`, for the report's JSON field
  /// `kind`.
  private static String category(Event event) {
    return switch (event) {
      case Event.Delivery _ -> "message";
      case Event.Seeing _ -> "map";
      case Event.RunsContext _ -> "context";
      case Event.Completes _ -> "journal";
      case Event.ExportSessionsFlushed _,
          Event.AuthUnpin _,
          Event.ReleaseLock _,
          Event.DirCommitted _,
          Event.Hearing _,
          Event.AtClient _ ->
          "client";
      case Event.AtMonitor _ -> "monitor";
      case Event.AtRank _ -> "rank";
    };
  }

  private static Ending stuck() {
    return Ending.withoutStep(Verdict.STUCK, "stuck: the wait never ends");
  }

  private static Ending abort(Cluster state) {
    var death = Aborts.in(state).getFirst();
    return Ending.withoutStep(
        Verdict.ABORT,
        "only an abort ends the wait: %s fails the assertion %s"
            .formatted(death.who(), death.assertion()));
  }

  private static Ending deadlock(List<Wait> cycle) {
    var activities = cycle.stream().map(Wait::activity).toList();
    var names = activities.stream().map(Activity::name).distinct();
    return Ending.deadlock(
        "deadlock: %s → %s"
            .formatted(names.collect(Collectors.joining(" → ")), activities.getFirst().name()),
        activities.stream().map(activity -> "r" + activity.at()).distinct().toList());
  }

  private Since startOfWait(Wait.Key key) {
    return startOfActivity(
        key.activity().at(),
        pending -> pending.waits().stream().anyMatch(w -> w.key().equals(key)));
  }

  /// Finds the step in which rank `r` began an activity that matches `wanted`. Only the latest
  /// uninterrupted period with such an activity counts.
  private Since startOfActivity(Rank r, Predicate<PendingActivity> wanted) {
    var activities = earlierActivities.computeIfAbsent(r, _ -> new HashMap<>());
    int since =
        history.since(step ->
            activities
                .computeIfAbsent(
                    step, _ -> PendingActivities.of(ClusterView.of(model, history.state(step)), r))
                .stream()
                .anyMatch(wanted));
    return new Since(since, history.cite(since));
  }
}
