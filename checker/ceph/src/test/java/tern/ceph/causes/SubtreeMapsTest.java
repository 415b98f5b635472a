package tern.ceph.causes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vavr.Tuple;
import io.vavr.collection.List;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Rules;
import tern.kernel.Step;
import tern.kernel.bystander.Believe;
import tern.kernel.cache.Authority;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Dirfrag;
import tern.kernel.cache.Tree;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shape;
import tern.kernel.importing.Import;
import tern.kernel.recovery.Claims;
import tern.kernel.recovery.Rejoins;
import tern.testing.Sharded;

/// Crosses every subtree map of every small tree with every region that a notification, a claim or
/// a reported import can name. None of these may change a dirfrag whose authority names the rank,
/// or add one, except that a claim settles an ambiguous import as in `ManyMigrations`.
final class SubtreeMapsTest {
  private static final Rank SELF = new Rank(0);
  private static final Rank P = new Rank(1);
  private static final Rank Q = new Rank(2);
  private static final TreeSet<Repair> ALL = TreeSet.of(Repair.values());
  private static final List<DirAuth> PAIRS =
      List.of(
          DirAuth.UNDEF,
          DirAuth.sole(SELF),
          DirAuth.sole(P),
          DirAuth.sole(Q),
          new DirAuth(P, Q),
          new DirAuth(SELF, SELF),
          new DirAuth(SELF, P),
          new DirAuth(P, SELF));

  /// The pairs that a recovering rank can have, from its journal and from earlier claims.
  private static final List<DirAuth> REPLAYED =
      PAIRS.reject(DirAuth::isAmbiguous).append(DirAuth.INHERIT).append(new DirAuth(SELF, SELF));

  /// For each kind of hearsay, the first case in which it changes what the rank owns.
  private final Map<String, String> violations = new HashMap<>();

  /// The number of cases that did not abort.
  private int checked;

  /// The outcomes of the ambiguous imports in those cases.
  private final Set<String> outcomes = new HashSet<>();

  /// The receivers that get each subtree map.
  private Set<Receiver> receivers = Set.of(Receiver.values());

  private enum Receiver {
    /// An active rank without imports.
    IDLE,
    /// An active rank whose acknowledged imports from `P` are ambiguous.
    IMPORTING,
    /// A recovering rank with replayed imports, which awaits the claims of `P` and `Q`.
    RECOVERING,
    /// A recovering rank with replayed imports, which awaits only the claim of `P`.
    LAST_CLAIM
  }

  @Test
  @Tag("exhaustive")
  void aClaimSettlesImportsOnlyAsTheDesignAllows() {
    cross(trees(3), ALL);
    assertEquals(Map.of(), violations);
    assertEquals(
        Set.of(
            "IMPORTING loses",
            "IMPORTING keeps",
            "RECOVERING loses",
            "LAST_CLAIM loses",
            "LAST_CLAIM keeps"),
        outcomes);
  }

  @Test
  void noHearsayChangesOwnSubtreesAmongThreeDirfrags() {
    receivers = Set.of(Receiver.IDLE);
    cross(trees(3), ALL);
    assertEquals(Map.of(), violations);
    assertTrue(checked > 10_000, () -> checked + " cases");
  }

  static List<TreeMap<Dir, Dir>> treesOfFour() {
    return trees(4);
  }

  @ParameterizedTest
  @MethodSource("treesOfFour")
  @Tag("exhaustive")
  @Sharded(5)
  void noHearsayChangesOwnSubtreesAmongFourDirfrags(TreeMap<Dir, Dir> tree) {
    cross(List.of(tree), ALL);
    assertEquals(Map.of(), violations);
  }

  @Test
  @Tag("exhaustive")
  void withoutTheGuardEachKindOfHearsayDoes() {
    receivers = Set.of(Receiver.IDLE);
    cross(trees(3), ALL.remove(Repair.KeepOwnSubtrees));
    assertEquals(Set.of("notification", "claim", "reported import"), violations.keySet());
  }

