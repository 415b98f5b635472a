package tern.runtime;

import io.vavr.Tuple;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.util.List;
import java.util.function.Predicate;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Rules;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Dirfrag;
import tern.kernel.cache.Tree;
import tern.kernel.cluster.Model;
import tern.kernel.journal.Replay;
import tern.runtime.wire.Bytes;

/// Validates a [TreeChange], and applies it to the kernel's rules and rank states.
final class TreeChanges {
  private static final int LONGEST_PATH = 1024;

  private TreeChanges() {}

  static Rules rules(Rules rules, TreeMap<Dir, Dir> parent) {
    return rules
        .withTree(Tree.of(parent))
        .withSizes(parent.map((d, _) -> Tuple.of(d, rules.sizes().getOrElse(d, 0))));
  }

  static Rules apply(TreeChange change, Rules rules) {
    var parent = moved(change, rules.tree().parent()).mapValues(change::renamed);
    return rules(rules, change.removes() ? parent : parent.put(change.to(), change.target()));
  }

  static Mds apply(TreeChange change, Mds m) {
    if (!isOwner(change, m)) {
      return m;
    }
    if (!change.makes()) {
      return m.withCache(moved(change, m.cache()))
          .withInodes(moved(change, m.inodes()))
          .withDurable(moved(change, m.durable()));
    }
    var d = change.to();
    var owned = m.withDurable(m.durable().put(d, Replay.Standing.OWNED));
    return m.halted()
        ? owned
        : owned
            .withCache(m.cache().put(d, Dirfrag.auth(DirAuth.INHERIT, TreeMap.empty())))
            .withInodes(m.inodes().put(d, TreeSet.empty()));
  }

  private static <V> TreeMap<Dir, V> moved(TreeChange change, TreeMap<Dir, V> all) {
    return change.removes()
        ? all.remove(change.from())
        : all.map((d, value) -> Tuple.of(change.renamed(d), value));
  }

  static boolean isOwner(TreeChange change, Mds m) {
    return m.durable().containsKey(change.makes() ? change.target() : change.from());
  }

  /// Returns the reason why `change` cannot be applied to `tree`, such as a missing directory, or
  /// empty if it can. The states of the ranks are not considered.
  static Option<String> impossible(TreeChange change, Tree tree) {
    var dirs = tree.parent();
    if (change.from().equals(Dir.ROOT) || (change.makes() && change.removes())) {
      return Option.some("the change must name a directory below the root");
    }
    if (!change.makes() && !dirs.containsKey(change.from())) {
      return Option.some("there is no directory " + change.from());
    }
    if (change.removes()) {
      return Option.when(
          !tree.childrenOf(change.from()).isEmpty(), change.from() + " is not empty");
    }
    if (!isPath(change.to())
        || dirs.keysIterator().filter(change::moves).exists(d -> !isPath(change.renamed(d)))) {
      return Option.some("a path must have the form /a/b and at most " + LONGEST_PATH + " bytes");
    }
    return Option.when(dirs.containsKey(change.to()), change.to() + " exists")
        .orElse(
            Option.when(
                !dirs.containsKey(change.target()), "there is no directory " + change.target()))
        .orElse(Option.when(change.moves(change.to()), change.from() + " cannot move into itself"));
  }

  private static boolean isPath(Dir d) {
    return Bytes.of(d.path()).size() <= LONGEST_PATH
        && d.path().startsWith("/")
        && Vector.of(d.path().split("/", -1))
            .tail()
            .forAll(name -> !name.matches("\\.{0,2}") && name.matches("\\P{Cntrl}+"));
  }

  /// Returns the reason why a rank in state `m` must vote against a change to the directory tree,
  /// or empty if there is none. The rank must have no pending journal records, and `messages` must
  /// hold all messages that have been sent to it and that it has not handled yet.
  static Option<String> objection(TreeChange change, Model model, Mds m, Vector<Message> messages) {
    var tree = model.rules().tree();
    Predicate<Dir> touches =
        d ->
            change.moves(d) || tree.isWithin(change.from(), d) || tree.isWithin(change.target(), d);
    var shape = model.shape();
    var rest =
        m.withCache(TreeMap.empty()).withInodes(TreeMap.empty()).withDurable(TreeMap.empty());
    return naming("an export", m.exports().keySet(), touches)
        .orElse(() -> naming("an import", m.durableImports().addAll(m.imports().keySet()), touches))
        .orElse(() -> naming("a message", messages, touches))
        .orElse(() ->
            naming(
                "a replica", m.inodes().keysIterator().filter(d -> isShared(m, d)), change::moves))
        .orElse(() ->
            naming(
                "the subtree map",
                m.cache().filterValues(Dirfrag::isSubtreeRoot).keySet(),
                change::moves))
        .orElse(() -> naming("a request or a capability", rest, change::moves))
        .orElse(() ->
            naming(
                "the configuration",
                List.of(
                    shape.clients(),
                    shape.caps(),
                    shape.requests(),
                    shape.settings(),
                    shape.sizing().size().filterValues(size -> size > 0)),
                change::moves))
        .orElse(() ->
            Option.when(
                m.cache().get(change.target()).exists(Dirfrag::isEmpty),
                change.target() + " is marked as empty"))
        .orElse(() -> Option.when(isOwner(change, m) && m.readonly(), "the owner is read-only"))
        .orElse(() ->
            Option.when(
                isOwner(change, m)
                    && !change.removes()
                    && !m.durable().containsKey(change.target()),
                change.target() + " belongs to another rank"));
  }

  private static boolean isShared(Mds m, Dir d) {
    return m.cache().get(d).forAll(f -> !f.auth() || !f.replicas().isEmpty());
  }

  private static Option<String> naming(String what, Object value, Predicate<Dir> concerned) {
    return NestedValues.of(Dir.class, value).find(concerned).map(d -> what + " refers to " + d);
  }
}
