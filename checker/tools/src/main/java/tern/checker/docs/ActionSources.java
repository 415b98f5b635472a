package tern.checker.docs;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Where each action is written down: in the spec, in the kernel, in Ceph.
public final class ActionSources {
  private final Map<String, SpecActions.Action> spec;
  private final Map<String, KernelMethods.Method> kernel;

  private ActionSources(
      Map<String, SpecActions.Action> spec, Map<String, KernelMethods.Method> kernel) {
    this.spec = spec;
    this.kernel = kernel;
  }

  /// What there is of one action; empty where nothing is.
  ///
  /// @param module of the spec
  /// @param method of the kernel, as `Type.method`
  /// @param ceph the functions of Ceph
  public record Source(String module, String method, List<String> ceph) {
    public Source {
      ceph = List.copyOf(ceph);
    }
  }

  /// Reads the sources.
  ///
  /// @param home the top of a clone
  public static ActionSources read(Path home) {
    return new ActionSources(SpecActions.read(home.resolve("spec")), KernelMethods.read(home));
  }

  /// The sources of an action.
  public Source of(String action) {
    var inSpec = spec.get(action);
    var inKernel = kernel.get(action);
    return new Source(
        inSpec == null ? "" : inSpec.module(),
        inKernel == null ? "" : inKernel.type() + "." + inKernel.name(),
        inSpec == null ? List.of() : inSpec.ceph());
  }
}
