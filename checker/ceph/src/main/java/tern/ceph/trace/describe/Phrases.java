package tern.ceph.trace.describe;

import io.vavr.collection.Traversable;
import io.vavr.collection.Vector;
import java.util.ArrayList;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.cache.DirAuth;

/// Formats small values, such as ranks, authorities and MDS maps, for use in descriptions.

public final class Phrases {
  /// The text that is printed as the authority of a dirfrag that is not a subtree root. Such a
  /// dirfrag inherits its authority from its parent.
  public static final String INHERITED = "inherited";

  private Phrases() {}

  /// Formats a dirfrag's authority, which Ceph stores as the pair `dir_auth`. The result is `(0)`
  /// for a single rank, `(0,1)` if the authority is ambiguous, `(?)` if it is unknown, and
  /// [#INHERITED] if the pair is not set.
  public static String auth(DirAuth pair) {
    var second = pair.isAmbiguous() ? "," + pair.second() : "";
    var first = pair.first().equals(Rank.UNKNOWN) ? "?" : pair.first().toString();
    return pair.first().equals(Rank.NONE) ? INHERITED : "(" + first + second + ")";
  }

  /// Formats ranks as `r0, r1`, or `none`.
  public static String ranks(Traversable<Rank> ranks) {
    return list(ranks.toVector().map(Participant::of), "none");
  }

  /// Joins the items with commas, or returns `none` if there are no items.
  static String list(Traversable<?> items, String none) {
    return items.isEmpty() ? none : items.mkString(", ");
  }

  /// Joins the items as `a, b and c`.
  public static String and(Iterable<?> items) {
    var all = Vector.ofAll(items);
    return all.size() < 2 ? all.mkString() : all.init().mkString(", ") + " and " + all.last();
  }

  /// Returns `once` or, for example, `2 times`.
  public static String times(int count) {
    return count == 1 ? "once" : count + " times";
  }

  /// Formats the state of a rank so that it can follow "is": `active`, `in resolve`, `down`.
  public static String state(MdsMap.State state) {
    return state == MdsMap.State.FAILED ? "down" : (state.isRecovering() ? "in " : "") + state;
  }

  /// Formats an MDS map: its epoch, and the ranks that are not active or have been restarted.
  static String map(MdsMap map) {
    var ranks = new ArrayList<String>();
    map.state()
        .forEach((rank, state) -> {
          int incarnation = map.incarnationOf(rank);
          if (state != MdsMap.State.ACTIVE || incarnation > 1) {
            ranks.add(
                "r"
                    + rank
                    + " "
                    + state
                    + (incarnation > 1 ? " (incarnation " + incarnation + ")" : ""));
          }
        });
    return "map " + map.epoch() + ": " + list(Vector.ofAll(ranks), "all active");
  }
}
