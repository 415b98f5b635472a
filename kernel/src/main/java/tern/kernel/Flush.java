package tern.kernel;

/// A flush of the sessions of the clients with caps in a subtree, on which one export attempt
/// waits.
///
/// TLA+: a member of `flushes`. Ceph: `Server::flush_client_sessions`.
///
/// @param dir the root of the subtree
/// @param tid the id of the export attempt
public record Flush(Dir dir, int tid) implements Comparable<Flush> {
  @Override
  public int compareTo(Flush other) {
    int byDir = dir.compareTo(other.dir);
    return byDir != 0 ? byDir : Integer.compare(tid, other.tid);
  }
}
