package tern.kernel.cache;

import tern.kernel.Dir;
import tern.kernel.Message;

/// A request for replicas that has no reply yet. It keeps the inode of `base` in the cache.
///
/// TLA+: a record of `Discovers`. Ceph: `MDCache::discover_info_t`.
///
/// @param base the directory at which the requested path starts
/// @param wantsBaseDir whether the dirfrag `base` is requested too
/// @param want the directory at whose inode the path ends, or [Dir#NONE]
public record PendingDiscover(Dir base, boolean wantsBaseDir, Dir want) {
  /// Returns the unsent message that makes this request.
  public Message.MDiscover message() {
    return new Message.MDiscover(base, wantsBaseDir, want);
  }

  /// Whether `reply` answers a request for the same replicas.
  public boolean isAnsweredBy(Message.MDiscoverReply reply) {
    return equals(new PendingDiscover(reply.base(), reply.wantsBaseDir(), reply.want()));
  }
}
