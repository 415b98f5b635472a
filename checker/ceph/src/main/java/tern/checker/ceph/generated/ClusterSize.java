package tern.checker.ceph.generated;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tern.checker.binding.report.Units;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.Rules.Wish;
import tern.kernel.Settings;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Shape;
import tern.kernel.session.Client;

/// The dimensions of a generated cluster.
///
/// Each rank owns a home directory `/hN`. A home is filled with subtrees `/hN/pM`, called projects,
/// of ten directories each. Only the first few projects of a home can migrate. Each of those
/// projects also contains one directory that can migrate on its own. Migrations take place among
/// the home's owner and the next two ranks. Each client holds a cap in a project that can migrate.
public record ClusterSize(int ranks, int directories, int clients) {
  private static final int PROJECT = 10;
  private static final int BUSY = 8;
  private static final Pattern NAME = Pattern.compile("cluster-(\\d{1,9})-(\\d{1,9})-(\\d{1,9})");

  public ClusterSize {
    Units.within("--ranks", ranks, 2, 256);
    Units.within("--directories", directories, 2 * ranks + 1, 1_000_000);
    Units.within("--clients", clients, 0, 10_000);
  }

  /// Parses a model name such as `cluster-5-97-6`; returns empty for any other kind of name.
  public static Optional<ClusterSize> named(String model) {
    var name = NAME.matcher(model);
    return name.matches()
        ? Optional.of(
            new ClusterSize(
                Integer.parseInt(name.group(1)),
                Integer.parseInt(name.group(2)),
                Integer.parseInt(name.group(3))))
        : Optional.empty();
  }

  /// Returns the model name, `cluster-RANKS-DIRECTORIES-CLIENTS`.
  @Override
  public String toString() {
    return "cluster-%s-%s-%s".formatted(ranks, directories, clients);
  }

  /// Returns the default limits on the events of a generated cluster. The kinds in
  /// `Workload.FREQUENT`, such as exports, are practically unlimited; all other kinds are
  /// forbidden.
  public static Budget budgets() {
    var budget = Budget.NONE;
    for (var kind : Workload.FREQUENT) {
      budget = budget.with(kind, Integer.MAX_VALUE);
    }
    return budget;
  }

  public Shape shape() {
    TreeMap<Dir, Dir> parent = TreeMap.of(Dir.ROOT, Dir.NONE);
    TreeMap<Dir, Rank> owner = TreeMap.of(Dir.ROOT, Rank.ROOT);
    var wishes = new ArrayList<Wish>();
    for (int r = 0; r < ranks; r++) {
      var home = home(r);
      parent = parent.put(home, Dir.ROOT);
      owner = r == 0 ? owner : owner.put(home, new Rank(r));
      var project = home;
      for (int i = 0; i < inHome(r); i++) {
        boolean first = i % PROJECT == 0;
        var dir = first ? project(r, i / PROJECT) : new Dir(project.path() + "/" + i % PROJECT);
        parent = parent.put(dir, first ? home : project);
        project = first ? dir : project;
        if (i / PROJECT < BUSY && i % PROJECT < 2) {
          addWishes(r, dir, wishes);
        }
      }
    }
    var exports = TreeSet.ofAll(wishes);
    return new Shape(
        ranks,
        parent,
        owner,
        TreeMap.empty(),
        exports,
        TreeSet.empty(),
        holdings(),
        TreeSet.empty(),
        TreeSet.empty(),
        TreeSet.empty(),
        Settings.NONE,
        Shape.Sizing.none(parent));
  }

  private int inHome(int r) {
    int all = directories - 1 - ranks;
    return all / ranks + (r < all % ranks ? 1 : 0);
  }

  static Dir home(int r) {
    return new Dir("/h" + r);
  }

  private static Dir project(int r, int number) {
    return new Dir("/h" + r + "/p" + number);
  }

  private void addWishes(int r, Dir dir, List<Wish> wishes) {
    int peers = Math.min(3, ranks);
    for (int from = r; from < r + peers; from++) {
      for (int to = r; to < r + peers; to++) {
        if (from != to) {
          wishes.add(new Wish(new Rank(from % ranks), dir, new Rank(to % ranks)));
        }
      }
    }
  }

  private TreeMap<Client, Shape.Holding> holdings() {
    TreeMap<Client, Shape.Holding> all = TreeMap.empty();
    for (int c = 0; c < clients; c++) {
      int r = c % ranks;
      var dir = project(r, c / ranks % Math.min(BUSY, Math.ceilDiv(inHome(r), PROJECT)));
      all =
          all.put(
              new Client("c" + (c + 1)),
              new Shape.Holding(TreeSet.of(dir), TreeSet.of(new Rank(r)), TreeMap.empty()));
    }
    return all;
  }
}
