package tern.page;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.ceph.codec.ModelIdentifiers;
import tern.ceph.explain.TraceConclusions;
import tern.ceph.explain.waiting.WaitingReport;
import tern.ceph.play.BrokenAssumption;
import tern.ceph.play.PlayRules;
import tern.ceph.play.PlaySession;
import tern.ceph.trace.correction.Corrections;
import tern.ceph.trace.describe.Actions;
import tern.ceph.trace.describe.RankView;
import tern.ceph.trace.shrink.KernelViolation;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Cluster.Outcome;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.tla.trace.ValuePath;

/// The run that the page shows. Answers the page's queries about it with objects and lists, ready
/// for [Json].
final class PageSession {
  private final Model model;
  private final PlaySession run;
  private final RunDescription description;
  private final ModelIdentifiers names;
  private final Map<String, String> remedies;

  /// Starts a session in the initial state.
  ///
  /// @param remedies maps the name of an assertion or property to the repair that prevents its
  ///   violation
  PageSession(PlayRules rules, Map<String, String> remedies) {
    this.model = rules.model();
    this.run = new PlaySession(rules);
    this.description = new RunDescription(run);
    this.names = ModelIdentifiers.of(model.shape());
    this.remedies = Map.copyOf(remedies);
  }

  PlaySession run() {
    return run;
  }

  /// Takes the step with this title if it is enabled, and returns whether it was.
  boolean take(String title) {
    boolean taken = run.take(title);
    description.describeNewSteps();
    return taken;
  }

  /// Says why a step cannot follow the run. A link to the page omits the model's revision, so the
  /// reason may be any correction of the model.
  String refusal(String title) {
    return Corrections.all(model)
        .after(behaviour(run.moves().size()))
        .explain(title + " is not enabled")
        .map(Object::toString)
        .orElse(title + " cannot happen here.");
  }

  void back(int steps) {
    description.truncate(steps);
  }

  /// Returns everything that the page shows: all steps of the run, and the state after `at` of
  /// them. The page's scripts call the steps `scenes`, the messages in flight `letters`, and the
  /// enabled steps `offers`.
  JsonObject look(int at) {
    var state = run.state(at);
    return new JsonObject()
        .with("scenes", description.steps())
        .with(
            "ranks",
            RankView.in(state, List.copyOf(names.dirs())).stream().map(StateJson::rank).toList())
        .with(
            "clients",
            RankView.capsOfClients(state).entrySet().stream()
                .map(it -> new JsonObject().with("name", it.getKey()).with("caps", it.getValue()))
                .toList())
        .with("map", RankView.map(state))
        .with("letters", StateJson.messages(description.inFlight(at)))
        .with("offers", description.choices(at))
        .with("ending", ending(at));
  }

  /// Describes the violation after `at` steps, or returns null if there is none. The description
  /// includes the cause only if no step so far has broken a rule, because causes can be traced only
  /// through steps that the kernel allows.
  private @Nullable JsonObject ending(int at) {
    var violations = KernelViolation.in(model, run.state(Math.max(0, at - 1)), run.state(at));
    if (violations.isEmpty()) {
      return null;
    }
    TraceConclusions.Repairs known = name -> Optional.ofNullable(remedies.get(name));
    var conclusion =
        keepsAllRules(at)
            ? TraceConclusions.of(model, behaviour(at), known, "")
            : TraceConclusions.at(description.state(at), violations, known);
    return new JsonObject()
        .with("headline", conclusion.headline())
        .with("lines", conclusion.lines())
        .with("violated", conclusion.violated())
        .with("plainly", plainly(violations.getFirst()));
  }

  private static String plainly(KernelViolation violation) {
    return switch (violation) {
      case KernelViolation.Death(var assertion) -> assertion.sentence();
      case KernelViolation.Broken(var property) -> property.withoutIt();
      case KernelViolation.Forbidden(var property) -> property.withoutIt();
    };
  }

  private boolean keepsAllRules(int steps) {
    return run.moves().stream()
        .limit(steps)
        .allMatch(m -> m.brokenAssumption().equals(BrokenAssumption.NONE));
  }

  private ValuePath behaviour(int steps) {
    var moves = new ArrayList<ValuePath.Move>();
    for (int i = 0; i < steps; i++) {
      moves.add(new ValuePath.Move(run.moves().get(i).call(), description.state(i + 1)));
    }
    return new ValuePath(description.state(0), moves);
  }

  /// Returns each invariant, and whether it holds after `at` steps.
  List<JsonObject> invariants(int at) {
    return Invariants.mustHold()
        .filter(property -> property.kind() == Property.Kind.INV)
        .map(property ->
            new JsonObject()
                .with("name", property.name())
                .with("sentence", property.sentence())
                .with("holds", property.holds(model, run.state(at))))
        .toJavaList();
  }

  /// Returns the events that are disabled at a rank after `at` steps, each with the guard that
  /// fails.
  List<JsonObject> whyNot(int rank, int at) {
    var all = new ArrayList<JsonObject>();
    for (var event : new CandidateEvents(model).at(rank)) {
      if (run.state(at).apply(model, event) instanceof Outcome.Disabled(var guard)) {
        var call = Actions.call(event);
        all.add(new JsonObject().with("title", call.toString()).with("guard", guard));
      }
    }
    return all;
  }

  /// Returns what each rank is waiting for in the state after `at` steps. The analysis normally
  /// also uses those steps, to find out when each wait began. If one of them broke a rule, it uses
  /// only the state.
  List<JsonObject> waits(int at) {
    var path = keepsAllRules(at) ? path(at) : new Path<Cluster, Event>(run.state(at), List.of());
    return StateJson.waits(WaitingReport.of(model, path, path.length()));
  }

  private Path<Cluster, Event> path(int at) {
    var steps = new ArrayList<Step<Cluster, Event>>();
    run.moves().subList(0, at).forEach(move -> steps.add(new Step<>(move.event(), move.next())));
    return new Path<>(run.state(0), steps);
  }

  /// Returns the state after `at` steps, with the spec's variables and fields.
  Object state(int at) {
    return description.state(at);
  }
}
