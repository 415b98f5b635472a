package tern.checker.ceph.correction;

import io.vavr.Tuple;
import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.checker.ceph.codec.EventCodec;
import tern.checker.ceph.codec.ModelIdentifiers;
import tern.checker.ceph.describe.Actions;
import tern.checker.ceph.describe.KernelMachine;
import tern.checker.value.Difference;
import tern.checker.value.Value;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.tla.trace.NamedCall;
import tern.tla.trace.ValuePath;

/// The corrections that one trace predates. Follows the trace's steps, and tells whether a
/// correction is the reason why the kernel rejects the next one.
public final class Corrections {
  /// The correction that has added each action or field.
  private static final TreeMap<String, Correction> ADDED =
      TreeMap.ofEntries(
          Vector.of(Correction.values())
              .flatMap(it -> it.additions().map(name -> Tuple.of(name, it))));

  /// The last revision whose corrections recognise the steps that they affect.
  private static final int LAST_RECOGNISING_REVISION = 1;

  /// The revision of the model that has no correction.
  private static final int FIRST_REVISION = 0;

  /// The largest value that is tried for a numeric parameter which a trace omits.
  private static final int MAX_NUMBER = 9;

  private final Model model;

  /// The corrections that are later than the trace.
  private Vector<Correction> later;

  /// The last step that each correction has changed, most recent first.
  private Vector<Change> changes = Vector.empty();

  /// The state after the last step that has been followed.
  private Cluster last;

  /// A step of the trace whose result a correction has changed.
  private record Change(Correction correction, int step) {
    Attribution causing(String failure) {
      return new Attribution(correction, failure + ", because step " + step + " is changed");
    }
  }

  /// A correction that may be the reason for a failure, with the explanation to give if it is.
  private record Cause(Correction correction, Attribution explanation) {}

  /// Begins to follow a trace that was written for the given revision of the model.
  public Corrections(Model model, int revision) {
    this.model = model;
    this.later = Correction.after(revision);
    this.last = Cluster.initial(model);
  }

  /// Begins to follow a trace of unknown age, which may predate every correction.
  public static Corrections all(Model model) {
    return new Corrections(model, FIRST_REVISION);
  }

  /// Follows all steps of a behaviour, except for network faults, and returns this object.
  public Corrections follow(ValuePath behaviour) {
    var states = KernelMachine.states(behaviour);
    for (int step = 1; step < states.size(); step++) {
      var event =
          Optional.ofNullable(behaviour.moves().get(step - 1).call()).flatMap(Actions::event);
      last = states.get(step);
      if (event.isPresent()) {
        followStep(step, states.get(step - 1), new Cluster.Step(event.get(), last));
      }
    }
    return this;
  }

  /// Follows a step whose result the trace does not record in full. A correction may have changed
  /// that result, so that a later step fails.
  public void followStep(int number, Cluster before, Cluster.Step step) {
    last = step.next();
    if (!later.isEmpty()) {
      // A trace with an action that a correction has added cannot predate that correction.
      ADDED.get(EventCodec.name(step.event())).forEach(it -> forgetUpTo(it.revision()));
    }
    for (var correction : later) {
      if (correction.changes(model, before, step.event(), step.next())) {
        changes =
            changes
                .filter(it -> it.correction != correction)
                .prepend(new Change(correction, number));
      }
    }
  }

  /// Ceases to consider the corrections of this revision and of all earlier ones.
  private void forgetUpTo(int revision) {
    later = later.filter(it -> it.revision() > revision);
    changes = changes.filter(it -> later.contains(it.correction));
  }

  /// Explains why the step with this title, such as `PublishWanted(r1)`, cannot follow the last
  /// step. Spaces in the title are ignored.
  public Optional<Attribution> explain(String title) {
    var wanted = title.replace(" ", "");
    int parameters = wanted.indexOf('(');
    var action = parameters < 0 ? wanted : wanted.substring(0, parameters);
    return findDisabling(
            last,
            events(new NamedCall(action)).filter(it -> title(it).replace(" ", "").equals(wanted)))
        .or(() -> listCandidates(title + " is not enabled"));
  }

  /// Explains why the kernel rejects a step of the trace.
  ///
  /// @param call the step's action and parameters, as far as the trace has them
  /// @param differences compares a state with the parts that the trace records after the step
  public Optional<Attribution> explainRejection(
      Cluster state, @Nullable NamedCall call, Function<Cluster, List<Difference>> differences) {
    if (later.isEmpty()) {
      return Optional.empty();
    }
    for (var step : state.steps(model)) {
      if (call == null || call.matches(Actions.call(step.event()))) {
        var changed = findChanging(state, step, Vector.ofAll(differences.apply(step.next())));
        if (changed.isPresent()) {
          return changed;
        }
      }
    }
    return findDisabling(state, possibleEvents(call, differences.apply(state)))
        .or(() -> listCandidates((call == null ? "the step" : call) + " is not allowed"));
  }

  /// Returns the events that a step of the trace may stand for. If `call` leaves several, selects
  /// those that would change a part of the state which the step changes.
  ///
  /// @param effects the changes that the trace records for the step
  private Vector<Event> possibleEvents(@Nullable NamedCall call, List<Difference> effects) {
    var calls =
        call == null
            ? Vector.ofAll(Actions.all()).map(it -> new NamedCall(it.name()))
            : Vector.of(call);
    var events = calls.flatMap(this::events);
    if (call != null && (events.size() == 1 || effects.isEmpty())) {
      return events;
    }
    var paths = Vector.ofAll(effects).map(Corrections::path);
    return events.filter(it -> paths.exists(path -> path.startsWith(changedPath(it))));
  }

