package tern.ceph.trace.format;

import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.List;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.describe.Phrases;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.cache.Dirfrag;
import tern.kernel.client.ClientState;
import tern.kernel.cluster.Cluster;
import tern.kernel.session.Client;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.ValuePath;

/// The lines above a diagram: the model, the participants, and how to read the notation.
public final class Legend {
  private Legend() {}

  /// Returns the legend of a trace.
  ///
  /// @param purpose the description of the model; may be empty
  public static List<String> of(TraceHeader head, String purpose, ValuePath behaviour) {
    var states = Vector.ofAll(KernelMachine.states(behaviour));
    var lines = new ArrayList<>(List.of(model(head, purpose)));
    if (states.isEmpty()) {
      lines.add(
          "The states of this trace do not match the kernel's, perhaps because the spec was edited. Each step lists the fields that change.");
      return lines;
    }
    lines.add(
        "Ranks r0, r1, ... are metadata servers. To migrate a subtree of directories, the exporter"
            + " freezes it, warns the bystanders (other ranks with a replica) and sends it to the"
            + " importer. Both journal the migration.");
    if (!states.head().clients().isEmpty()) {
      lines.add(
          "Clients c1, ... need a cap to use a file: a permission from the authority of the file's"
              + " directory. Caps migrate with the directory, and both ranks notify the client. "
              + capsOfClients(states.head()).mkString(" "));
    }
    var ranks = states.flatMap(state -> state.mds().values());
    var exports = ranks.flatMap(Legend::exports);
    lines.add(
        owners(states.head())
            + (exports.isEmpty()
                ? ""
                : exports.distinct().mkString(" In this trace, ", ", ", ".")));
    lines.add(
        "Notation: ● is a step, and ──▶ the message that it receives. ExportDir(r0, ...) is an action"
            + " of r0; t1 numbers an export attempt. The authority (owner) of a directory is (0): r0;"
            + " (0,1): r0 or r1, during a migration; (0,0): r0, which has frozen it;"
            + (ranks.exists(mds -> mds.incarnation() > 1) ? " (?): unknown;" : "")
            + " inherited: the same as its parent's.");
    return lines;
  }

  /// Returns the short form of the legend, which has only the model and the initial state.
  public static List<String> brief(TraceHeader head, ValuePath behaviour) {
    var start = KernelMachine.states(new ValuePath(behaviour.initial(), List.of()));
    return start.isEmpty()
        ? of(head, /* purpose= */ "", behaviour)
        : List.of(
            model(head, /* purpose= */ "").replaceFirst("\\.?$", ". ") + start(start.getFirst()),
            "Add --verbose for a legend and an explanation of each step.");
  }

  /// Describes who owns each dirfrag, and who holds replicas and caps, at the start of a trace.
  public static String start(Cluster state) {
    return capsOfClients(state).prepend(owners(state)).mkString(" ");
  }

  private static List<String> exports(Mds mds) {
    var exports = new ArrayList<String>();
    mds.exports()
        .forEach((dir, export) ->
            exports.add("r" + mds.rank() + " exports " + dir + " to r" + export.peer()));
    return exports;
  }

  /// Returns one sentence for each client, which lists its caps.
  private static Vector<String> capsOfClients(Cluster state) {
    var clients = state.clients();
    return clients.keySet().toVector().map(client -> caps(client, clients.get(client).get()));
  }

  private static String caps(Client client, ClientState state) {
    var caps = new ArrayList<String>();
    for (var dir : state.caps().keySet()) {
      for (var issuer : state.caps().get(dir).get().keySet()) {
        caps.add("a cap on the file in " + dir + " from r" + issuer);
      }
    }
    return client + " starts with " + (caps.isEmpty() ? "no cap" : Phrases.and(caps)) + ".";
  }

  private static String model(TraceHeader head, String purpose) {
    if (ExplainedTrace.hasOwnTree(head)) {
      return "A trace with its own directory tree, " + ExplainedTrace.inForce(head).words() + ".";
    }
    var line =
        new StringBuilder(
            head.model() == null ? "A trace of the migration protocol" : "Model " + head.model());
    if (head.protocol() != null) {
      line.append(", ").append(ExplainedTrace.inForce(head).words());
    }
    head.set().forEach((name, value) -> line.append(", ").append(name).append(" = ").append(value));
    return purpose.isEmpty() ? line.toString() : line + ": " + purpose;
  }

  /// Lists the dirfrags that each rank owns, and the ranks that hold a replica of each. Replicas of
  /// the root directory are omitted.
  private static String owners(Cluster state) {
    var parts = new ArrayList<String>();
    var ranks = state.mds().values();
    for (var mds : ranks.filter(it -> it.cache().values().exists(Dirfrag::auth))) {
      parts.add("r" + mds.rank() + " owns " + owned(mds).mkString(" and "));
    }
    for (var dir : ranks.flatMap(Legend::owned).distinct().sorted().remove(Dir.ROOT)) {
      var holders = ranks.filter(mds -> mds.holds(dir) && !mds.dirfrag(dir).auth());
      if (!holders.isEmpty()) {
        var names = holders.map(mds -> "r" + mds.rank()).mkString(" and ");
        parts.add(names + (holders.size() == 1 ? " holds" : " hold") + " a replica of " + dir);
      }
    }
    return "At the start, " + String.join("; ", parts) + ".";
  }

  private static Vector<Dir> owned(Mds mds) {
    return mds.cache().filterValues(Dirfrag::auth).keySet().toVector();
  }
}
