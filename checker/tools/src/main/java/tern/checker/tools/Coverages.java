package tern.checker.tools;

import java.util.List;
import tern.checker.ceph.model.Manifest.Size;
import tern.checker.ceph.model.ModelFile;
import tern.checker.cli.ModelOptions;
import tern.checker.engine.Text;
import tern.checker.tools.coverage.Coverage;
import tern.tla.support.StatusLine;

/// Computes the coverage of models for the commands, and shows a progress line meanwhile.
final class Coverages {
  private Coverages() {}

  /// Explores these models under both the unrepaired and the repaired protocol, and returns their
  /// coverage.
  static Coverage explore(List<ModelFile> models) {
    int threads = Runtime.getRuntime().availableProcessors();
    try (var progress = new StatusLine()) {
      return Coverage.of(
          models,
          threads,
          (protocol, model) ->
              (states, waiting, _, depth) ->
                  progress.show(() ->
                      Text.format(
                          "%s %s: %,d states, %,d queued, depth %d",
                          model, protocol, states, waiting, depth)));
    }
  }

  /// Explores every model except the large ones, and returns their coverage.
  static Coverage exploreAll() {
    return explore(ModelFile.upTo(ModelOptions.directory(), Size.ALL));
  }
}
