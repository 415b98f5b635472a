package tern.lab.validate;

import io.vavr.collection.TreeMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.lab.validate.LoggedEvent.Kind;

/// Reads the lines of an [Incarnation] that change its subtree map or its replicas.
final class CacheLines {
  private static final LineRules<CacheLines> RULES = new LineRules<>();

  static {
    RULES.on("trim_lru trimm(ing|ed)", (it, m) -> it.isTrimming = m.group(1).equals("ing"));
    RULES.on(
        "rdlock_try on \\(idft sync\\) on \\[inode (\\w+)", (it, m) -> it.trimInode(m.group(1)));
    RULES.on("remove_subtree \\[", (it, _) -> it.removeSubtree());
    RULES.on("setting dir_auth=(\\S+) from", (it, m) -> it.setAuthority(m.group(1)));
    RULES.on("dir expire on \\[", (it, _) -> it.expire());
    RULES.on(
        "handle_discover mds\\.\\d+ wants basedir",
        (it, _) -> it.discover().ifPresent(discover -> discover.wantsBaseDir = true));
    RULES.on(
        "handle_discover added dentry \\[dentry .*/(.*?) \\[\\S+\\] auth\\S* NULL ",
        (it, m) ->
            it.discover().ifPresent(discover -> discover.missingName = Optional.of(m.group(1))));
    RULES.on(
        "handle_discover added dir \\[\\w+ (\\w+)", (it, m) -> it.replyDirfrags.add(m.group(1)));
    RULES.on(
        "handle_discover added inode \\[\\w+ (\\w+)", (it, m) -> it.replyInodes.add(m.group(1)));
    RULES.on("\\w+_replica_inode added \\[inode (\\w+)", (it, m) -> it.gainInode(m.group(1)));
    RULES.on(
        "(?:\\w+_replica_dir \\w+|got dir replica) \\[.* rep@\\S*\\.(\\d{1,9}) ",
        (it, m) -> it.gainDirfrag(Integer.parseInt(m.group(1))));
  }

  private record SubtreeRoot(String ino, String authority) {}

  private final IncarnationReader reader;

  // The replicas in the reply to a discover that the rank is composing
  private final List<String> replyDirfrags = new ArrayList<>();
  private final List<String> replyInodes = new ArrayList<>();

  private TreeMap<String, String> subtrees = TreeMap.empty();

  /// The subtree root that was last removed, which Ceph may still print with its old authority.
  private @Nullable SubtreeRoot lastRemoved;

  private boolean isTrimming;
  private boolean awaitsRoot = true;

  CacheLines(IncarnationReader reader) {
    this.reader = reader;
  }

  /// Reads the current line without its subsystem, and returns whether it is about the cache.
  boolean read(String body) {
    return RULES.apply(this, body);
  }

  /// Returns the authority of each subtree root, by inode number.
  TreeMap<String, String> subtrees() {
    return subtrees;
  }

  /// Whether the daemon has yet to hold the root dirfrag for the first time.
  boolean awaitsRoot() {
    return awaitsRoot;
  }

  /// Gives a sent reply the replicas that the rank has added since its last reply.
  void moveReplicasTo(LoggedMessage reply) {
    reply.replicatedDirfrags.addAll(replyDirfrags);
    reply.replicatedInodes.addAll(replyInodes);
    replyDirfrags.clear();
    replyInodes.clear();
  }

  /// Checks that the current line's dirfrag has the authority that the log last gave it.
  void checkAuthority() {
    var dirfrag = reader.dirfrag();
    if (dirfrag == null || !dirfrag.details().contains(" state=")) {
      return;
    }
    var printed = Authorities.of(dirfrag);
    var known = authorityOf(dirfrag.id());
    if (!printed.equals(known) && !new SubtreeRoot(dirfrag.id(), printed).equals(lastRemoved)) {
      var reason =
          "lines are missing or altered: %s has the authority %s here, but was last given %s"
              .formatted(dirfrag.path(), printed, known);
      reader.span().markDamaged(reader.line(), reason);
    }
  }

  private String authorityOf(String ino) {
    return subtrees.getOrElse(ino, Authorities.INHERITED);
  }

  /// Notes the trim of a directory's inode, which level 10 shows only by its test of a lock.
  private void trimInode(String ino) {
    if (isTrimming) {
      reader.span().add(Kind.TRIM_INODE, reader.line(), ino);
    }
  }

  private void removeSubtree() {
    if (reader.incarnation.hasBeenActive()) {
      reader.addEvent(Kind.TRIM_DIRFRAG);
    }
    lastRemoved = new SubtreeRoot(reader.ino(), authorityOf(reader.ino()));
    setAuthority(Authorities.INHERITED);
  }

  private void setAuthority(String authority) {
    var ino = reader.ino();
    subtrees =
        authority.equals(Authorities.INHERITED)
            ? subtrees.remove(ino)
            : subtrees.put(ino, authority);
    awaitsRoot &= !ino.equals(DirectoryTree.ROOT_INO);
    reader.span().subtrees = subtrees;
    reader.span().awaitsRoot = awaitsRoot;
  }

  private void expire() {
    var step = reader.step();
    var dirfrag = reader.dirfrag();
    if (step != null && dirfrag != null && reader.hasReceived("cache_expire")) {
      step.before.add(dirfrag);
    }
  }

  /// Returns the discover that the current line answers, unless a continuation answers it.
  private Optional<LoggedMessage> discover() {
    return reader.received().filter(it -> it.isDiscover() && !reader.span().runsContexts);
  }

  private void gainInode(String ino) {
    reader.span().gainedInodes.add(ino);
  }

  private void gainDirfrag(int nonce) {
    reader.span().gainedDirfrags.put(reader.ino(), nonce);
  }
}
