package tern.checker.explore;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Link;
import tern.kernel.Input;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Calls;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Monitor;
import tern.kernel.session.Call;
import tern.kernel.session.Client;

/// Assembles the kernel's [Cluster] from the nodes and channels of a [ClusterSystem].
final class ClusterAssembler {
  private final Cluster initial;
  private final List<Rank> ranks;
  private final List<Link> links;
  private final ClientLinks clientLinks;

  /// One object for each budget, so that a converter of states recognises it.
  private final Map<List<Integer>, Budget> budgets = new ConcurrentHashMap<>();

  /// Creates an assembler.
  ///
  /// @param initial the initial state, which supplies the keys of all maps, and the empty channels
  /// @param ranks the ranks, in the order of their node indices
  /// @param links the channels, in the order of their indices
  ClusterAssembler(Cluster initial, List<Rank> ranks, List<Link> links, ClientLinks clientLinks) {
    this.initial = initial;
    this.ranks = ranks;
    this.links = links;
    this.clientLinks = clientLinks;
  }

  /// Returns the state with these nodes, these contents of the channels, and this remaining budget.
  Cluster assemble(List<Member> nodes, List<List<Input>> contents, List<Integer> budget) {
    TreeMap<Rank, Mds> mds = TreeMap.empty();
    @Nullable Monitor monitor = null;
    var clients = initial.clients();
    for (var node : nodes) {
      switch (node) {
        case Member.AtRank at -> mds = mds.put(at.mds().rank(), at.mds());
        case Member.AtMonitor at -> monitor = at.monitor();
        case Member.AtClient at -> clients = clients.put(at.client(), at.state());
      }
    }
    var net = initial.net();
    var maps = initial.maps();
    for (int i = 0; i < clientLinks.first(); i++) {
      if (contents.get(i).isEmpty()) {
        continue;
      }
      var to = ranks.get(links.get(i).to());
      if (links
          .get(i)
          .skips()) { // only the monitor's channels, which carry MDS maps, may be skipped
        maps = maps.put(to, Vector.ofAll(contents.get(i)).map(ClusterAssembler::map));
      } else {
        var from = ranks.get(links.get(i).from());
        var content = Vector.ofAll(contents.get(i)).map(ClusterAssembler::message);
        net = net.put(from, net.get(from).get().put(to, content));
      }
    }
    return new Cluster(
        mds,
        net,
        maps,
        Objects.requireNonNull(monitor),
        clients,
        calls(contents),
        budgets.computeIfAbsent(List.copyOf(budget), Budgets::of));
  }

  private TreeMap<Client, TreeMap<Rank, Calls.Line>> calls(List<List<Input>> contents) {
    var calls = initial.calls();
    for (var client : initial.calls()) {
      var c = client._1;
      for (var r : ranks) {
        var up = contents.get(clientLinks.up(c, r));
        var down = contents.get(clientLinks.down(c, r));
        if (!up.isEmpty() || !down.isEmpty()) {
          calls = calls.put(c, calls.get(c).get().put(r, new Calls.Line(said(up), said(down))));
        }
      }
    }
    return calls;
  }

  private static Vector<Call> said(List<Input> content) {
    return Vector.ofAll(content).map(input -> ((Input.Said) input).call());
  }

  private static Message message(Input input) {
    return ((Input.Mail) input).message();
  }

  private static MdsMap map(Input input) {
    return ((Input.Published) input).map();
  }
}
