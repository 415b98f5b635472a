package tern.ceph.causes;

import io.vavr.collection.Vector;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.cache.Dirfrag;
import tern.kernel.cluster.Cluster;
import tern.kernel.importing.Import;

/// Finds messages in flight that nothing keeps true until they arrive. Outside a recovery, bounds
/// may be in flight only while their sender is frozen, and a cache expire only while its receiver
/// lists the sender or is frozen. A recovery waits for every migration, and a resolve may be in
/// flight only while its sender has none.
final class LooseMessages {
  private LooseMessages() {}

  static Vector<Message> of(Cluster cluster) {
    var loose = Vector.<Message>empty();
    for (var outgoing : cluster.net()) {
      var from = cluster.mds().get(outgoing._1).get();
      for (var channel : outgoing._2) {
        var to = cluster.mds().get(channel._1).get();
        loose =
            loose.appendAll(
                channel._2.filter(it -> isCurrent(cluster, from, to, it) && isLoose(from, to, it)));
      }
    }
    return cluster.isWhole() ? loose : loose.filter(Message.MMDSResolve.class::isInstance);
  }

  /// Whether the incarnations at both ends of a message are still up.
  private static boolean isCurrent(Cluster cluster, Mds from, Mds to, Message message) {
    var map = cluster.monitor().map();
    return map.isUp(from.rank())
        && map.isUp(to.rank())
        && message.sender() == map.incarnationOf(from.rank())
        && message.receiver() == map.incarnationOf(to.rank());
  }

  private static boolean isLoose(Mds from, Mds to, Message message) {
    return switch (message) {
      case Message.MExportDirPrep it -> isThawed(from, it.dir());
      case Message.MExportDirNotify it -> isThawed(from, it.dir());
      case Message.MExportDirCancel it ->
          isThawed(from, it.dir())
              && to.imports().getOrElse(it.dir(), null) instanceof Import.Named entry
              && entry.peer().equals(from.rank());
      case Message.MCacheExpire it ->
          !to.cache().get(it.dir()).exists(f -> f.replicas().containsKey(from.rank()))
              && isThawed(to, it.container());
      case Message.MMDSResolve _ -> !from.exports().isEmpty() || !from.imports().isEmpty();
      default -> false;
    };
  }

  private static boolean isThawed(Mds m, Dir d) {
    return !m.cache().get(d).exists(Dirfrag::frozen);
  }
}
