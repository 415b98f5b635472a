package tern.ceph.fuzz.generated;

import java.util.List;
import java.util.Optional;
import tern.ceph.fuzz.ClusterTarget;
import tern.checker.engine.Strategy;
import tern.engine.fuzz.Campaign;
import tern.engine.fuzz.CampaignSettings;
import tern.engine.shrink.Shrinker;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shape;

/// Reproduces a violation of a large generated cluster in a small model. The large cluster consists
/// of many identical subtrees, called projects (see [ClusterSize]); the small model has one project
/// and a few ranks. Most violations also occur in the small model, in few steps.
final class SmallReproducer {
  private static final long EVENTS = 150_000;
  private static final int RANKS = 4;
  private static final int EXPORTS = 3;

  /// The directories that may migrate in the small model, in the order in which they are tried.
  enum Migrations {
    /// Only one directory inside the project.
    SINGLE,
    /// That directory, and the project's top directory.
    NESTED
  }

  private SmallReproducer() {}

  /// Searches briefly for a violation of the property `name`, by fuzzing a small version of the
  /// model `large`. Returns a reduced trace, or empty if no violation is found.
  static Optional<List<Event>> find(Model large, String name, Migrations migrations) {
    var target = ClusterTarget.seeking(model(large, migrations), name);
    return new Campaign(target.subject(), CampaignSettings.of(0, EVENTS, Strategy.GUIDED), null)
        .first(hit -> hit.name().equals(name))
        .map(hit -> {
          var shrinker = new Shrinker(target.subject(), name, hit.schedule(), _ -> true);
          shrinker.shrink(Shrinker.DEFAULT_STATES);
          return target.events(shrinker.schedule());
        });
  }

  private static Model model(Model large, Migrations migrations) {
    int ranks = Math.min(RANKS, large.shape().ranks());
    var all =
        new ClusterSize(ranks, 3 * ranks + 1, Math.min(2, large.shape().clients().size())).shape();
    var wishes =
        all.exports()
            .filter(it ->
                Slice.home(it.dir()).equals(ClusterSize.home(1))
                    && (migrations == Migrations.NESTED || !all.parent().containsValue(it.dir())));
    var budget = Budget.NONE;
    for (var kind : Budget.Kind.values()) {
      budget =
          budget.with(
              kind, Math.min(large.bounds().left(kind), kind == Budget.Kind.EXPORTS ? EXPORTS : 1));
    }
    // Drop the other projects, which would use up the budgets.
    var dirs =
        all.parent()
            .filterKeys(d -> d.equals(Dir.ROOT) || Slice.home(d).equals(ClusterSize.home(1)));
    var shape =
        Shape.plain(ranks, dirs, all.owner().filterKeys(dirs::containsKey), all.holds(), wishes)
            .withClients(all.clients().filterValues(it -> it.caps().forAll(dirs::containsKey)));
    return Model.of(shape, large.kills(), budget, large.repairs()).withReef(large.reef());
  }
}
