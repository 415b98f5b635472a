package tern.ceph.codec;

import java.nio.file.Path;
import java.util.TreeMap;
import tern.checker.value.Value;
import tern.kernel.cluster.Model;
import tern.tla.tlc.TlcSpec;

/// Builds small models for tests from a shape and bounds. Each bound is 0 by default.
public record SmallModel(TreeMap<String, Value> constants) {
  /// The directory of the spec.
  public static final Path SPEC = Path.of(System.getProperty("tern.home", ".."), "spec");

  public static SmallModel of(String shape) {
    var constants = new TreeMap<String, Value>();
    constants.put("Shape", Value.of(shape));
    return new SmallModel(constants);
  }

  /// Returns a copy in which the bound `"Max" + bound` has the given value.
  public SmallModel with(String bound, int number) {
    var changed = new TreeMap<>(constants);
    changed.put("Max" + bound, Value.of(number));
    return new SmallModel(changed);
  }

  /// Returns a copy with a kill point armed. `constant` is `KillExportAt` or `KillImportAt`.
  public SmallModel killing(String constant, int number) {
    var changed = new TreeMap<>(constants);
    changed.put(constant, Value.of(number));
    return new SmallModel(changed);
  }

  public Model model() {
    return ModelCodec.decode(constants);
  }

  /// Returns this model's spec for TLC, with the named root module in `directory`.
  public TlcSpec spec(Path directory, String module) {
    var config = new StringBuilder("SPECIFICATION Spec\nCONSTANTS\n");
    constants.forEach((name, value) -> config.append(name + " = " + value + "\n"));
    return new TlcSpec(directory.resolve(module + ".tla"), config.toString());
  }
}