  private void cross(List<TreeMap<Dir, Dir>> trees, TreeSet<Repair> repairs) {
    for (var parents : trees) {
      var shape =
          Shape.plain(3, parents, TreeMap.of(Dir.ROOT, SELF), TreeMap.empty(), TreeSet.empty());
      var model = Model.of(shape, Budget.NONE, repairs);
      var initial = Cluster.initial(model).mds().get(SELF).get();
      // Another rank is rejoining, so that this rank applies the imports that have been reported.
      var m =
          initial
              .withCache(TreeMap.empty())
              .withMap(initial.map().withState(P, MdsMap.State.REJOIN))
              .withRecovery(initial.recovery().withRecoverySet(TreeSet.of(P, Q)));
      crossMaps(model.rules(), m, parents.keySet().toList());
    }
  }

  private static List<TreeMap<Dir, Dir>> trees(int size) {
    return trees(TreeMap.of(Dir.ROOT, Dir.NONE), Dir.ROOT, size);
  }

  /// Returns the trees of this size that extend `parents`, whose newest dirfrag is `last`.
  private static List<TreeMap<Dir, Dir>> trees(TreeMap<Dir, Dir> parents, Dir last, int size) {
    if (parents.size() == size) {
      return List.of(parents);
    }
    return List.ofAll(Tree.of(parents).path(last))
        .flatMap(above -> {
          var prefix = above.equals(Dir.ROOT) ? "/" : above.path() + "/";
          var d = new Dir(prefix + (char) ('a' + parents.size() - 1));
          return trees(parents.put(d, above), d, size);
        });
  }

  /// Gives each dirfrag in `rest` every authority, or leaves it out of the cache.
  private void crossMaps(Rules rules, Mds m, List<Dir> rest) {
    if (rest.isEmpty()) {
      receivers.forEach(it -> crossReceiver(it, Step.begin(rules, m)));
      return;
    }
    var d = rest.head();
    var above = Authority.inodeAuthority(rules.tree(), m, d);
    for (var pair : d.equals(Dir.ROOT) ? PAIRS : PAIRS.prepend(DirAuth.INHERIT)) {
      boolean auth = (pair.equals(DirAuth.INHERIT) ? above : pair).first().equals(SELF);
      var dirfrag = auth ? Dirfrag.auth(pair, TreeMap.empty()) : Dirfrag.replica(pair, 1);
      crossMaps(rules, m.withCache(m.cache().put(d, dirfrag)), rest.tail());
    }
    if (!above.first().equals(SELF)) {
      crossMaps(rules, m, rest.reject(x -> rules.tree().isWithin(x, d)));
    }
  }

  private void crossReceiver(Receiver receiver, Step idle) {
    if (receiver == Receiver.IDLE) {
      crossHearsay(idle, P);
    } else if (receiver == Receiver.IMPORTING) {
      var t = withAmbiguous(idle, new DirAuth(SELF, P));
      if (!t.mds().ambiguousImports().isEmpty()) {
        var importing = t.mds().ambiguousImports().keySet().foldLeft(t, SubtreeMapsTest::acking);
        crossHearsay(awaiting(importing, P, Q), Q);
        crossClaims(receiver, awaiting(importing, P, Q));
      }
    } else if (idle.mds().cache().values().forAll(f -> REPLAYED.contains(f.dirAuth()))) {
      var t =
          withAmbiguous(idle, new DirAuth(SELF, SELF))
              .with(m -> m.withMap(m.map().withState(SELF, MdsMap.State.RESOLVE)));
      crossClaims(receiver, receiver == Receiver.RECOVERING ? awaiting(t, P, Q) : awaiting(t, P));
    }
  }

  /// Makes each subtree with this pair an ambiguous import. The root never migrates.
  private static Step withAmbiguous(Step t, DirAuth pair) {
    var roots = t.mds().cache().remove(Dir.ROOT).filterValues(f -> f.dirAuth().equals(pair));
    return t.with(m ->
        m.withAmbiguousImports(roots.map((d, _) -> Tuple.of(d, Authority.bounds(t.tree(), m, d)))));
  }

  private static Step acking(Step t, Dir d) {
    var bounds = Authority.bounds(t.tree(), t.mds(), d);
    var entry = new Import.Acking(P, 1, bounds, TreeSet.empty(), TreeMap.empty(), TreeMap.empty());
    return t.with(m -> m.withImport(d, entry))
        .foldDown(
            bounds, (x, b) -> x.with(m -> m.withDirfrag(b, f -> f.flag(Dirfrag.Flag.IMPORTBOUND))))
        .foldDown(
            Authority.region(t.tree(), t.mds(), d),
            (x, y) -> x.with(m -> m.withDirfrag(y, f -> f.withFreeze(d, true))));
  }

