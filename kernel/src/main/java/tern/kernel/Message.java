package tern.kernel;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.cache.DirAuth;
import tern.kernel.session.Cap;
import tern.kernel.session.Client;

/// A message from one rank to another. Each message carries the incarnations of its sender and
/// receiver, and the epoch of the sender's MDS map. The receiver handles the message only once its
/// own map is at least that recent. A reply that is sent over the request's connection has epoch 0,
/// and so never waits for a map. Handlers leave the epoch and the incarnations at 0, and
/// [Step#send] fills them in.
///
/// In a migration's messages, `dir` is the root of the subtree and `tid` identifies the export
/// attempt.
///
/// TLA+: a record of `net`, whose `type` is the name of the Java type. Ceph: the messages of the
/// same names.
public sealed interface Message {
  /// Returns the epoch of the sender's MDS map, or 0 if the receiver need not have that map.
  int epoch();

  /// Returns the sender's incarnation.
  int sender();

  /// Returns the incarnation of the receiver that the message is addressed to.
  int receiver();

  /// Returns a copy with the epoch and the incarnations filled in, ready to send.
  Message stamped(int epoch, int sender, int receiver);

  /// The exporter's request that the importer look up the inode of `dir`.
  record MExportDirDiscover(int epoch, int sender, int receiver, Dir dir, int tid)
      implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MExportDirDiscover(Dir dir, int tid) {
      this(0, 0, 0, dir, tid);
    }

