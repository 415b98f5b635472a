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
  private static final int RECOGNISED = 1;

  /// The largest value that is tried for a numeric parameter which a trace omits.
  private static final int MAX_NUMBER = 9;

  private final Model model;

  /// The corrections that are later than the trace.
  private Vector<Correction> later;

  /// The last step that each correction has changed, most recent first.
  private Vector<Change> changes = Vector.empty();

  private Cluster last;

  private record Change(Correction correction, int step) {
    Attribution causing(String failure) {
      return new Attribution(correction, failure + ", because step " + step + " is changed");
    }
  }

  /// Begins to follow a trace that was written for the given revision of the model.
  public Corrections(Model model, int revision) {
    this.model = model;
    this.later = Correction.after(revision);
    this.last = Cluster.initial(model);
  }

  /// Begins to follow a trace of unknown age, which may predate every correction.
  public static Corrections all(Model model) {
    return new Corrections(model, 0);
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
    var newer = later.isEmpty() ? null : ADDED.get(EventCodec.name(step.event())).getOrNull();
    if (newer != null) { // only a newer trace can have this action
      later = later.filter(it -> it.revision() > newer.revision());
      changes = changes.filter(it -> later.contains(it.correction));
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

  /// Explains why the step with this title, such as `PublishWanted(r1)`, cannot follow the last
  /// step. Spaces in the title are ignored.
  public Optional<Attribution> explain(String title) {
    var wanted = title.replace(" ", "");
    int parameters = wanted.indexOf('(');
    var action = parameters < 0 ? wanted : wanted.substring(0, parameters);
    return findDisabling(
            last,
            events(new NamedCall(action)).filter(it -> title(it).replace(" ", "").equals(wanted)))
        .or(() -> listed(RECOGNISED, title + " is not enabled"));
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
    var calls =
        call == null
            ? Vector.ofAll(Actions.all()).map(it -> new NamedCall(it.name()))
            : Vector.of(call);
    var events = calls.flatMap(this::events);
    var effects = Vector.ofAll(differences.apply(state)).map(Corrections::path);
    boolean known = call != null && (events.size() == 1 || effects.isEmpty());
    return findDisabling(
            state,
            events.filter(it -> known || effects.exists(path -> path.startsWith(changedPath(it)))))
        .or(() -> listed(RECOGNISED, (call == null ? "the step" : call) + " is not allowed"));
  }

  /// Lists all corrections that the trace predates, if one is newer than the revision `recognised`
  /// and changes either this model's steps or a property that `failure` names.
  Optional<Attribution> listed(int recognised, String failure) {
    return later.exists(
            it -> it.revision() > recognised && (it.concerns(model) || it.touches(failure)))
        ? Optional.of(Attribution.toAny(later, failure))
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
        .or(() -> listed(RECOGNISED, failure));
  }

  /// Explains why a trace whose steps are all possible does not come to rest in its last state.
  ///
  /// @param failure the consequence, as the beginning of a sentence
  Optional<Attribution> explainUnrest(Cluster state, String failure) {
    var enabled = state.enabled(model);
    return later
        .flatMap(it ->
            enabled
                .find(event -> it.adds(state, event))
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
    var causes =
        later
            .filter(it -> it.changes(model, before, step.event(), step.next()))
            .map(it -> Tuple.of(it, new Attribution(it, title + " is changed")))
            .appendAll(
                changes.map(
                    it -> Tuple.of(it.correction, it.causing(title + " leads to another state"))));
    return paths.forAll(path -> causes.exists(it -> it._1.touches(path)))
        ? causes.find(it -> paths.exists(it._1::touches)).map(it -> it._2).toJavaOptional()
        : Optional.empty();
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
    var lists = Vector.of(Vector.<Value>empty());
    for (var name : Actions.parameters(call.action())) {
      var given = call.parameters().get(name);
      Vector<Value> values =
          given != null
              ? Vector.of(given)
              : switch (name) {
                case "r", "p" -> Vector.range(0, names.ranks()).map(Value::of);
                case "d", "x" -> Vector.ofAll(names.dirs()).map(Value::of);
                case "c" -> Vector.ofAll(names.clients()).map(Value::of);
                default -> Vector.rangeClosed(1, MAX_NUMBER).map(Value::of);
              };
      lists = lists.flatMap(list -> values.map(list::append));
    }
    return lists.flatMap(
        it -> Actions.event(Actions.call(call.action(), it.toJavaList())).stream().toList());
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
