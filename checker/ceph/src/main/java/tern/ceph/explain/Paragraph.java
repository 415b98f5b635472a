package tern.ceph.explain;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import tern.ceph.trace.describe.Participant;
import tern.kernel.Mds;
import tern.kernel.client.ClientState;
import tern.kernel.cluster.Cluster;
import tern.kernel.session.Client;

/// Collects the sentences that explain the last state of a trace.

abstract class Paragraph {
  final TraceIndex trace;

  /// The number of the trace's last step.
  final int last;

  /// The state of the cluster at the end of the trace.
  final Cluster end;

  final List<String> sentences = new ArrayList<>();

  Paragraph(TraceIndex trace) {
    this.trace = trace;
    this.last = trace.path().length();
    this.end = trace.path().last();
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation needs a dependency
  final void say(String format, Object... arguments) {
    sentences.add(format.formatted(arguments));
  }

  /// Returns the last step that changed one detail of a rank's state, or 0 if no step did. The
  /// function `reading` extracts that detail.
  final int since(Mds mds, Function<Mds, ?> reading) {
    return trace.since(last, at(mds, reading));
  }

  /// Returns a phrase that says when a value last changed during the trace, such as `since step 3
  /// (Halt)` or, if it never did, `from the start`. `reading` extracts the value from a state.
  final String sinceChange(Function<Cluster, ?> reading) {
    return sinceChange(reading, "from the start");
  }

  /// Returns the phrase of [#sinceChange(Function)], or `never` if the value has never changed.
  final String sinceChange(Function<Cluster, ?> reading, String never) {
    int since = trace.since(last, reading);
    return since == 0 ? never : "since " + trace.citeWithMessage(since);
  }

  /// Returns a function that finds this rank in a state of the cluster, and applies `reading` to
  /// the rank's state.
  static <T> Function<Cluster, T> at(Mds mds, Function<Mds, T> reading) {
    return state -> reading.apply(Participant.of(mds.rank()).mds(state));
  }

  /// Returns a function that finds this client in a state of the cluster, and applies `reading` to
  /// the client's state.
  static <T> Function<Cluster, T> at(Client client, Function<ClientState, T> reading) {
    return state -> reading.apply(Participant.of(client).clientState(state));
  }
}
