package tern.ceph.replay;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import tern.ceph.fuzz.StoredTraces;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.replay.ReplayPath.Kind;
import tern.ceph.trace.describe.Actions;
import tern.ceph.trace.format.TraceFile;

/// The [StoredTraces] as paths.
final class Counterexamples {
  private Counterexamples() {}

  /// Returns every finding, open trace and repaired trace. A repair forbids some steps of the last.
  static List<ReplayPath> all() {
    var current = Stream.concat(StoredTraces.findings().stream(), StoredTraces.open().stream());
    return Stream.concat(
            current.map(it -> read(it, Kind.STRICT)),
            StoredTraces.repaired().stream().map(it -> read(it, Kind.LENIENT)))
        .toList();
  }

  /// Returns a trace under the protocol that its header names.
  private static ReplayPath read(Path file, Kind kind) {
    var protocol = String.valueOf(TraceFile.read(file).head().protocol());
    return read(file, Protocol.valueOf(protocol.toUpperCase(Locale.ROOT)), kind);
  }

  static ReplayPath read(Path file, Protocol protocol, Kind kind) {
    var trace = TraceFile.read(file);
    var head = trace.head();
    var assignments = head.set().entrySet().stream().map(String::valueOf).toList();
    var config =
        ReplayModel.file(String.valueOf(head.model()))
            .changed(assignments, protocol, head.repairs());
    var steps =
        trace.steps().stream()
            .flatMap(step -> Stream.ofNullable(step.call()))
            .map(call -> Actions.event(call).orElseThrow())
            .toList();
    return new ReplayPath(String.valueOf(file.getFileName()), new ReplayModel(config), steps, kind);
  }
}
