package tern.checker.tools.docs;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import tern.checker.ceph.model.SpecActions;

/// An index of where each action is defined in the spec, in the kernel and in Ceph.
public final class ActionSources {
  private final Map<String, SpecActions.Action> spec;
  private final Map<String, KernelMethods.Method> kernel;

  private ActionSources(
      Map<String, SpecActions.Action> spec, Map<String, KernelMethods.Method> kernel) {
    this.spec = spec;
    this.kernel = kernel;
  }

  /// The places where one action is defined in the TLA+ spec, in the Java implementation (the
  /// kernel) and in Ceph. If one of the three does not define the action, its field is empty.
  ///
  /// @param module the name of the spec's module
  /// @param method the kernel's method, as `Type.method`
  /// @param ceph the names of Ceph's functions
  public record Source(String module, String method, List<String> ceph) {
    public Source {
      ceph = List.copyOf(ceph);
    }
  }

  /// Builds the index from the sources of the spec and the kernel.
  ///
  /// @param home the root directory of the repository
  public static ActionSources read(Path home) {
    return new ActionSources(SpecActions.read(home.resolve("spec")), KernelMethods.read(home));
  }

  /// Returns where the named action is defined in the spec, the kernel and Ceph.
  public Source of(String action) {
    var inSpec = spec.get(action);
    var inKernel = kernel.get(action);
    return new Source(
        inSpec == null ? "" : inSpec.module(),
        inKernel == null ? "" : inKernel.type() + "." + inKernel.name(),
        inSpec == null ? List.of() : inSpec.ceph());
  }
}
