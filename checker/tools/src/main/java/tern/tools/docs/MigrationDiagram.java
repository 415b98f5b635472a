package tern.tools.docs;

import io.vavr.collection.TreeSet;
import tern.ceph.model.phases.PhaseMachine;
import tern.ceph.model.phases.Role;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shapes;

/// Runs one migration on the kernel, and draws it as a Mermaid sequence diagram.
final class MigrationDiagram {
  private static final Dir DIR = new Dir("/a");

  private MigrationDiagram() {}

  static String mermaid() {
    var shape = Shapes.named("one");
    var withoutLookUp = shape.withHolds(shape.holds().put(rank(Role.IMPORTER), TreeSet.of(DIR)));
    var model = Model.of(withoutLookUp, Budget.NONE.with(Budget.Kind.EXPORTS, 1), TreeSet.empty());
    var text = new StringBuilder("```mermaid\nsequenceDiagram\n");
    for (var state = Cluster.initial(model); !state.steps(model).isEmpty(); ) {
      var next = state.steps(model).head().next();
      draw(Role.EXPORTER, Role.IMPORTER, state, next, text);
      draw(Role.IMPORTER, Role.EXPORTER, state, next, text);
      state = next;
    }
    return text.append("```\n").toString();
  }

  private static void draw(
      Role role, Role peer, Cluster before, Cluster after, StringBuilder text) {
    var was = before.rank(rank(role));
    var is = after.rank(rank(role));
    var phase = role.phase(is, DIR);
    if (was.durable().containsKey(DIR) && !is.durable().containsKey(DIR)) {
      text.append("  Note over %s,%s: COMMIT: the export is journaled\n".formatted(role, peer));
    } else if (!phase.equals(role.phase(was, DIR))) {
      text.append(
          "  Note over %s: %s\n".formatted(role, phase.equals(PhaseMachine.NONE) ? "done" : phase));
    }
    after
        .channel(rank(role), rank(peer))
        .drop(before.channel(rank(role), rank(peer)).size())
        .forEach(it ->
            text.append("  %s->>%s: %s\n".formatted(role, peer, it.getClass().getSimpleName())));
  }

  private static Rank rank(Role role) {
    return new Rank(role == Role.EXPORTER ? 0 : 1);
  }
}
