package tern.checker.tools.corruption;

import io.vavr.collection.TreeMap;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.reflect.RecordType;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.client.ClientState;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Monitor;
import tern.kernel.session.Client;

/// One occurrence of a state component in a cluster state.
///
/// @param component the component's name, as defined by [Structure]
/// @param type the component's declared type
/// @param value the current value, or empty if it is null
/// @param change a function that returns the cluster state with another value in this place
record ComponentOccurrence(
    String component,
    Type type,
    Optional<Object> value,
    Function<Optional<Object>, Cluster> change) {

  /// Calls `found` for every field in the state of the ranks, the clients and the monitor,
  /// including the fields of nested records.
  @SuppressWarnings("unchecked")
  static void in(Cluster it, Consumer<ComponentOccurrence> found) {
    in(it.mds(), x -> with(it, (TreeMap<Rank, Mds>) x, it.monitor(), it.clients()), found);
    in(it.monitor(), x -> with(it, it.mds(), (Monitor) x, it.clients()), found);
    in(
        it.clients(),
        x -> with(it, it.mds(), it.monitor(), (TreeMap<Client, ClientState>) x),
        found);
  }

  private static void in(
      Object part, Function<Object, Cluster> whole, Consumer<ComponentOccurrence> found) {
    if (part instanceof TreeMap<?, ?> map) {
      inMap(map, whole, found);
    } else if (Structure.hasComponents(part.getClass())) {
      var components = part.getClass().getRecordComponents();
      var values = RecordType.parts((Record) part);
      for (int i = 0; i < components.length; i++) {
        int at = i;
        var value = values.get(i);
        Function<Optional<Object>, Cluster> change =
            other -> whole.apply(replace(part.getClass(), values, at, other));
        found.accept(
            new ComponentOccurrence(
                Structure.name(components[i]),
                components[i].getGenericType(),
                Optional.ofNullable(value),
                change));
        if (value != null) {
          in(value, other -> change.apply(Optional.of(other)), found);
        }
      }
    }
  }

  /// Creates a record from `values`, with the value at index `at` replaced by `other`. Throws
  /// [IllegalArgumentException] if the record's constructor rejects the values.
  private static Object replace(Class<?> type, List<?> values, int at, Optional<Object> other) {
    var changed = new ArrayList<@Nullable Object>(values);
    changed.set(at, other.orElse(null));
    try {
      return RecordType.of(type).rebuild(changed);
    } catch (IllegalStateException e) {
      throw new IllegalArgumentException(e);
    }
  }

  @SuppressWarnings("unchecked")
  private static void inMap(
      TreeMap<?, ?> map, Function<Object, Cluster> whole, Consumer<ComponentOccurrence> found) {
    var entries = (TreeMap<Object, Object>) map;
    entries.forEach(
        entry -> in(entry._2, value -> whole.apply(entries.put(entry._1, value)), found));
  }

  private static Cluster with(
      Cluster it, TreeMap<Rank, Mds> mds, Monitor monitor, TreeMap<Client, ClientState> clients) {
    return new Cluster(mds, it.net(), it.maps(), monitor, clients, it.calls(), it.budget());
  }
}
