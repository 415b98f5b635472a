package tern.kernel;

import static org.junit.jupiter.api.Assertions.fail;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import tern.kernel.cache.PendingDiscover;
import tern.kernel.client.ClientState;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Calls;
import tern.kernel.cluster.Calls.Line;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Cluster.Outcome;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Monitor;
import tern.kernel.cluster.Network;
import tern.kernel.cluster.Shapes;
import tern.kernel.session.Call;
import tern.kernel.session.Client;

/// A test fixture: a cluster that is advanced, event by event, to the state that a test needs.
public record Fixture(Model model, Cluster cluster) {
  /// The first three ranks.
  public static final Rank R0 = new Rank(0);

  public static final Rank R1 = new Rank(1);
  public static final Rank R2 = new Rank(2);

  /// The dirfrags of the built-in shapes.
  public static final Dir ROOT = Dir.ROOT;

  public static final Dir A = new Dir("/a");
  public static final Dir B = new Dir("/a/b");
  public static final Dir C = new Dir("/a/b/c");

  /// The clients of the built-in shapes.
  public static final Client C1 = new Client("c1");

  public static final Client C2 = new Client("c2");

  private static final Budget PLENTY =
      new Budget(
          9,
          9,
          9,
          9,
          9,
          9,
          9,
          9,
          9,
          9,
          9,
          9,
          9,
          9,
          9,
          9,
          9,
          9,
          9,
          9,
          9,
          /* unmounts= */ 0,
          /* blacklists= */ 0,
          /* snapshots= */ 0,
          /* scatters= */ 0,
          /* lookups= */ 0,
          /* mkdirs= */ 0,
          /* repins= */ 0,
          /* lapses= */ 0);
  private static final int FAR = 200;

  /// Returns the initial state of a built-in shape, with the given repairs enabled.
  public static Fixture of(String shape, Repair... repairs) {
    var model = Model.of(Shapes.named(shape), PLENTY, TreeSet.of(repairs));
    return new Fixture(model, Cluster.initial(model));
  }

  /// Returns the initial state of a built-in shape whose budget also allows events of `kind`.
  public static Fixture allowing(Budget.Kind kind, String shape) {
    var model = Model.of(Shapes.named(shape), PLENTY.with(kind, 9), TreeSet.empty());
    return new Fixture(model, Cluster.initial(model));
  }

  /// Returns a copy whose further steps are those of Ceph Reef.
  public Fixture onReef() {
    return new Fixture(model.withReef(true), cluster);
  }

  /// Applies the events in order, and fails the test if one is disabled.
  public Fixture then(Event... events) {
    return Vector.of(events).foldLeft(this, Fixture::after);
  }

  private Fixture after(Event event) {
    return switch (cluster.apply(model, event)) {
      case Outcome.Happened(var next) -> new Fixture(model, next);
      case Outcome.Disabled(var guard) -> fail(event + " is disabled: " + guard);
    };
  }

  /// Repeatedly applies the first enabled event that is not optional, until a rank's state passes
  /// the test.
  public Fixture until(Rank r, Predicate<Mds> holds) {
    var scene = this;
    for (int i = 0; i < FAR; i++) {
      if (holds.test(scene.at(r))) {
        return scene;
      }
      scene = scene.after(scene.owed().head());
    }
    return fail("not reached: " + scene);
  }

  /// Applies events that are not optional until none is enabled.
  public Fixture rest() {
    var scene = this;
    for (var owed = scene.owed(); !owed.isEmpty(); owed = scene.owed()) {
      scene = scene.after(owed.head());
    }
    return scene;
  }

  private Vector<Event> owed() {
    return cluster
        .enabled(model)
        .filter(cluster::isOwed)
        .reject(Event.FindStaleExportFreeze.class::isInstance);
  }

  /// Returns a rank's state.
  public Mds at(Rank r) {
    return cluster.mds().get(r).get();
  }

  /// Returns a copy with a rank's state changed.
  public Fixture with(Rank r, UnaryOperator<Mds> change) {
    return new Fixture(
        model,
        new Cluster(
            cluster.mds().put(r, change.apply(at(r))),
            cluster.net(),
            cluster.maps(),
            cluster.monitor(),
            cluster.clients(),
            cluster.calls(),
            cluster.budget()));
  }

