package tern.ceph.causes;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import tern.ceph.codec.SmallModel;
import tern.ceph.fuzz.CrashAim;
import tern.ceph.fuzz.LazyWalk;
import tern.ceph.fuzz.RandomModel;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.kernel.Event;
import tern.kernel.Repair;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Draws models as `tern fuzz --swarm --protocol sound` does, half of them with Reef, and walks on
/// them.
final class Walks {
  private static final ModelFile BASE =
      ModelFile.find(SmallModel.SPEC.resolve("models"), RandomModel.BASE);

  /// The steps after which a walk takes only fair steps, and those after which it is given up.
  private static final int FREE_STEPS = 250;

  private static final int MAX_STEPS = 1_000;

  private final SplittableRandom random;
  private final List<Repair> without;
  private final CrashAim aim = new CrashAim();

  /// One step of a cluster.
  record Move(Cluster before, Event event, Cluster after) {}

  /// Some walks from the initial state of one model.
  record Sample(Model model, List<List<Move>> walks) {}

  Walks(SplittableRandom random, List<Repair> without) {
    this.random = random;
    this.without = without;
  }

  /// Draws a model, and takes `count` walks on it.
  Sample next(int count) {
    boolean aims = random.nextInt(3) == 0;
    long seed = random.nextLong();
    var drawn = aims ? RandomModel.dense(seed) : RandomModel.wide(seed);
    var sound = drawn.over(BASE, BASE.changed(List.of(), Protocol.SOUND, List.of()), Set.of());
    var model = sound.repairedBy(sound.repairs().removeAll(without)).withReef(random.nextBoolean());
    var walks = new ArrayList<List<Move>>();
    for (int i = 0; i < count; i++) {
      walks.add(moves(new LazyWalk(model, Cluster.initial(model), random, aims ? aim : null)));
    }
    return new Sample(model, walks);
  }

  private static List<Move> moves(LazyWalk walk) {
    var moves = new ArrayList<Move>();
    while (moves.size() < MAX_STEPS) {
      var before = walk.state();
      boolean moved =
          moves.size() < FREE_STEPS ? walk.takeAny() || walk.takeOptional() : walk.takeFair();
      if (!moved) {
        break;
      }
      moves.add(new Move(before, walk.events().getLast(), walk.state()));
    }
    return moves;
  }
}