  private static Step awaiting(Step t, Rank... ranks) {
    return t.with(m -> m.withRecovery(m.recovery().withResolveGather(TreeSet.of(ranks))));
  }

  /// Lets `P` claim each region, or report it as its own ambiguous import.
  private void crossClaims(Receiver receiver, Step t) {
    for (var d : t.mds().cache().keySet()) {
      for (var bounds : allBounds(t.tree(), d)) {
        var region = TreeMap.of(d, bounds);
        checkClaim(
            receiver,
            t,
            new Message.MMDSResolve(region, TreeMap.empty()),
            RankStep.covered(t.tree(), d, bounds));
        checkClaim(receiver, t, new Message.MMDSResolve(TreeMap.empty(), region), TreeSet.empty());
      }
    }
  }

  /// Checks the design's actions `Learn` and `EndResolve` for each dirfrag of an ambiguous import:
  /// the rank loses it if it is claimed, and keeps it once nobody else can claim it.
  private void checkClaim(
      Receiver receiver, Step before, Message.MMDSResolve resolve, TreeSet<Dir> claimed) {
    var after = Claims.handleResolve(before, P, resolve);
    if (!after.goesOn()) {
      return;
    }
    var expected = pairs(before);
    for (var ambiguous : before.mds().ambiguousImports()) {
      for (var d : RankStep.covered(before.tree(), ambiguous._1, ambiguous._2)) {
        if (claimed.contains(d)) {
          expected = expected.remove(d);
          outcomes.add(receiver + " loses");
        } else if (receiver != Receiver.RECOVERING) {
          expected = expected.put(d, DirAuth.sole(SELF));
          outcomes.add(receiver + " keeps");
        }
      }
    }
    if (!expected.equals(pairs(after))) {
      report("claim at " + receiver, before, after);
    }
  }

  private static TreeMap<Dir, DirAuth> pairs(Step t) {
    return own(t).map((d, _) -> Tuple.of(d, Authority.authorityOf(t.tree(), t.mds(), d)));
  }

  private void crossHearsay(Step t, Rank claimant) {
    for (var d : t.mds().cache().keySet()) {
      var old = Authority.authorityOf(t.tree(), t.mds(), d);
      for (var bounds : allBounds(t.tree(), d)) {
        for (var pair : List.of(DirAuth.sole(Q), new DirAuth(P, Q), new DirAuth(P, SELF))) {
          var notification = new Message.MExportDirNotify(d, 1, false, old, pair, bounds);
          check("notification", t, Believe.handleExportNotify(t, P, notification));
        }
        var region = TreeMap.of(d, bounds);
        var resolve = new Message.MMDSResolve(region, TreeMap.empty());
        check("claim", t, Claims.handleResolve(t, claimant, resolve));
        var reported = t.mds().recovery().withOtherAmbiguousImports(TreeMap.of(Q, region));
        check(
            "reported import", t, Rejoins.rejoinSendRejoins(t.with(m -> m.withRecovery(reported))));
      }
    }
  }

  /// Returns each set of bounds that a subtree at `d` can have.
  private static List<TreeSet<Dir>> allBounds(Tree tree, Dir d) {
    return tree.childrenOf(d)
        .foldLeft(
            List.of(TreeSet.<Dir>empty()),
            (all, x) ->
                allBounds(tree, x).prepend(TreeSet.of(x)).flatMap(it -> all.map(it::addAll)));
  }

  private void check(String kind, Step before, Step after) {
    if (after.goesOn()) {
      checked++;
      if (!own(before).equals(own(after))) {
        report(kind, before, after);
      }
    }
  }

  private void report(String kind, Step before, Step after) {
    violations.computeIfAbsent(
        kind, _ -> Reruns.describe(before.mds()) + " becomes " + Reruns.describe(after.mds()));
  }

  private static TreeMap<Dir, Dirfrag> own(Step t) {
    return t.mds().cache().filterKeys(d -> Authority.authorityOf(t.tree(), t.mds(), d).names(SELF));
  }
}