  /// Returns a copy with a client's state changed.
  public Fixture with(Client c, UnaryOperator<ClientState> change) {
    return new Fixture(
        model,
        new Cluster(
            cluster.mds(),
            cluster.net(),
            cluster.maps(),
            cluster.monitor(),
            cluster.clients().put(c, change.apply(at(c))),
            cluster.calls(),
            cluster.budget()));
  }

  /// Returns a copy with one more message from a client to a rank.
  public Fixture says(Client c, Rank r, Call.FromClient call) {
    var line = line(c, r);
    return lined(c, r, new Line(line.up().append(call), line.down()));
  }

  /// Returns a copy with one more message from a rank to a client.
  public Fixture tells(Rank r, Client c, Call call) {
    var line = line(c, r);
    return lined(c, r, new Line(line.up(), line.down().append(call)));
  }

  private Fixture lined(Client c, Rank r, Line line) {
    var calls = cluster.calls();
    return new Fixture(
        model,
        new Cluster(
            cluster.mds(),
            cluster.net(),
            cluster.maps(),
            cluster.monitor(),
            cluster.clients(),
            calls.put(c, calls.get(c).get().put(r, line)),
            cluster.budget()));
  }

  /// Returns a copy with one more message in flight between two ranks.
  public Fixture mail(Rank from, Rank to, Message message) {
    return new Fixture(
        model,
        new Cluster(
            cluster.mds(),
            Network.post(cluster.net(), from, Vector.of(new Effect.Send(to, message))),
            cluster.maps(),
            cluster.monitor(),
            cluster.clients(),
            cluster.calls(),
            cluster.budget()));
  }

  /// Returns a copy with one more pending MDS map at a rank.
  public Fixture published(Rank r, MdsMap map) {
    var maps = cluster.maps();
    return new Fixture(
        model,
        new Cluster(
            cluster.mds(),
            cluster.net(),
            maps.put(r, maps.get(r).get().append(map)),
            cluster.monitor(),
            cluster.clients(),
            cluster.calls(),
            cluster.budget()));
  }

  /// Returns a copy with another MDS map at the monitor.
  public Fixture standing(MdsMap map) {
    return new Fixture(
        model,
        new Cluster(
            cluster.mds(),
            cluster.net(),
            cluster.maps(),
            new Monitor(map, cluster.monitor().asked()),
            cluster.clients(),
            cluster.calls(),
            cluster.budget()));
  }

  /// Returns the messages in flight from one rank to another.
  public Vector<Message> channel(Rank from, Rank to) {
    return Network.channel(cluster.net(), from, to);
  }

  /// Returns the connection between a client and a rank.
  public Line line(Client c, Rank r) {
    return Calls.line(cluster.calls(), c, r);
  }

  /// Returns a client's state.
  public ClientState at(Client c) {
    return cluster.clients().get(c).get();
  }

  /// Returns the outcome of an event at its rank.
  public Transition step(Event.AtRank event) {
    return Kernel.step(model.rules(), at(event.r()), event, cluster.input(event));
  }

  /// Returns `m` with one more pending discover to rank `to`.
  public static Mds asking(Mds m, Rank to, Dir base, boolean wantsBaseDir, Dir want) {
    var before = m.discovers().getOrElse(to, Vector.empty());
    return m.withDiscovers(
        m.discovers().put(to, before.append(new PendingDiscover(base, wantsBaseDir, want))));
  }

  /// Returns the expected outcome of an event that happens, with the next state and the effects.
  public static Transition taken(Mds next, Effect... effects) {
    return new Transition.Taken(next, Vector.of(effects));
  }

  /// Returns the expected outcome of an event that fails an assertion.
  public static Transition died(Assertion assertion) {
    return new Transition.Died(assertion);
  }

  /// Returns the expected outcome of an event whose guard does not hold.
  public static Transition disabled(String guard) {
    return new Transition.Disabled(guard);
  }

  /// Returns the effect that sends a message to a client.
  public static Effect say(Client to, Call call) {
    return new Effect.Say(to, call);
  }

  /// Returns the effect that sends a message to a rank.
  public static Effect send(Rank to, Message message) {
    return new Effect.Send(to, message);
  }
}
