package tern.kernel;

/// Identifies the flush of client sessions that one export attempt waits for. In a flush, each
/// client with caps in the subtree confirms that it has received the exporter's earlier messages.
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
