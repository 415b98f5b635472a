package tern.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import tern.binding.Installation;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.support.Cleanup;
import tern.support.UserError;
import tern.tla.tlc.TlcJar;
import tern.tools.bench.FuzzBench.Figure;

/// Measures what a user's invariant adds to `tern explore` on a model of Ceph, and how fast plain
/// TLC checks it. Each figure has the distinct states and the processor time, including start-up.
///
/// @param model a `.cfg` file that names a true invariant of the module beside it
record InvariantBench(Path model, TlcJar tlc) {
  private static final int THREADS = 2;

  /// How long TLC searches. The whole search would take it many times as long.
  private static final Duration TLC_TIME = Duration.ofMinutes(1);

  List<Figure> run() {
    var file = ModelFile.read(model, Installation.spec());
    var config = file.changed(List.of(), Protocol.SOUND, List.of());
    var directory = Cleanup.temporaryDirectory();
    try {
      var plain = Files.writeString(directory.resolve("Plain.cfg"), config.text());
      var invariant = file.properties().invariants().getFirst();
      var tlcAlone =
          new PlainTlc(
              tlc,
              Installation.spec().resolve("Liveness.tla"),
              invariant.name() + " == " + invariant.formula(),
              config.checking(List.of(invariant.name()), List.of()).text());
      return List.of(
          figure("explore without a user's invariant", explore(plain)),
          figure("explore with " + invariant.name(), explore(model)),
          figure("TLC with only " + invariant.name(), tlcAlone.search(THREADS, TLC_TIME).sample()));
    } catch (IOException e) {
      throw new UserError("cannot write the benchmark's model: " + e, e);
    } finally {
      Cleanup.delete(directory);
    }
  }

  private static Sample explore(Path file) {
    var sound = new BenchModel(file.toString(), /* set= */ Map.of());
    return TernProcess.run(sound.command("explore", "--threads", "" + THREADS, "--json"))
        .explored();
  }

  private static Figure figure(String what, Sample sample) {
    return new Figure(what, sample.states(), sample.processor());
  }
}
