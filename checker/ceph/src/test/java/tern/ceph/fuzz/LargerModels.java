package tern.ceph.fuzz;

import io.vavr.collection.TreeSet;
import java.util.SplittableRandom;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.Rules;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shape;

/// Draws models in which a trace that has spent its budgets can go on.
public final class LargerModels {
  private LargerModels() {}

  /// Allows every export, three more of them, and two more of some other optional steps. May also
  /// switch to Reef.
  public static Model of(Model model, SplittableRandom random) {
    var budget = model.bounds().with(Kind.EXPORTS, model.bounds().exports() + 3);
    for (var kind : Kind.values()) {
      budget = random.nextInt(5) == 0 ? budget.with(kind, budget.left(kind) + 2) : budget;
    }
    budget =
        budget
            .with(Kind.STANDBYS, Math.max(budget.standbys(), budget.failures()))
            .with(Kind.DRAINS, Math.max(budget.drains(), 3 * budget.stops()));
    return Model.of(withAllExports(model.shape()), model.kills(), budget, model.repairs())
        .withReef(model.reef() || random.nextBoolean());
  }

  private static Shape withAllExports(Shape shape) {
    var ranks = TreeSet.range(0, shape.ranks()).map(Rank::new);
    var dirs = shape.parent().keySet().remove(Dir.ROOT);
    var exports =
        ranks.flatMap(r -> dirs.flatMap(d -> ranks.remove(r).map(q -> new Rules.Wish(r, d, q))));
    return Shape.plain(shape.ranks(), shape.parent(), shape.owner(), shape.holds(), exports)
        .withCaps(shape.caps())
        .withClients(shape.clients())
        .withUntargeted(shape.untargeted())
        .withUncommitted(shape.uncommitted())
        .withRequests(shape.requests())
        .withSettings(shape.settings())
        .withSizing(shape.sizing());
  }
}