  /// Lists the candidates for a failure, if one of them cannot recognise its own steps.
  private Optional<Attribution> listCandidates(String failure) {
    return listed(LAST_RECOGNISING_REVISION, failure);
  }

  /// Lists the corrections that the trace predates and that change either this model's steps or a
  /// property that `failure` names, if one of them is newer than `revision`.
  Optional<Attribution> listed(int revision, String failure) {
    var candidates = later.filter(it -> it.concerns(model) || it.touches(failure));
    return candidates.exists(it -> it.revision() > revision)
        ? Optional.of(Attribution.toAny(candidates, failure))
        : Optional.empty();
  }

  /// Returns the last step so far that a correction has changed, if there is one.
  public Optional<Attribution> lastChange() {
    return changes
        .headOption()
        .map(it -> new Attribution(it.correction, "step " + it.step + " is changed"))
        .toJavaOptional();
  }

  /// Explains why a trace whose steps are all possible ends differently.
  ///
  /// @param failure the difference, as the beginning of a sentence
  Optional<Attribution> explainEnding(String failure) {
    return changes
        .headOption()
        .map(it -> it.causing(failure))
        .toJavaOptional()
        .or(() -> listCandidates(failure));
  }

  /// Finds a correction that has enabled a weakly fair step in `state`, the last state of a trace
  /// whose steps are all possible.
  ///
  /// @param failure the consequence, as the beginning of a sentence
  Optional<Attribution> explainAddedStep(Cluster state, String failure) {
    var enabled = state.enabled(model);
    return later
        .flatMap(it ->
            enabled
                .find(event -> it.enablesFairStep(state, event))
                .map(event ->
                    new Attribution(it, failure + ", because " + title(event) + " is added")))
        .headOption()
        .toJavaOptional();
  }

  /// Finds a correction that changes a step, if corrections account for all its differences.
  private Optional<Attribution> findChanging(
      Cluster before, Cluster.Step step, Vector<Difference> differences) {
    var title = title(step.event());
    var paths = differences.map(Corrections::path);
    var ofThisStep =
        later
            .filter(it -> it.changes(model, before, step.event(), step.next()))
            .map(it -> new Cause(it, new Attribution(it, title + " is changed")));
    var ofEarlierSteps =
        changes.map(it -> new Cause(it.correction, it.causing(title + " leads to another state")));
    var causes = ofThisStep.appendAll(ofEarlierSteps);
    if (!paths.forAll(path -> causes.exists(it -> it.correction.touches(path)))) {
      return Optional.empty();
    }
    return causes
        .find(it -> paths.exists(it.correction::touches))
        .map(Cause::explanation)
        .toJavaOptional();
  }

  /// Finds a correction that disables one of `events`, directly or through an earlier step.
  private Optional<Attribution> findDisabling(Cluster state, Vector<Event> events) {
    var disabled =
        events.filter(
            it -> state.affords(it) && state.apply(model, it) instanceof Cluster.Outcome.Disabled);
    var forbidden =
        later.flatMap(it ->
            disabled
                .find(event -> it.forbids(model, state, event))
                .map(event -> new Attribution(it, title(event) + " is forbidden")));
    var disturbed =
        changes.flatMap(it ->
            disabled
                .find(event -> it.correction.disablesIndirectly(state, event))
                .map(event -> it.causing(title(event) + " is not enabled")));
    return forbidden.appendAll(disturbed).headOption().toJavaOptional();
  }

  /// Returns the model's events that have the action and the given parameters of `call`.
  private Vector<Event> events(NamedCall call) {
    var names = ModelIdentifiers.of(model.shape());
    var argumentLists = Vector.of(Vector.<Value>empty());
    for (var name : Actions.parameters(call.action())) {
      var given = call.parameters().get(name);
      Vector<Value> values = given != null ? Vector.of(given) : possibleValues(name, names);
      argumentLists = argumentLists.flatMap(list -> values.map(list::append));
    }
    return argumentLists.flatMap(
        it -> Actions.event(Actions.call(call.action(), it.toJavaList())).stream().toList());
  }

  /// Returns the values that a parameter can take. In every action of the spec, `r` and `p` are
  /// ranks, `d` and `x` are dirfrags, `c` is a client, and any other parameter is a number.
  private static Vector<Value> possibleValues(String parameter, ModelIdentifiers names) {
    return switch (parameter) {
      case "r", "p" -> Vector.range(0, names.ranks()).map(Value::of);
      case "d", "x" -> Vector.ofAll(names.dirs()).map(Value::of);
      case "c" -> Vector.ofAll(names.clients()).map(Value::of);
      default -> Vector.rangeClosed(1, MAX_NUMBER).map(Value::of);
    };
  }

  /// Returns a part of the state that an event always changes. It identifies a step whose action
  /// the trace does not record.
  private static String changedPath(Event event) {
    return switch (event) {
      case Event.Delivery it -> "net[" + it.p() + "][" + it.r() + "]";
      case Event.AtRank it -> "mds[" + it.r() + "]";
      case Event.AtClient _ -> "clients";
      case Event.AtMonitor _ -> "monitor.map";
    };
  }

  /// Returns the path of a difference without quotes, which only a log has around a rank's number.
  private static String path(Difference difference) {
    return difference.path().replace("\"", "");
  }

  private static String title(Event event) {
    return Actions.call(event).toString();
  }
}
