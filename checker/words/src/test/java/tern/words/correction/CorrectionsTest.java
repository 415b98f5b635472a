package tern.words.correction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.cache.PendingDiscover;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shapes;
import tern.words.story.Actions;

/// Checks the corrections for which no built-in model has a short older trace. `OlderTracesTest`
/// checks the others.
final class CorrectionsTest {
  private static final Rank R0 = new Rank(0);
  private static final Rank R1 = new Rank(1);

  private static Model model(String shape, Budget bounds) {
    return Model.of(Shapes.named(shape), bounds, TreeSet.empty());
  }

  private static Optional<Correction> cause(Corrections corrections, Cluster state, Event event) {
    return corrections
        .explain(state, Actions.call(event), _ -> List.of())
        .map(Attribution::correction);
  }

  @Test
  void aPendingDiscoverForbidsTheTrimOfItsBase() {
    var model = model("one", Budget.NONE.with(Budget.Kind.TRIMS, 1));
    var c = Cluster.initial(model);
    var asks = TreeMap.of(R0, Vector.of(new PendingDiscover(Dir.ROOT, false, new Dir("/a"))));
    var ranks = c.mds().put(R1, c.mds().get(R1).get().withDiscovers(asks));
    var state =
        new Cluster(ranks, c.net(), c.maps(), c.monitor(), c.clients(), c.calls(), c.budget());
    var trim = new Event.TrimDirfrag(R1, Dir.ROOT);
    assertEquals(
        Optional.of(Correction.PENDING_DISCOVERS), cause(new Corrections(model, 0), state, trim));
    assertEquals(Optional.empty(), cause(new Corrections(model, 1), state, trim));
    assertEquals(
        Optional.empty(),
        cause(new Corrections(model, 0), state, new Event.TrimDirfrag(R0, Dir.ROOT)));
  }

  @Test
  void aSessionThatItsClientDoesNotKnowEndsARest() {
    var model = model("clientKnown", Budget.NONE);
    var c = Cluster.initial(model);
    var clients = Cluster.initial(model("client", Budget.NONE)).clients(); // no session with r1
    var state =
        new Cluster(c.mds(), c.net(), c.maps(), c.monitor(), clients, c.calls(), c.budget());
    var corrections = new Corrections(model, 0);
    assertEquals(
        Optional.of(Correction.UNKNOWN_SESSION),
        corrections.explainUnrest(state, "").map(Attribution::correction));
    assertEquals(Optional.empty(), corrections.explainUnrest(c, ""));
  }
}