    @Override
    public MExportDirDiscover stamped(int epoch, int sender, int receiver) {
      return new MExportDirDiscover(epoch, sender, receiver, dir, tid);
    }
  }

  /// The importer's reply to [MExportDirDiscover]: it has cached and pinned the inode, or it
  /// declines.
  record MExportDirDiscoverAck(
      int epoch, int sender, int receiver, Dir dir, int tid, boolean success) implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MExportDirDiscoverAck(Dir dir, int tid, boolean success) {
      this(0, 0, 0, dir, tid, success);
    }

    @Override
    public MExportDirDiscoverAck stamped(int epoch, int sender, int receiver) {
      return new MExportDirDiscoverAck(epoch, sender, receiver, dir, tid, success);
    }
  }

  /// The exporter's request that the importer cache the subtree's bounds (nested subtree roots). It
  /// carries replicas of the dirfrags that lead to those bounds: `trace` maps each such dirfrag to
  /// the nonce (version number) of its replica.
  record MExportDirPrep(
      int epoch,
      int sender,
      int receiver,
      Dir dir,
      int tid,
      TreeSet<Dir> bounds,
      TreeSet<Rank> bystanders,
      int nonce,
      TreeMap<Dir, Integer> trace)
      implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MExportDirPrep(
        Dir dir,
        int tid,
        TreeSet<Dir> bounds,
        TreeSet<Rank> bystanders,
        int nonce,
        TreeMap<Dir, Integer> trace) {
      this(0, 0, 0, dir, tid, bounds, bystanders, nonce, trace);
    }

    @Override
    public MExportDirPrep stamped(int epoch, int sender, int receiver) {
      return new MExportDirPrep(
          epoch, sender, receiver, dir, tid, bounds, bystanders, nonce, trace);
    }
  }

  /// The importer's reply to [MExportDirPrep]: it is ready for the subtree, or has given up.
  record MExportDirPrepAck(int epoch, int sender, int receiver, Dir dir, int tid, boolean success)
      implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MExportDirPrepAck(Dir dir, int tid, boolean success) {
      this(0, 0, 0, dir, tid, success);
    }

    @Override
    public MExportDirPrepAck stamped(int epoch, int sender, int receiver) {
      return new MExportDirPrepAck(epoch, sender, receiver, dir, tid, success);
    }
  }

  /// A notification to a bystander that the authority of `dir` changes from `oldAuth` to `newAuth`.
  record MExportDirNotify(
      int epoch,
      int sender,
      int receiver,
      Dir dir,
      int tid,
      boolean wantsAck,
      DirAuth oldAuth,
      DirAuth newAuth,
      TreeSet<Dir> bounds)
      implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MExportDirNotify(
        Dir dir, int tid, boolean wantsAck, DirAuth oldAuth, DirAuth newAuth, TreeSet<Dir> bounds) {
      this(0, 0, 0, dir, tid, wantsAck, oldAuth, newAuth, bounds);
    }

    @Override
    public MExportDirNotify stamped(int epoch, int sender, int receiver) {
      return new MExportDirNotify(
          epoch, sender, receiver, dir, tid, wantsAck, oldAuth, newAuth, bounds);
    }
  }

  /// A bystander's acknowledgement of [MExportDirNotify].
  record MExportDirNotifyAck(int epoch, int sender, int receiver, Dir dir, int tid, DirAuth newAuth)
      implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MExportDirNotifyAck(Dir dir, int tid, DirAuth newAuth) {
      this(0, 0, 0, dir, tid, newAuth);
    }

    @Override
    public MExportDirNotifyAck stamped(int epoch, int sender, int receiver) {
      return new MExportDirNotifyAck(epoch, sender, receiver, dir, tid, newAuth);
    }
  }

  /// The subtree's data, from exporter to importer: the replica map of each dirfrag, the empty
  /// dirfrags, and the clients' caps.
  record MExportDir(
      int epoch,
      int sender,
      int receiver,
      Dir dir,
      int tid,
      TreeSet<Dir> bounds,
      TreeMap<Dir, TreeMap<Rank, Integer>> replicas,
      TreeSet<Dir> empty,
      TreeMap<Dir, TreeMap<Client, Cap.Exported>> caps)
      implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MExportDir(
        Dir dir,
        int tid,
        TreeSet<Dir> bounds,
        TreeMap<Dir, TreeMap<Rank, Integer>> replicas,
        TreeSet<Dir> empty,
        TreeMap<Dir, TreeMap<Client, Cap.Exported>> caps) {
      this(0, 0, 0, dir, tid, bounds, replicas, empty, caps);
    }

    @Override
    public MExportDir stamped(int epoch, int sender, int receiver) {
      return new MExportDir(epoch, sender, receiver, dir, tid, bounds, replicas, empty, caps);
    }
  }

  /// The importer's confirmation that it has journalled the subtree, with the caps that it has
  /// created.
  record MExportDirAck(
      int epoch,
      int sender,
      int receiver,
      Dir dir,
      int tid,
      TreeMap<Dir, TreeMap<Client, Cap.Imported>> imported)
      implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MExportDirAck(Dir dir, int tid, TreeMap<Dir, TreeMap<Client, Cap.Imported>> imported) {
      this(0, 0, 0, dir, tid, imported);
    }

    @Override
    public MExportDirAck stamped(int epoch, int sender, int receiver) {
      return new MExportDirAck(epoch, sender, receiver, dir, tid, imported);
    }
  }

  /// The exporter's confirmation that it has committed the export. `last` is true once all
  /// bystanders know the new authority.
  record MExportDirFinish(int epoch, int sender, int receiver, Dir dir, int tid, boolean last)
      implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MExportDirFinish(Dir dir, int tid, boolean last) {
      this(0, 0, 0, dir, tid, last);
    }

    @Override
    public MExportDirFinish stamped(int epoch, int sender, int receiver) {
      return new MExportDirFinish(epoch, sender, receiver, dir, tid, last);
    }
  }

  /// The exporter's notice to the importer that the export is cancelled.
  record MExportDirCancel(int epoch, int sender, int receiver, Dir dir, int tid)
      implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MExportDirCancel(Dir dir, int tid) {
      this(0, 0, 0, dir, tid);
    }

    @Override
    public MExportDirCancel stamped(int epoch, int sender, int receiver) {
      return new MExportDirCancel(epoch, sender, receiver, dir, tid);
    }
  }

  /// A request to an authority for replicas of the dirfrags and inodes on the path from `base` down
  /// to `want`. If `want` is `Dir.NONE`, only the dirfrag `base` is requested.
  record MDiscover(int epoch, int sender, int receiver, Dir base, boolean wantsBaseDir, Dir want)
      implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MDiscover(Dir base, boolean wantsBaseDir, Dir want) {
      this(0, 0, 0, base, wantsBaseDir, want);
    }

    @Override
    public MDiscover stamped(int epoch, int sender, int receiver) {
      return new MDiscover(epoch, sender, receiver, base, wantsBaseDir, want);
    }
  }

  /// The reply to [MDiscover]: replicas with their nonces (replica version numbers), or a hint at
  /// which rank to ask.
  record MDiscoverReply(
      int epoch,
      int sender,
      int receiver,
      Dir base,
      boolean wantsBaseDir,
      Dir want,
      TreeMap<Dir, Integer> dirs,
      TreeSet<Dir> inodes,
      Rank hint,
      boolean error)
      implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MDiscoverReply(
        Dir base,
        boolean wantsBaseDir,
        Dir want,
        TreeMap<Dir, Integer> dirs,
        TreeSet<Dir> inodes,
        Rank hint,
        boolean error) {
      this(0, 0, 0, base, wantsBaseDir, want, dirs, inodes, hint, error);
    }

    @Override
    public MDiscoverReply stamped(int epoch, int sender, int receiver) {
      return new MDiscoverReply(
          epoch, sender, receiver, base, wantsBaseDir, want, dirs, inodes, hint, error);
    }
  }

  /// A notice to the authority that the sender has dropped its replica of `dir`. `nonce` is that
  /// replica's version number, and `container` is the root of the subtree that contains `dir`.
  record MCacheExpire(int epoch, int sender, int receiver, Dir container, Dir dir, int nonce)
      implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MCacheExpire(Dir container, Dir dir, int nonce) {
      this(0, 0, 0, container, dir, nonce);
    }

    @Override
    public MCacheExpire stamped(int epoch, int sender, int receiver) {
      return new MCacheExpire(epoch, sender, receiver, container, dir, nonce);
    }
  }

  /// A request to an authority for an auth pin in `want`, on behalf of a client request that works
  /// in `dir`. Ceph: `MMDSSlaveRequest` with `OP_AUTHPIN`.
  record MMDSSlaveAuthPin(int epoch, int sender, int receiver, Dir dir, Dir want)
      implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MMDSSlaveAuthPin(Dir dir, Dir want) {
      this(0, 0, 0, dir, want);
    }

    @Override
    public MMDSSlaveAuthPin stamped(int epoch, int sender, int receiver) {
      return new MMDSSlaveAuthPin(epoch, sender, receiver, dir, want);
    }
  }

  /// The reply to [MMDSSlaveAuthPin]: the pin is granted, or the client request must ask another
  /// rank. Ceph: `MMDSSlaveRequest` with `OP_AUTHPINACK`.
  record MMDSSlaveAuthPinAck(int epoch, int sender, int receiver, Dir dir, Dir want)
      implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MMDSSlaveAuthPinAck(Dir dir, Dir want) {
      this(0, 0, 0, dir, want);
    }

    @Override
    public MMDSSlaveAuthPinAck stamped(int epoch, int sender, int receiver) {
      return new MMDSSlaveAuthPinAck(epoch, sender, receiver, dir, want);
    }
  }

  /// An exporter's request for auth pins on the inodes of the dirfrags in `wants`. The authority of
  /// those inodes must grant or refuse the pins without waiting. Ceph: `MMDSSlaveRequest` with
  /// `OP_AUTHPIN`, marked `nonblock`.
  record MMDSExportAuthPin(
      int epoch, int sender, int receiver, Dir dir, int tid, TreeSet<Dir> wants)
      implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MMDSExportAuthPin(Dir dir, int tid, TreeSet<Dir> wants) {
      this(0, 0, 0, dir, tid, wants);
    }

    @Override
    public MMDSExportAuthPin stamped(int epoch, int sender, int receiver) {
      return new MMDSExportAuthPin(epoch, sender, receiver, dir, tid, wants);
    }
  }

  /// The reply to [MMDSExportAuthPin]. It lists the inodes that the replying rank has auth-pinned
  /// for the export. That rank refuses the pins if it would have to wait or is read-only. Ceph:
  /// `MMDSSlaveRequest` with `OP_AUTHPINACK`.
  record MMDSExportAuthPinAck(
      int epoch,
      int sender,
      int receiver,
      Dir dir,
      int tid,
      TreeSet<Dir> pinned,
      boolean wouldblock,
      boolean readonly)
      implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MMDSExportAuthPinAck(
        Dir dir, int tid, TreeSet<Dir> pinned, boolean wouldblock, boolean readonly) {
      this(0, 0, 0, dir, tid, pinned, wouldblock, readonly);
    }

    @Override
    public MMDSExportAuthPinAck stamped(int epoch, int sender, int receiver) {
      return new MMDSExportAuthPinAck(
          epoch, sender, receiver, dir, tid, pinned, wouldblock, readonly);
    }
  }

  /// An exporter's notice that it has finished with the auth pins that it requested. The notice
  /// goes to each rank that replied to [MMDSExportAuthPin]. Ceph: `MMDSSlaveRequest` with
  /// `OP_FINISH`.
  record MMDSExportRequestFinish(int epoch, int sender, int receiver, Dir dir, int tid)
      implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MMDSExportRequestFinish(Dir dir, int tid) {
      this(0, 0, 0, dir, tid);
    }

    @Override
    public MMDSExportRequestFinish stamped(int epoch, int sender, int receiver) {
      return new MMDSExportRequestFinish(epoch, sender, receiver, dir, tid);
    }
  }

  /// A request to rank 0 for the snapshot table. Ceph: `MMDSTableRequest`.
  record MMDSTableQuery(int epoch, int sender, int receiver) implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MMDSTableQuery() {
      this(0, 0, 0);
    }

    @Override
    public MMDSTableQuery stamped(int epoch, int sender, int receiver) {
      return new MMDSTableQuery(epoch, sender, receiver);
    }
  }

  /// The snapshot table, in reply to an [MMDSTableQuery]. Ceph: `MMDSTableRequest`.
  record MMDSTableQueryReply(int epoch, int sender, int receiver) implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MMDSTableQueryReply() {
      this(0, 0, 0);
    }

    @Override
    public MMDSTableQueryReply stamped(int epoch, int sender, int receiver) {
      return new MMDSTableQueryReply(epoch, sender, receiver);
    }
  }

  /// An announcement to all ranks, from the authority of the inode, that `dir` has a new snapshot.
  record MMDSSnapUpdate(int epoch, int sender, int receiver, Dir dir) implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MMDSSnapUpdate(Dir dir) {
      this(0, 0, 0, dir);
    }

    @Override
    public MMDSSnapUpdate stamped(int epoch, int sender, int receiver) {
      return new MMDSSnapUpdate(epoch, sender, receiver, dir);
    }
  }

  /// A request from a file's authority that a rank with a replica of the file hand over the caps
  /// that it has issued on it. Each dirfrag has one file in the model, so `dir` identifies the
  /// file.
  record MGatherCaps(int epoch, int sender, int receiver, Dir dir) implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MGatherCaps(Dir dir) {
      this(0, 0, 0, dir);
    }

    @Override
    public MGatherCaps stamped(int epoch, int sender, int receiver) {
      return new MGatherCaps(epoch, sender, receiver, dir);
    }
  }

  /// A message that hands the caps issued on a replica of a file over to the file's authority. Each
  /// dirfrag has one file in the model, so `dir` identifies the file.
  record MExportCaps(
      int epoch, int sender, int receiver, Dir dir, TreeMap<Client, Cap.Exported> caps)
      implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MExportCaps(Dir dir, TreeMap<Client, Cap.Exported> caps) {
      this(0, 0, 0, dir, caps);
    }

    @Override
    public MExportCaps stamped(int epoch, int sender, int receiver) {
      return new MExportCaps(epoch, sender, receiver, dir, caps);
    }
  }

  /// The authority's reply to [MExportCaps], sent to the replica holder that handed over its
  /// clients' caps. The reply lists the clients that the authority could not notify, so that the
  /// replica holder can redirect them to the authority. `capIds` gives the ids of those clients'
  /// caps at the replica holder.
  record MExportCapsAck(
      int epoch,
      int sender,
      int receiver,
      Dir dir,
      TreeMap<Client, Cap.Imported> imported,
      TreeMap<Client, Integer> capIds)
      implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MExportCapsAck(
        Dir dir, TreeMap<Client, Cap.Imported> imported, TreeMap<Client, Integer> capIds) {
      this(0, 0, 0, dir, imported, capIds);
    }

    @Override
    public MExportCapsAck stamped(int epoch, int sender, int receiver) {
      return new MExportCapsAck(epoch, sender, receiver, dir, imported, capIds);
    }
  }

  /// A message of the resolve phase, in which ranks agree on the authority of each subtree after a
  /// failure. It lists the subtrees that the sender owns and the imports whose outcome the sender
  /// does not know, each with its bounds (nested subtree roots).
  record MMDSResolve(
      int epoch,
      int sender,
      int receiver,
      TreeMap<Dir, TreeSet<Dir>> subtrees,
      TreeMap<Dir, TreeSet<Dir>> ambiguousImports)
      implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MMDSResolve(
        TreeMap<Dir, TreeSet<Dir>> subtrees, TreeMap<Dir, TreeSet<Dir>> ambiguousImports) {
      this(0, 0, 0, subtrees, ambiguousImports);
    }

    @Override
    public MMDSResolve stamped(int epoch, int sender, int receiver) {
      return new MMDSResolve(epoch, sender, receiver, subtrees, ambiguousImports);
    }
  }

  /// A message that lists the sender's replicas of the receiver's dirfrags, sent in the rejoin
  /// phase of a recovery. `strong` is true if the sender has not failed, in which case the message
  /// includes the nonce (version number) of each replica.
  record MMDSCacheRejoin(
      int epoch,
      int sender,
      int receiver,
      boolean strong,
      TreeMap<Dir, Integer> dirs,
      TreeMap<Dir, TreeMap<Client, Integer>> caps)
      implements Message {
    /// Creates a message that carries no caps.
    public MMDSCacheRejoin(
        int epoch, int sender, int receiver, boolean strong, TreeMap<Dir, Integer> dirs) {
      this(epoch, sender, receiver, strong, dirs, TreeMap.empty());
    }

    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MMDSCacheRejoin(
        boolean strong, TreeMap<Dir, Integer> dirs, TreeMap<Dir, TreeMap<Client, Integer>> caps) {
      this(0, 0, 0, strong, dirs, caps);
    }

    @Override
    public MMDSCacheRejoin stamped(int epoch, int sender, int receiver) {
      return new MMDSCacheRejoin(epoch, sender, receiver, strong, dirs, caps);
    }
  }

  /// An authority's reply to [MMDSCacheRejoin], with the nonces (replica version numbers) of the
  /// receiver's replicas.
  record MMDSCacheRejoinAck(
      int epoch,
      int sender,
      int receiver,
      TreeMap<Dir, Integer> dirs,
      TreeMap<Dir, TreeMap<Client, Cap.Imported>> imported)
      implements Message {
    /// Creates a message that carries no caps.
    public MMDSCacheRejoinAck(int epoch, int sender, int receiver, TreeMap<Dir, Integer> dirs) {
      this(epoch, sender, receiver, dirs, TreeMap.empty());
    }

    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MMDSCacheRejoinAck(
        TreeMap<Dir, Integer> dirs, TreeMap<Dir, TreeMap<Client, Cap.Imported>> imported) {
      this(0, 0, 0, dirs, imported);
    }

    @Override
    public MMDSCacheRejoinAck stamped(int epoch, int sender, int receiver) {
      return new MMDSCacheRejoinAck(epoch, sender, receiver, dirs, imported);
    }
  }

  /// A query from a recovering rank, which asks whether the receiver is the authority of a file.
  /// Each dirfrag has one file in the model, so `dir` identifies the file.
  record MMDSOpenIno(int epoch, int sender, int receiver, Dir dir) implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MMDSOpenIno(Dir dir) {
      this(0, 0, 0, dir);
    }

    @Override
    public MMDSOpenIno stamped(int epoch, int sender, int receiver) {
      return new MMDSOpenIno(epoch, sender, receiver, dir);
    }
  }

  /// The reply to [MMDSOpenIno]. If `found`, the sender is the authority; otherwise `hint` names
  /// the authority or is [Rank#NONE].
  record MMDSOpenInoReply(int epoch, int sender, int receiver, Dir dir, boolean found, Rank hint)
      implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MMDSOpenInoReply(Dir dir, boolean found, Rank hint) {
      this(0, 0, 0, dir, found, hint);
    }

    @Override
    public MMDSOpenInoReply stamped(int epoch, int sender, int receiver) {
      return new MMDSOpenInoReply(epoch, sender, receiver, dir, found, hint);
    }
  }

  /// A replica of the inode of the new directory `dir`, for a rank that has looked for its name.
  record MDentryLink(int epoch, int sender, int receiver, Dir dir) implements Message {
    /// Creates an unsent message, whose epoch and incarnations are still 0.
    public MDentryLink(Dir dir) {
      this(0, 0, 0, dir);
    }

    @Override
    public MDentryLink stamped(int epoch, int sender, int receiver) {
      return new MDentryLink(epoch, sender, receiver, dir);
    }
  }
}
