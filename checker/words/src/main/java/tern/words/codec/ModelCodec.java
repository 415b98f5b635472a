package tern.words.codec;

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
import tern.tla.ReadOnly;
import tern.tla.config.Excerpt;
import tern.tla.config.Nearest;

/// Models of the kernel from the constants of a TLC configuration: `Shape`, and whatever is not to
/// have its default of `KillExportAt`, `KillImportAt`, `Repairs` and, for each component of
/// [Budget], a bound `Max...`.
public final class ModelCodec {
  private static final String SHAPE = "Shape";
  private static final String KILL_EXPORT_AT = "KillExportAt";
  private static final String KILL_IMPORT_AT = "KillImportAt";
  private static final String REPAIRS = "Repairs";
  private static final Set<Value> NAMES =
      Arrays.stream(Repair.values()).map(r -> Value.of(r.toString())).collect(toSet());

  /// What a configuration may leave out, with the values that the spec defines.
  public static final SequencedMap<String, Value> DEFAULTS = defaults();

  private static final List<String> CONSTANTS =
      Stream.concat(Stream.of(SHAPE), DEFAULTS.keySet().stream()).toList();

  private ModelCodec() {}

  private static SequencedMap<String, Value> defaults() {
    var defaults = new LinkedHashMap<String, Value>();
    defaults.put(KILL_EXPORT_AT, Value.of(0));
    defaults.put(KILL_IMPORT_AT, Value.of(0));
    for (var component : Anatomy.parts(Budget.class).components()) {
      defaults.put(bound(component.name()), Value.of(0));
    }
    defaults.put(REPAIRS, Value.set());
    return ReadOnly.sequenced(defaults);
  }

  /// The model with these constants; a [CodecException] names the one that is wrong or missing.
  public static Model decode(Map<String, Value> constants) {
    requireKnown(constants.keySet());
    var rest = new TreeMap<>(DEFAULTS);
    rest.putAll(constants);
    var shape = shape(take(rest, SHAPE));
    var kills =
        kills(rest, KILL_EXPORT_AT, Role.EXPORTER)
            .addAll(kills(rest, KILL_IMPORT_AT, Role.IMPORTER));
    var repairs = take(rest, REPAIRS);
    var bounds = new TreeMap<String, Value>();
    for (var component : Anatomy.parts(Budget.class).components()) {
      var name = bound(component.name());
      bounds.put(component.name(), count(name, take(rest, name)));
    }
    return Model.of(shape, kills, budget(bounds), repairs(repairs));
  }

  /// A misspelt name is told rather than that the right one is missing.
  private static void requireKnown(Set<String> names) {
    for (var name : names) {
      if (!CONSTANTS.contains(name)) {
        throw new CodecException("no such constant" + Nearest.suggestion(name, CONSTANTS))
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
      return KillPoint.at(role, Scalars.number(count(name, take(constants, name))));
    } catch (IllegalArgumentException e) {
      throw new CodecException(String.valueOf(e.getMessage())).under(name);
    }
  }

  private static Budget budget(SortedMap<String, Value> bounds) {
    return (Budget) requireNonNull(new Codecs().of(Budget.class).decode(Value.record(bounds)));
  }

  @SuppressWarnings("unchecked") // that is what SetCodec makes
  private static TreeSet<Repair> repairs(Value repairs) {
    try {
      return (TreeSet<Repair>) new SetCodec(new EnumCodec(Repair.class)).decode(repairs);
    } catch (CodecException _) {
      throw new CodecException(noRepairs(repairs)).under(REPAIRS);
    }
  }

  /// Whether these are names of repairs.
  public static boolean areRepairs(SetOf names) {
    return names.elements().stream().allMatch(NAMES::contains);
  }

  /// What is said of something that should be a set of such names.
  public static String noRepairs(Value repairs) {
    return Excerpt.of(repairs.toString())
        + " is not a set of repairs; valid names: "
        + TreeSet.of(Repair.values()).mkString(", ");
  }

  private static Value take(SortedMap<String, Value> constants, String name) {
    var value = constants.remove(name);
    if (value == null) {
      throw new CodecException("the constant is missing").under(name);
    }
    return value;
  }

  private static Value count(String name, Value value) {
    if (value instanceof Int number && number.number() >= 0) {
      return value;
    }
    throw new CodecException("expected a non-negative number, not " + Excerpt.of(value.toString()))
        .under(name);
  }

  private static String bound(String component) {
    return "Max" + Character.toUpperCase(component.charAt(0)) + component.substring(1);
  }
}
