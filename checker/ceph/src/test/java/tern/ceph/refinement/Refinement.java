package tern.ceph.refinement;

import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.binding.report.TraceConclusion;
import tern.ceph.fuzz.ClusterTarget;
import tern.ceph.refinement.AbstractSteps.Step;
import tern.ceph.trace.describe.Actions;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.describe.TraceDescription;
import tern.ceph.trace.format.Diagram;
import tern.checker.explore.ClusterSystem;
import tern.checker.explore.Member;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.fuzz.CampaignSettings;
import tern.engine.report.Paper;
import tern.engine.shrink.Shrinker;
import tern.engine.system.Question;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.tla.trace.ValuePath;

/// Checks that each step of one model is a few steps of `ManyMigrations`, for each dirfrag, and
/// that only the abstract owner may write. A failure is an [AssertionError] with a diagram.
final class Refinement {
  private static final String NAME = "ManyMigrationsProp";

  private final String name;
  private final Model model;
  private final Map<Change, Optional<Vector<Step>>> searched = new LinkedHashMap<>();
  private final Map<AbstractState, AbstractState> known = new HashMap<>();

  private record Change(AbstractState from, AbstractState to) {}

  /// The abstract state of one dirfrag.
  private record Image(Dir dir, AbstractState state, boolean allowsWriters) {}

  Refinement(String name, Model model) {
    this.name = name;
    this.model = model;
  }

  /// Checks every step of the model, and returns their number.
  long checkAllSteps() {
    var graph =
        new Explorer(1)
            .explore(new ClusterSystem(model), List.of(), Limits.NONE, ExploreProgress.NONE);
    var images = IntStream.range(0, graph.size()).mapToObj(it -> image(graph.state(it))).toList();
    for (int from : IntStream.range(0, graph.size()).toArray()) {
      graph.forEachStep(
          from,
          (event, to) -> {
            if (problem(images.get(from), images.get(to)).isPresent()) {
              var last = new tern.checker.engine.Step<>(event, graph.state(to));
              throw failure(
                  new KernelMachine(model).behaviour(graph.path(from).then(List.of(last))));
            }
          });
    }
    return graph.transitions();
  }

  /// Checks `count` steps of random walks.
  void checkWalks(long seed, long count) {
    var random = new SplittableRandom(seed);
    for (long left = count; left > 0; ) {
      var walk = new RandomWalk(model, random);
      var events = new ArrayList<Event>();
      var at = Cluster.initial(model);
      var before = image(at);
      for (; left > 0 && events.size() < CampaignSettings.DEFAULT_STEPS; left--) {
        var step = walk.next(at);
        if (step == null) {
          break;
        }
        events.add(step.event());
        at = step.next();
        var after = image(at);
        if (problem(before, after).isPresent()) {
          throw failure(shrunk(events));
        }
        before = after;
      }
    }
  }

  private ValuePath shrunk(List<Event> events) {
    var property =
        new Question<Cluster, Member>(
            NAME,
            Question.Kind.STEP,
            new Question.OfStatePair<>((from, to) -> problem(image(from), image(to)).isEmpty()));
    var target = new ClusterTarget(model, List.of(property), null);
    var schedule = events.stream().map(it -> Actions.call(it).toString()).toList();
    var shrinker = new Shrinker(target.subject(), NAME, schedule, _ -> true);
    shrinker.drop();
    return target.behaviour(shrinker.schedule());
  }

  /// Returns the abstract steps that have explained the steps so far.
  Stream<Step> explanations() {
    return searched.values().stream().flatMap(Optional::stream).flatMap(Vector::toJavaStream);
  }

  /// Returns the abstract initial state of each dirfrag.
  List<AbstractState> starts() {
    return image(Cluster.initial(model)).stream().map(Image::state).toList();
  }

  private List<Image> image(Cluster cluster) {
    var images = new ArrayList<Image>();
    for (var d : model.shape().parent().keysIterator()) {
      var mapping = new Mapping(model.rules().tree(), cluster, d);
      var state = known.computeIfAbsent(mapping.state(), it -> it);
      images.add(new Image(d, state, mapping.allowsWriters(state)));
    }
    return images;
  }

  private Optional<String> problem(List<Image> before, List<Image> after) {
    for (int i = 0; i < before.size(); i++) {
      var from = before.get(i).state;
      var to = after.get(i);
      if (!from.equals(to.state) && explain(from, to.state).isEmpty()) {
        return Optional.of(
            "For %s, no steps of ManyMigrations lead%n  from %s%n  to   %s"
                .formatted(to.dir, from.value(), to.state.value()));
      } else if (!to.allowsWriters) {
        return Optional.of(
            "A rank may update %s, but MayWrite is false in%n  %s"
                .formatted(to.dir, to.state.value()));
      }
    }
    return Optional.empty();
  }

  private Optional<Vector<Step>> explain(AbstractState from, AbstractState to) {
    return searched.computeIfAbsent(new Change(from, to), _ -> StepSearch.between(from, to));
  }

  private AssertionError failure(ValuePath behaviour) {
    var states = KernelMachine.states(behaviour);
    int steps = states.size() - 1;
    var verdict = new TraceConclusion(true, "✗ Step " + steps + " does not refine ManyMigrations");
    return new AssertionError(
        "Model %s%n%s%n%s"
            .formatted(
                name,
                Diagram.of(TraceDescription.of(behaviour), List.of(), verdict, Paper.PLAIN),
                problem(image(states.get(steps - 1)), image(states.getLast())).orElseThrow()));
  }
}
