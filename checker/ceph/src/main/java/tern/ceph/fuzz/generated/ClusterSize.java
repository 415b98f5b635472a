package tern.ceph.fuzz.generated;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tern.binding.report.Units;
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
  private static final int PROJECT_SIZE = 10;
  private static final int MIGRATING_PROJECTS = 8;

  /// The directories of such a project that can migrate: its top, and the first one inside it.
  private static final int MIGRATING_PER_PROJECT = 2;

  /// The number of ranks among which the directories of one home migrate.
  private static final int PEERS = 3;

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
      for (int i = 0; i < inHome(r); i++) {
        int number = i / PROJECT_SIZE;
        int position = i % PROJECT_SIZE;
        var project = project(r, number);
        // A project is its top directory, at position 0, with all the others directly inside it.
        var dir = position == 0 ? project : new Dir(project.path() + "/" + position);
        parent = parent.put(dir, position == 0 ? home : project);
        if (number < MIGRATING_PROJECTS && position < MIGRATING_PER_PROJECT) {
          wishes.addAll(exportsOf(r, dir));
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

  /// Returns the number of directories inside the home of rank `r`. All directories except the root
  /// and the homes are shared out evenly.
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

  /// Returns the possible exports of a directory in the home of rank `r`.
  private List<Wish> exportsOf(int r, Dir dir) {
    var wishes = new ArrayList<Wish>();
    int peers = Math.min(PEERS, ranks);
    for (int from = r; from < r + peers; from++) {
      for (int to = r; to < r + peers; to++) {
        if (from != to) {
          wishes.add(new Wish(new Rank(from % ranks), dir, new Rank(to % ranks)));
        }
      }
    }
    return wishes;
  }

  /// Deals the clients out to the homes in turn, and within a home to its migrating projects.
  private TreeMap<Client, Shape.Holding> holdings() {
    TreeMap<Client, Shape.Holding> all = TreeMap.empty();
    for (int c = 0; c < clients; c++) {
      int r = c % ranks;
      int projects = Math.min(MIGRATING_PROJECTS, Math.ceilDiv(inHome(r), PROJECT_SIZE));
      var dir = project(r, (c / ranks) % projects);
      all =
          all.put(
              new Client("c" + (c + 1)),
              new Shape.Holding(TreeSet.of(dir), TreeSet.of(new Rank(r)), TreeMap.empty()));
    }
    return all;
  }
}
