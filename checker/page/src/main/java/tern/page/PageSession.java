package tern.page;

import static tern.page.Json.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.checker.ceph.codec.ModelIdentifiers;
import tern.checker.ceph.correction.Corrections;
import tern.checker.ceph.describe.Actions;
import tern.checker.ceph.describe.InFlight;
import tern.checker.ceph.describe.RankView;
import tern.checker.ceph.explain.TraceConclusions;
import tern.checker.ceph.play.BrokenAssumption;
import tern.checker.ceph.play.PlayRules;
import tern.checker.ceph.play.PlaySession;
import tern.checker.ceph.reduce.KernelViolation;
import tern.checker.ceph.waiting.WaitingReport;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Cluster.Outcome;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.tla.trace.ValuePath;

/// The run that the page shows. Answers the page's queries about it with maps and lists, ready for
/// [Json].
final class PageSession {
  private final Model model;
  private final PlaySession run;
  private final RunDescription description;
  private final ModelIdentifiers names;
  private final Map<String, String> repairs;

  /// Starts a session in the initial state.
  ///
  /// @param repairs maps the name of an assertion or property to the repair that prevents its
  ///   violation
  PageSession(PlayRules setting, Map<String, String> repairs) {
    this.model = setting.model();
    this.run = new PlaySession(setting);
    this.description = new RunDescription(run);
    this.names = ModelIdentifiers.of(model.shape());
    this.repairs = Map.copyOf(repairs);
  }

  PlaySession run() {
    return run;
  }

  boolean take(String title) {
    boolean taken = run.take(title);
    description.goOn();
    return taken;
  }

  /// Says why a step cannot follow the run. An address does not record the model's revision, so the
  /// reason may be any correction of the model.
  String refusal(String title) {
    return new Corrections(model, 0)
        .follow(behaviour(run.moves().size()))
        .explain(title)
        .map(Object::toString)
        .orElse(title + " cannot happen here.");
  }

  void back(int steps) {
    run.back(steps);
    description.back(steps);
  }

  /// Returns everything that the page shows: all steps of the run, and the state after `at` of
  /// them.
  Map<String, Object> look(int at) {
    var state = run.state(at);
    return object(
        "scenes", description.scenes(),
        "ranks",
            RankView.in(state, List.copyOf(names.dirs())).stream().map(PageSession::rank).toList(),
        "clients", names.clients(),
        "map", RankView.map(state),
        "letters", letters(description.inFlight(at)),
        "offers", description.offers(at),
        "ending", ending(at));
  }

  private static Map<String, Object> rank(RankView rank) {
    return object(
        "name",
        rank.rank().toString(),
        "state",
        rank.state(),
        "instance",
        rank.instance(),
        "epoch",
        rank.epoch(),
        "died",
        rank.died(),
        "dirs",
        rank.dirs().stream().map(PageSession::dir).toList(),
        "exports",
        rank.exports().stream().map(PageSession::migration).toList(),
        "imports",
        rank.imports().stream().map(PageSession::migration).toList(),
        "journal",
        rank.journal(),
        "waiting",
        rank.waiting(),
        "durable",
        rank.durable());
  }

  private static Map<String, Object> dir(RankView.OfDir dir) {
    return dir.cached()
        .map(it ->
            object(
                "dir",
                dir.dir(),
                "holds",
                true,
                "auth",
                it.auth(),
                "own",
                it.own(),
                "owner",
                it.owner(),
                "freeze",
                it.freeze().isEmpty() ? null : it.freeze(),
                "pins",
                it.pins(),
                "request",
                it.request(),
                "copies",
                it.copies()))
        .orElseGet(() -> object("dir", dir.dir(), "holds", false));
  }

  private static Map<String, Object> migration(RankView.Migration migration) {
    return object(
        "dir", migration.dir(), "peer", migration.peer().toString(), "phase", migration.phase());
  }

