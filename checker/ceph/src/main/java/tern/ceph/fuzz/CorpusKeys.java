package tern.ceph.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tern.ceph.codec.ModelCodec;
import tern.ceph.trace.format.EnabledRepairs;
import tern.checker.value.Value;
import tern.kernel.Repair;

/// Lets the fuzzer find a corpus that an older release of Tern saved, by listing a model's
/// constants as each release would have written them.
///
/// A corpus directory is named after a hash of its model's constants. The constants change when a
/// release adds a bound, or adds a repair to `sound`, the protocol with all repairs. An older
/// corpus of the same model therefore has a different name.
public final class CorpusKeys {
  private static final String REPAIRS = "Repairs";

  private CorpusKeys() {}

  /// Returns a model's constants as each release of Tern would have written them. The list begins
  /// with this release, and continues to the oldest. Only a model of Reef has the constant `Reef`
  /// in its keys.
  public static List<SortedMap<String, Value>> of(Map<String, Value> constants) {
    var keys = new ArrayList<SortedMap<String, Value>>();
    for (var repairs : repairSets(constants.getOrDefault(REPAIRS, Value.set()))) {
      var key = new TreeMap<>(constants);
      key.put(REPAIRS, repairs);
      key.remove(ModelCodec.REEF, Value.of(false));
      keys.add(new TreeMap<>(key));
      // Releases add new bounds at the end, so remove them from the end. An earlier release can
      // have run this model only if the bounds that it lacked have their default values.
      for (var bound : ModelCodec.DEFAULTS.reversed().entrySet()) {
        if (bound.getKey().equals(REPAIRS) || bound.getKey().equals(ModelCodec.REEF)) {
          continue;
        }
        if (!key.remove(bound.getKey(), bound.getValue())) {
          break;
        }
        keys.add(new TreeMap<>(key));
      }
    }
    return keys;
  }

  private static List<Value> repairSets(Value repairs) {
    var sets = new ArrayList<>(List.of(repairs));
    if (repairs.equals(names(List.of(Repair.values())))) {
      EnabledRepairs.formerlySound().forEach(former -> sets.add(names(former)));
    }
    return sets;
  }

  private static Value names(List<?> repairs) {
    return Value.set(repairs.stream().map(repair -> Value.of(repair.toString())).toList());
  }
}
