package tern.cli.command;

import tern.ceph.CephBinding;
import tern.ceph.fuzz.generated.ClusterSize;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Model;
import tern.support.UserError;
import tern.tla.trace.TraceHeader;

/// Creates the model of a generated cluster.
public final class GeneratedModel {
  private GeneratedModel() {}

  /// Generates a model of a cluster of the given size, and applies the command-line options to it.
  /// Parsing those options needs a `.cfg` file. A generated cluster has none, so this method uses
  /// the file of the built-in model `handover`.
  public static CephBinding of(ModelOptions options, ClusterSize size, TraceHeader header) {
    var template = options.choose("handover", header);
    var head = template.head();
    if (head.set().containsKey("Shape")) {
      throw new UserError(size + " is a generated cluster, so its Shape cannot be set");
    }
    var bounds = ClusterSize.budgets();
    for (var kind : Budget.Kind.values()) {
      if (head.set().keySet().stream().anyMatch(("Max" + kind)::equalsIgnoreCase)) {
        bounds = bounds.with(kind, template.model().bounds().left(kind));
      }
    }
    return new CephBinding(
        template.file(),
        template.config(),
        Model.of(size.shape(), template.model().kills(), bounds, template.model().repairs())
            .withReef(template.model().reef()),
        new TraceHeader(
            size.toString(), head.protocol(), head.repairs(), head.set(), /* violates= */ null));
  }
}
