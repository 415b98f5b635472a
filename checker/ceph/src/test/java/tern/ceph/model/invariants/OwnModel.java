package tern.ceph.model.invariants;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;
import tern.binding.Installation;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.checker.explore.ClusterSystem;
import tern.checker.explore.Member;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.engine.system.Question;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.tla.tlc.SpecService;

/// One of Ceph's models, with invariants of a user's own and the TLC that evaluates them.
final class OwnModel implements AutoCloseable {
  final List<String> notes = new ArrayList<>();
  final ModelFile file;
  final Model model;
  private final InvariantEvaluator evaluator = new InvariantEvaluator(notes::add);

  /// Writes the model's files to `directory`.
  ///
  /// @param formulas the definition of each invariant, by name
  OwnModel(String name, SequencedMap<String, String> formulas, Path directory) throws IOException {
    var definitions =
        formulas.entrySet().stream()
            .map(it -> it.getKey() + " == " + it.getValue() + "\n")
            .collect(joining());
    Files.writeString(
        directory.resolve("Own.tla"),
        "---- MODULE Own ----\nEXTENDS Liveness\n" + definitions + "====\n");
    var config =
        Files.readString(Installation.models().resolve(name + ".cfg"))
            + "INVARIANTS "
            + String.join(" ", formulas.keySet());
    file =
        ModelFile.read(
            Files.writeString(directory.resolve("Own.cfg"), config), Installation.spec());
    model = file.model(Protocol.SEED);
  }

  OwnInvariants invariants() {
    return OwnInvariants.of(file.properties(), file.config(), evaluator);
  }

  SpecService tlc() {
    return evaluator.service(file.properties(), file.config());
  }

  StateGraph<Cluster, Event> explore(List<Question<Cluster, Member>> questions) {
    return explore(model, questions);
  }

  static StateGraph<Cluster, Event> explore(
      Model model, List<Question<Cluster, Member>> questions) {
    return new Explorer(2)
        .explore(new ClusterSystem(model), questions, Limits.NONE, ExploreProgress.NONE);
  }

  @Override
  public void close() {
    evaluator.close();
  }
}