  private static List<Map<String, Object>> letters(List<InFlight> inFlight) {
    var letters = new ArrayList<Map<String, Object>>();
    for (var letter : inFlight) {
      letters.add(
          object(
              "id", letters.size(),
              "from", letter.from().toString(),
              "to", letter.to().toString(),
              "name", letter.name(),
              "says", letter.says(),
              "about", letter.about(),
              "sentIn", letter.sentIn()));
    }
    return letters;
  }

  /// Describes the violation after `at` steps, or returns null if there is none. The description
  /// includes the cause only if no step so far has broken a rule, because causes can be traced only
  /// through steps that the kernel allows.
  private @Nullable Map<String, Object> ending(int at) {
    var breaches = KernelViolation.in(model, run.state(Math.max(0, at - 1)), run.state(at));
    if (breaches.isEmpty()) {
      return null;
    }
    TraceConclusions.Repairs known = name -> Optional.ofNullable(repairs.get(name));
    var ending =
        isReliable(at)
            ? TraceConclusions.of(model, behaviour(at), known, "")
            : TraceConclusions.at(description.state(at), breaches, known);
    return object(
        "headline",
        ending.headline(),
        "lines",
        ending.lines(),
        "violated",
        ending.violated(),
        "plainly",
        plainly(breaches.getFirst()));
  }

  private static String plainly(KernelViolation breach) {
    return switch (breach) {
      case KernelViolation.Death(var assertion) -> assertion.sentence();
      case KernelViolation.Broken(var property) -> property.withoutIt();
      case KernelViolation.Forbidden(var property) -> property.withoutIt();
    };
  }

  private boolean isReliable(int steps) {
    return run.moves().stream()
        .limit(steps)
        .allMatch(m -> m.ruleBreach().equals(BrokenAssumption.NONE));
  }

  private ValuePath behaviour(int steps) {
    var moves = new ArrayList<ValuePath.Move>();
    for (int i = 0; i < steps; i++) {
      moves.add(new ValuePath.Move(run.moves().get(i).call(), description.state(i + 1)));
    }
    return new ValuePath(description.state(0), moves);
  }

  /// Returns each invariant, and whether it holds after `at` steps.
  List<Map<String, Object>> invariants(int at) {
    return Invariants.mustHold()
        .filter(property -> property.kind() == Property.Kind.INV)
        .map(property ->
            object(
                "name", property.name(),
                "sentence", property.sentence(),
                "holds", property.holds(model, run.state(at))))
        .toJavaList();
  }

  /// Returns the events that are disabled at a rank after `at` steps, each with the guard that
  /// fails.
  List<Map<String, Object>> whyNot(int rank, int at) {
    var all = new ArrayList<Map<String, Object>>();
    for (var event : new CandidateEvents(model).at(rank)) {
      if (run.state(at).apply(model, event) instanceof Outcome.Disabled(var guard)) {
        var call = Actions.call(event);
        all.add(object("title", call.toString(), "guard", guard));
      }
    }
    return all;
  }

  /// Returns what each rank is waiting for in the state after `at` steps. The analysis normally
  /// also uses those steps, to find out when each wait began. If one of them broke a rule, it uses
  /// only the state.
  List<Map<String, Object>> waits(int at) {
    var all = new ArrayList<Map<String, Object>>();
    var path = isReliable(at) ? path(at) : new Path<Cluster, Event>(run.state(at), List.of());
    for (var rank : WaitingReport.of(model, path, path.length()).ranks()) {
      for (var task : rank.tasks()) {
        for (var missing : task.waits()) {
          var ending = missing.ending();
          all.add(
              object(
                  "who", "r" + rank.rank(),
                  "task", task.label(),
                  "what", missing.what(),
                  "ending", ending.text(),
                  "ends", ending.verdict() == WaitingReport.Verdict.SOMEBODY,
                  "undecided", ending.verdict() == WaitingReport.Verdict.UNDECIDED,
                  "circle", ending.circle()));
        }
      }
    }
    return all;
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
