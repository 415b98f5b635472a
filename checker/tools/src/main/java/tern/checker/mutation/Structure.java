package tern.checker.mutation;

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

/// What the state of ranks, clients and the monitor is made of: the components of its records, such
/// as `Import.Acking.tid`. Records are looked into, and the values of maps; a set or a sequence is
/// one value.
public final class Structure {
  private static final List<Class<?>> ROOTS = List.of(Mds.class, Monitor.class, ClientState.class);
  private static final List<Class<?>> NAMES = List.of(Dir.class, Rank.class, Client.class);

  private Structure() {}

  /// All components, as their types declare them.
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

  /// Whether a type is a record whose components are looked at one by one.
  static boolean hasComponents(Class<?> type) {
    return type.isRecord() && !NAMES.contains(type);
  }

  /// The type without its package, and the component.
  static String name(RecordComponent component) {
    var type = component.getDeclaringRecord();
    var name = type.getName().substring(type.getPackageName().length() + 1);
    return name.replace('$', '.') + "." + component.getName();
  }
}
