package tern.checker.tools.corruption;

import io.vavr.collection.TreeMap;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.client.ClientState;
import tern.kernel.cluster.Monitor;
import tern.kernel.session.Client;

/// The components of the state of the ranks, the clients and the monitor. A component is a field of
/// a record, such as `Import.Acking.tid`. Nested records and the values of maps are searched for
/// further components; a set or sequence counts as one value.
public final class Structure {
  private static final List<Class<?>> ROOTS = List.of(Mds.class, Monitor.class, ClientState.class);
  private static final List<Class<?>> NAMES = List.of(Dir.class, Rank.class, Client.class);

  private Structure() {}

  /// Returns the names of all record fields that make up a state, such as `Import.Acking.tid`. They
  /// are derived from the declared types.
  public static SortedSet<String> components() {
    var found = new TreeSet<String>();
    ROOTS.forEach(root -> add(root, found));
    return Collections.unmodifiableSortedSet(found);
  }

  private static void add(Type type, SortedSet<String> found) {
    if (type instanceof ParameterizedType map && map.getRawType() == TreeMap.class) {
      add(map.getActualTypeArguments()[1], found);
    } else if (type instanceof Class<?> sealed && sealed.isSealed()) {
      for (var permitted : sealed.getPermittedSubclasses()) {
        add(permitted, found);
      }
    } else if (type instanceof Class<?> record && hasComponents(record)) {
      for (var component : record.getRecordComponents()) {
        if (found.add(name(component))) {
          add(component.getGenericType(), found);
        }
      }
    }
  }

  /// Whether this type is a record whose fields are mutated one by one. Identifiers such as `Dir`
  /// and `Rank` count as single values.
  static boolean hasComponents(Class<?> type) {
    return type.isRecord() && !NAMES.contains(type);
  }

  /// Returns a component's name: its record type without the package, a dot, and the field name.
  static String name(RecordComponent component) {
    var type = component.getDeclaringRecord();
    var name = type.getName().substring(type.getPackageName().length() + 1);
    return name.replace('$', '.') + "." + component.getName();
  }
}
