package tern.ceph.codec;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toSet;

import io.vavr.collection.TreeSet;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import tern.checker.value.Bool;
import tern.checker.value.Fn;
import tern.checker.value.Int;
import tern.checker.value.SetOf;
import tern.checker.value.Value;
import tern.kernel.KillPoint;
import tern.kernel.KillPoint.Role;
import tern.kernel.Repair;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shape;
import tern.kernel.cluster.Shapes;
import tern.support.Excerpt;
import tern.support.ReadOnly;
import tern.support.Suggestions;
import tern.tla.trace.Fields;

/// Builds a kernel [Model] from the constants of a TLC configuration. Only the constant `Shape` is
/// required. The optional constants are `KillExportAt`, `KillImportAt`, `Reef`, `Repairs`, and the
/// bounds named `Max...`, of which there is one for each component of [Budget].
public final class ModelCodec {
  /// The name of the constant that selects Ceph Reef instead of Nautilus.
  public static final String REEF = "Reef";

  private static final String SHAPE = "Shape";
  private static final String KILL_EXPORT_AT = "KillExportAt";
  private static final String KILL_IMPORT_AT = "KillImportAt";
  private static final String REPAIRS = "Repairs";
  private static final Set<Value> REPAIR_NAMES =
      Arrays.stream(Repair.values()).map(r -> Value.of(r.toString())).collect(toSet());

  /// The constants that a configuration may omit, with the default values that the spec defines.
  public static final SequencedMap<String, Value> DEFAULTS = defaults();

  private static final List<String> CONSTANTS =
      Stream.concat(Stream.of(SHAPE), DEFAULTS.keySet().stream()).toList();

  private ModelCodec() {}

  /// Whether the spec has a constant of this name.
  public static boolean isConstant(String name) {
    return CONSTANTS.contains(name);
  }

  private static SequencedMap<String, Value> defaults() {
    var defaults = new LinkedHashMap<String, Value>();
    defaults.put(KILL_EXPORT_AT, Value.of(0));
    defaults.put(KILL_IMPORT_AT, Value.of(0));
    for (var component : KernelReflection.parts(Budget.class).components()) {
      defaults.put(boundName(component.name()), Value.of(0));
    }
    defaults.put(REEF, Value.of(false));
    defaults.put(REPAIRS, Value.set());
    return ReadOnly.sequenced(defaults);
  }

  /// Returns the model with these constants.
  ///
  /// @throws CodecException if a constant is unknown, invalid or missing
  public static Model decode(Map<String, Value> constants) {
    requireKnown(constants.keySet());
    var all = new TreeMap<>(DEFAULTS);
    all.putAll(constants);
    var shape = shape(required(all, SHAPE));
    var kills =
        kills(all, KILL_EXPORT_AT, Role.EXPORTER).addAll(kills(all, KILL_IMPORT_AT, Role.IMPORTER));
    var repairs = required(all, REPAIRS);
    var bounds = new TreeMap<String, Value>();
    for (var component : KernelReflection.parts(Budget.class).components()) {
      var name = boundName(component.name());
      bounds.put(component.name(), requireCount(name, required(all, name)));
    }
    return Model.of(shape, kills, budget(bounds), repairs(repairs))
        .withReef(reef(required(all, REEF)));
  }

  /// Returns a model's topology and its bounds above zero, as the values of `--set` options.
  public static SortedMap<String, String> topologyAndBounds(Model model) {
    var set = new TreeMap<>(Map.of(SHAPE, ShapeCodec.encode(model.shape()).toString()));
    Fields.mappings(new Codecs().of(Budget.class).encode(model.bounds()))
        .forEach((name, count) -> set.put(boundName(Scalars.text(name)), count.toString()));
    set.values().removeIf("0"::equals);
    return set;
  }

  private static boolean reef(Value value) {
    if (value instanceof Bool) {
      return value.equals(Value.of(true));
    }
    throw new CodecException("expected TRUE or FALSE, not " + Excerpt.of(value.toString()))
        .under(REEF);
  }

  /// Rejects unknown constants. This check comes first, so that a misspelt name is reported as such
  /// and not as a missing constant.
  private static void requireKnown(Set<String> names) {
    for (var name : names) {
      if (!CONSTANTS.contains(name)) {
        throw new CodecException("no such constant" + Suggestions.suggestion(name, CONSTANTS))
            .under(name);
      }
    }
  }

  private static Shape shape(Value topology) {
    try {
      return topology instanceof Fn
          ? ShapeCodec.decode(topology)
          : Shapes.named(Scalars.text(topology));
    } catch (CodecException e) {
      throw e.under(SHAPE);
    } catch (IllegalArgumentException e) {
      throw new CodecException(String.valueOf(e.getMessage())).under(SHAPE);
    }
  }

  private static TreeSet<KillPoint> kills(
      SortedMap<String, Value> constants, String name, Role role) {
    try {
      return KillPoint.at(role, Scalars.number(requireCount(name, required(constants, name))));
    } catch (IllegalArgumentException e) {
      throw new CodecException(String.valueOf(e.getMessage())).under(name);
    }
  }

  private static Budget budget(SortedMap<String, Value> bounds) {
    return (Budget) requireNonNull(new Codecs().of(Budget.class).decode(Value.record(bounds)));
  }

  @SuppressWarnings("unchecked") // SetCodec returns a TreeSet of the element type
  private static TreeSet<Repair> repairs(Value repairs) {
    try {
      return (TreeSet<Repair>) new SetCodec(new EnumCodec(Repair.class)).decode(repairs);
    } catch (CodecException _) {
      throw new CodecException(noRepairs(repairs)).under(REPAIRS);
    }
  }

  /// Whether every element of the set is the name of a repair.
  public static boolean areRepairs(SetOf names) {
    return names.elements().stream().allMatch(REPAIR_NAMES::contains);
  }

  /// Returns the error message for a value that is not a set of repair names.
  public static String noRepairs(Value repairs) {
    return Excerpt.of(repairs.toString())
        + " is not a set of repairs; valid names: "
        + TreeSet.of(Repair.values()).mkString(", ");
  }

  private static Value required(SortedMap<String, Value> constants, String name) {
    var value = constants.get(name);
    if (value == null) {
      throw new CodecException("the constant is missing").under(name);
    }
    return value;
  }

  private static Value requireCount(String name, Value value) {
    if (value instanceof Int number && number.number() >= 0) {
      return value;
    }
    throw new CodecException("expected a non-negative number, not " + Excerpt.of(value.toString()))
        .under(name);
  }

  private static String boundName(String component) {
    return "Max" + Character.toUpperCase(component.charAt(0)) + component.substring(1);
  }
}
