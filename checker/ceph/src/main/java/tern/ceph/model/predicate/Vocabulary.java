package tern.ceph.model.predicate;

import static java.util.stream.Collectors.toSet;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tern.ceph.codec.ModelIdentifiers;
import tern.ceph.model.phases.PhaseMachine;
import tern.ceph.model.phases.Role;
import tern.kernel.Assertion;
import tern.kernel.MdsMap;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;

/// The names that a predicate may use.
///
/// @param names the ranks, clients and directories of the model
/// @param assertions the names of the assertions that can fail
/// @param properties the names of the properties of single states
/// @param aliases for each of `properties` that only stands for another one, the name of that one
public record Vocabulary(
    ModelIdentifiers names,
    Set<String> assertions,
    Set<String> properties,
    Map<String, String> aliases) {
  /// The phases of an export in their normal order, followed by the phase of a cancelled export.
  static final List<String> EXPORT_PHASES = phases(Role.EXPORTER);

  /// The phases of an import in their normal order, followed by the phase of an aborted import.
  static final List<String> IMPORT_PHASES = phases(Role.IMPORTER);

  static final List<String> MESSAGES = SituationMessage.names();

  /// The rank states that a predicate may name: `halted`, and every state of the MDS map except
  /// `FAILED`, in which a rank never sees itself.
  static final List<String> RANK_STATES =
      Vector.of(MdsMap.State.values())
          .remove(MdsMap.State.FAILED)
          .map(String::valueOf)
          .append("halted")
          .toJavaList();

  /// The properties of single states, by name.
  private static final TreeMap<String, Property> PROPERTIES =
      Invariants.all()
          .filter(it -> it.kind() != Property.Kind.PROP)
          .foldLeft(TreeMap.empty(), (all, it) -> all.put(it.name(), it));

  public Vocabulary {
    assertions = Set.copyOf(assertions);
    properties = Set.copyOf(properties);
    aliases = Map.copyOf(aliases);
  }

  Vocabulary(ModelIdentifiers names, Set<String> assertions, Set<String> properties) {
    this(names, assertions, properties, /* aliases= */ Map.of());
  }

  /// Returns the vocabulary of a model of the kernel.
  public static Vocabulary of(Model model) {
    return new Vocabulary(
        ModelIdentifiers.of(model.shape()),
        Arrays.stream(Assertion.values()).map(Assertion::toString).collect(toSet()),
        PROPERTIES.keySet().toJavaSet());
  }

  /// Returns a vocabulary that also has the names of a user's `own` invariants.
  public Vocabulary with(List<String> own) {
    var all = new HashSet<>(properties);
    all.addAll(own);
    return new Vocabulary(names, assertions, all, aliases);
  }

  /// Returns a vocabulary with other names for its properties. Ignores an alias of anything else.
  public Vocabulary withAliases(Map<String, String> others) {
    var known = new HashMap<>(others);
    known.values().retainAll(properties);
    return new Vocabulary(names, assertions, properties, known).with(List.copyOf(known.keySet()));
  }

  static Property property(String name) {
    return PROPERTIES.get(name).get();
  }

  private static List<String> phases(Role role) {
    return role.phases().stream().filter(it -> !it.equals(PhaseMachine.NONE)).toList();
  }
}
