package tern.tla.child;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tern.support.UserError;
import tern.tla.child.actions.LoadedSpec;
import tern.tla.child.tree.SpecTree;
import tern.tla.config.ConfigFile;
import tern.tla.wire.SpecLocation;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.ITool;

/// Finds the definitions of a spec that its configuration uses.
///
/// @param config empty if only TLC can read it, so that every definition counts as used
record UsedDefinitions(ITool tool, Optional<ConfigFile> config) {
  static UsedDefinitions of(ITool tool, SpecLocation location) {
    try {
      String file = location.config() + ".cfg";
      var config = new ConfigFile(line -> file, Files.readString(Path.of(file)));
      return new UsedDefinitions(tool, Optional.of(config));
    } catch (UserError ignored) {
      return new UsedDefinitions(tool, Optional.empty());
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  SpecTree tree() {
    return treeWith(/* formulas= */ List.of(), /* names= */ List.of());
  }

  /// Returns the tree of these definitions, and also of further formulas and named definitions.
  SpecTree treeWith(List<? extends SemanticNode> formulas, List<String> names) {
    Set<String> replaced =
        config.stream()
            .flatMap(it -> it.assignments().stream())
            .map(it -> it.name().text())
            .collect(Collectors.toSet());
    List<SemanticNode> roots = new ArrayList<>(formulas);
    for (OpDefNode operator : LoadedSpec.processor(tool).getRootModule().getOpDefs()) {
      String name = operator.getName().toString();
      boolean isUsed = config.map(it -> it.mentions(name)).orElse(true) || names.contains(name);
      if (isUsed && !replaced.contains(name)) {
        roots.add(operator.getBody());
      }
    }
    return new SpecTree(tool, roots, replaced);
  }
}
