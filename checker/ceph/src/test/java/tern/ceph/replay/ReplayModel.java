package tern.ceph.replay;

import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import tern.ceph.codec.ClusterCodec;
import tern.ceph.codec.EventCodec;
import tern.ceph.codec.ModelCodec;
import tern.ceph.codec.SmallModel;
import tern.ceph.fuzz.LargerModels;
import tern.ceph.fuzz.RandomModel;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.checker.conform.SameGraph;
import tern.checker.explore.ClusterSystem;
import tern.checker.value.Value;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.support.Cleanup;
import tern.support.OutputFile;
import tern.tla.config.Config;

/// One model, as TLC and the kernel each need it.
///
/// @param config the constants of the spec
/// @param kernel the kernel's model, which differs from `config` only in tests of the replay itself
record ReplayModel(Config config, Model kernel) {
  private static final ModelFile BASE = file(RandomModel.BASE);

  ReplayModel(Config config) {
    this(config, ModelCodec.decode(config.constants()));
  }

  /// Returns a model of the manifest.
  static ReplayModel named(String name, Protocol protocol) {
    return new ReplayModel(file(name).changed(List.of(), protocol, List.of()));
  }

  /// Returns the model whose constants have their defaults, apart from these `NAME = VALUE`.
  static ReplayModel of(Collection<String> assignments) {
    var config = BASE.config();
    for (var constant : ModelCodec.DEFAULTS.entrySet()) {
      config = config.with(constant.getKey(), constant.getValue());
    }
    for (var assignment : assignments) {
      config = config.set(assignment);
    }
    return new ReplayModel(config);
  }

  /// Returns a model as `tern fuzz --swarm` draws them. Consecutive seeds take each protocol in
  /// turn, with many exports or with several failures.
  static ReplayModel random(long seed) {
    var drawn = seed % 2 == 0 ? RandomModel.deep(seed) : RandomModel.wide(seed);
    var assignments = drawn.constants().entrySet().stream().map(String::valueOf).toList();
    var protocol =
        List.of(Protocol.SEED, Protocol.SOUND, Protocol.REEF).get(Math.floorMod(seed, 3));
    return new ReplayModel(BASE.changed(assignments, protocol, List.of()));
  }

  /// Returns this model with larger budgets, as [LargerModels] draws them.
  ReplayModel enlarged(SplittableRandom random) {
    var larger = LargerModels.of(kernel, random);
    var changed = config.with(ModelCodec.REEF, Value.of(larger.reef()));
    for (var constant : ModelCodec.topologyAndBounds(larger).entrySet()) {
      changed = changed.set(constant.toString());
    }
    return new ReplayModel(changed);
  }

  /// Returns the comparison of this model's kernel with its spec, through Tern's public API.
  SameGraph<Cluster, Event> withSpec() {
    var module = Cleanup.temporaryDirectory().resolve("Model.tla");
    OutputFile.renew(
        module, "---- MODULE Model ----\nEXTENDS Reachability\n" + config.definitions() + "====\n");
    OutputFile.renew(
        module.resolveSibling("Model.cfg"), config.checking(List.of(), List.of()).text());
    return SameGraph.of(new ClusterSystem(kernel), module)
        .library(SmallModel.SPEC)
        .variables(ClusterCodec.remembering()::encode)
        .actions(new EventCodec()::encode);
  }

  static ModelFile file(String name) {
    return ModelFile.find(SmallModel.SPEC.resolve("models"), name);
  }

  /// Returns the constants that differ from their defaults, as [#of] takes them.
  List<String> assignments() {
    return config.withoutDefaults(ModelCodec.DEFAULTS).constants().entrySet().stream()
        .map(it -> it.getKey() + " = " + it.getValue())
        .toList();
  }
}
