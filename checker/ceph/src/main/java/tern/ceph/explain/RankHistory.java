package tern.ceph.explain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tern.ceph.trace.describe.MigrationSide;
import tern.ceph.trace.describe.Participant;
import tern.ceph.trace.describe.Phrases;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.session.Session;

/// Describes the state of a rank at one point of a trace, and since which step each detail has been
/// true. Each description is a phrase that can follow the rank's name, such as "has been in resolve
/// since step 27".
///
/// @param step the number of steps taken so far

record RankHistory(TraceIndex trace, Participant rank, int step) {
  Mds mds() {
    return rank.mds(trace.state(step));
  }

  private int since(Function<Mds, ?> reading) {
    return trace.since(step, state -> reading.apply(rank.mds(state)));
  }

  /// Whether the rank has an export or an import of `dir`, as `side` selects.
  boolean has(MigrationSide side, Dir dir) {
    return side.of(mds(), dir).isPresent();
  }

  /// Whether the rank has or has had an export or an import of `dir`, as `side` selects.
  boolean everHad(MigrationSide side, Dir dir) {
    return has(side, dir) || since(mds -> side.of(mds, dir).isPresent()) > 0;
  }

  /// Describes the rank's export or import of `dir`, or says that there is none. An example is `has
  /// an import of /a from r0 (t1) that has been in DISCOVERED since step 4 (HandleExportDiscover)`.
  String migration(MigrationSide side, Dir dir) {
    int since = since(mds -> side.of(mds, dir).map(MigrationSide.Migration::phase));
    var now = side.of(mds(), dir).orElse(null);
    if (now != null) {
      return "has an %s of %s %s (t%s) that has been in %s since %s"
          .formatted(side, dir, side.peer(now), now.tid(), now.phase(), trace.cite(since));
    }
    return since == 0
        ? "has never had an %s of %s".formatted(side, dir)
        : "has had no %s of %s since %s".formatted(side, dir, trace.cite(since));
  }

  /// Describes when a dirfrag left the rank's cache. The result is empty if the dirfrag is still
  /// cached, or was never cached.
  Optional<String> uncached(Dir dir) {
    int since = since(mds -> mds.holds(dir));
    return since == 0 || mds().holds(dir)
        ? Optional.empty()
        : Optional.of("has not had %s in its cache since %s".formatted(dir, trace.cite(since)));
  }

  /// Describes each client session that is not open.
  List<String> sessions() {
    var facts = new ArrayList<String>();
    var sessions = mds().sessionMap().sessions();
    for (var client : sessions.keySet()) {
      var state = sessions.get(client).get().state();
      if (state != Session.State.OPEN) {
        int since = since(mds -> mds.sessionMap().sessions().get(client).map(Session::state));
        facts.add(
            "has had %s's session in the state %s since %s"
                .formatted(client, state, trace.cite(since)));
      }
    }
    return facts;
  }

  /// Describes the rank's own state: `has been in resolve since step 27 (HandleMdsMap)`.
  String ownState() {
    return "has been " + Phrases.state(mds().state()) + " since " + trace.cite(since(Mds::state));
  }

  /// Describes what this rank's MDS map says about the rank `other`, such as `has known since step
  /// 5 (HandleMdsMap) that r1 is stopping`. The result is empty if the map shows `other` as active.
  Optional<String> viewOf(Rank other) {
    var state = mds().map().stateOf(other);
    var since = trace.cite(since(mds -> mds.map().stateOf(other)));
    var who = Participant.of(other).equals(rank) ? "it" : "r" + other;
    return state == MdsMap.State.ACTIVE
        ? Optional.empty()
        : Optional.of(
            "has known since %s that %s is %s".formatted(since, who, Phrases.state(state)));
  }
}
