package released;

import io.vavr.collection.TreeSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tern.checker.conform.Conformance;
import tern.checker.conform.Outcome;
import tern.checker.conform.Translation;
import tern.checker.engine.Effect;
import tern.checker.engine.ExploreProgress;
import tern.checker.engine.Explorer;
import tern.checker.engine.Limits;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Question;
import tern.checker.explore.ClusterSystem;
import tern.checker.scenario.Scenario;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TlcJar;
import tern.checker.tlc.TlcRun;
import tern.checker.tlc.TlcSpec;
import tern.checker.value.Value;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shapes;

/// A program written against the first release. It says in words what it finds.
public final class Program {
  private static final Rank R0 = new Rank(0);
  private static final Rank R1 = new Rank(1);
  private static final Dir A = new Dir("/a");

  private Program() {}

  /// Runs all of it.
  public static List<String> run(Path directory) throws IOException {
    var found = new ArrayList<String>();
    var model =
        Model.of(Shapes.named("one"), Budget.NONE.with(Kind.EXPORTS, 1), TreeSet.empty());
    var cluster = Cluster.initial(model);
    found.add(cluster.enabled(model).mkString("enabled: ", ", ", ""));
    found.add(
        switch (cluster.apply(model, new Event.ExportDir(R0, A, R1))) {
          case Cluster.Outcome.Happened(var next) -> "exports: " + next.mds().get(R0).get().exports().size();
          case Cluster.Outcome.Disabled(var guard) -> guard;
        });
    var explorer = new Explorer(2);
    var graph =
        explorer.explore(new ClusterSystem(model), List.of(), Limits.NONE, ExploreProgress.NONE);
    found.add("clusters: " + graph.size() + ", depth " + graph.depth());
    var lit =
        new Question<List<Integer>, Integer>(
            "Lit", Question.Kind.REACH, new Question.OfNode<>(value -> value == 2));
    var lamp = explorer.explore(new Lamp(), List.of(lit), Limits.NONE, ExploreProgress.NONE);
    found.add("lamp: " + lamp.size() + " states, " + lamp.witness(0).orElseThrow());
    found.add("conformance: " + conformance(explorer, directory));
    Scenario.given("one")
        .allowing(Kind.EXPORTS, 1)
        .allowing(Kind.LOCKS, 1)
        .allowing(Kind.WAITERS, 1)
        .allowing(Kind.STOPS, 1)
        .when(new Event.ExportDir(R0, A, R1))
        .when(new Event.RemoteWaiter(R0, A))
        .when(new Event.FindStaleExportFreeze(R0, A))
        .when(new Event.PublishStopping(R1))
        .when(new Event.HandleMdsMap(R1, 1))
        .when(new Event.HandleExportDiscover(R1, R0))
        .when(new Event.HandleExportCancel(R1, R0))
        .thenDies(R1, Assertion.HandleExportCancelUnknown);
    found.add("scenario: as it was");
    return found;
  }

  private static String conformance(Explorer explorer, Path directory) throws IOException {
    var module = directory.resolve("Lamp.tla");
    Files.writeString(
        module,
        """
        ---- MODULE Lamp ----
        EXTENDS Naturals
        VARIABLES switch, lamp, sent
        Init == switch = 0 /\\ lamp = 0 /\\ sent = 0
        Press == switch = 0 /\\ switch' = 1 /\\ sent' = 1 /\\ lamp' = lamp
        Light == sent = 1 /\\ sent' = 0 /\\ lamp' = 2 /\\ switch' = switch
        Next == Press \\/ Light
        Spec == Init /\\ [][Next]_<<switch, lamp, sent>>
        ====
        """);
    var graph = explorer.explore(new Lamp(), List.of(), Limits.NONE, ExploreProgress.NONE);
    var translation =
        new Translation<List<Integer>, String>() {
          @Override
          public Value state(List<Integer> state) {
            return Value.record(
                Map.of(
                    "switch", Value.of(state.get(0)),
                    "lamp", Value.of(state.get(1)),
                    "sent", Value.of(state.get(2))));
          }

          @Override
          public ActionCall action(String event) {
            return new ActionCall(event, List.of());
          }
        };
    var conformance = new Conformance<>(graph, translation, (_, _) -> true);
    var spec = new TlcSpec(module, "SPECIFICATION Spec\n");
    try (var run = TlcRun.start(TlcJar.bundled(), spec, conformance)) {
      return conformance.outcome(run.await().verdict()) instanceof Outcome.Equal(var certificate)
          ? certificate.states() + " states, " + certificate.graphHash()
          : "different";
    }
  }

  /// A switch that lights a lamp by a message; it has every method that a system could have.
  private record Lamp() implements NodeSystem<List<Integer>, Integer, String, String> {
    @Override
    public List<Integer> nodes() {
      return List.of(0, 0);
    }

    @Override
    public List<Link> links() {
      return List.of(new Link(0, 1));
    }

    @Override
    public List<Integer> purse() {
      return List.of();
    }

    @Override
    public List<Move<Integer, String, String>> moves(int node, Integer value) {
      return node == 0 && value == 0
          ? List.of(Move.owed("Press", 1, List.of(new Effect.Send<>(0, "on"))))
          : List.of();
    }

    @Override
    public List<Move<Integer, String, String>> receive(
        int link, Integer value, String message, int place) {
      return List.of(Move.owed("Light", 2, List.of()));
    }

    @Override
    public boolean isQuiet(Integer value) {
      return true;
    }

    @Override
    public boolean isDown(Integer value) {
      return false;
    }

    @Override
    public boolean isSettled(Integer value) {
      return true;
    }

    @Override
    public boolean isHeldUp(Integer value) {
      return false;
    }

    @Override
    public String action(String event) {
      return event;
    }

    @Override
    public List<Integer> state(
        List<Integer> nodes, List<List<String>> links, List<Integer> purse) {
      return List.of(nodes.get(0), nodes.get(1), links.getFirst().size());
    }
  }
}
