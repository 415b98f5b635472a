package tern.ceph.trace.describe;

import io.vavr.collection.Traversable;
import java.util.List;
import java.util.function.Function;
import tern.kernel.Mds;
import tern.kernel.pinning.Grant;

/// Describes how one step has changed the auth pins that a rank requests from other ranks or grants
/// to them, and the answers that its scatter locks need.
final class RemotePinChanges extends Changes<Mds> {
  RemotePinChanges(Mds before, Mds after) {
    super(before, after);
  }

  List<String> describe() {
    each(
        Mds::requests,
        (dir, was, is) -> {
          sayIf(was == null, "a request in " + dir + " waits for an auth pin at r" + is);
          sayIf(is == null, "the request in " + dir + " stops waiting");
        });
    Function<Mds, Traversable<String>> grants =
        mds ->
            mds.remoteRequests()
                .granted()
                .toVector()
                .sortBy(Grant::dir)
                .map(it -> it.dir() + " for export t" + it.tid() + " of r" + it.rank());
    added(grants).forEach(pin -> say("grants an auth pin on " + pin));
    removed(grants).forEach(pin -> say("drops an auth pin on " + pin));
    Function<Mds, Traversable<String>> answers =
        mds -> {
          var scatters = mds.remoteRequests().scatters();
          return scatters
              .keySet()
              .toVector()
              .flatMap(dir ->
                  scatters.get(dir).get().map(p -> "r" + p + " about the scatter lock of " + dir));
        };
    added(answers).forEach(it -> say("needs an answer from " + it));
    removed(answers).forEach(it -> say("has the answer of " + it));
    Function<Mds, Traversable<Integer>> aborted = mds -> mds.remoteRequests().aborted().keySet();
    added(aborted)
        .forEach(tid ->
            say("export t" + tid + " has ended, but its request for auth pins awaits an answer"));
    removed(aborted).forEach(tid -> say("the request of export t" + tid + " for auth pins ends"));
    return lines;
  }
}
