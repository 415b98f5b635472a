package tern.ceph.causes;

import io.vavr.Tuple2;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tern.ceph.causes.Table.Mark;
import tern.ceph.codec.JavaType;
import tern.ceph.codec.KernelReflection;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.journal.Entry;
import tern.kernel.session.Call;
import tern.kernel.session.Client;

/// Describes the value of every field of a cluster by the marks of `fields.tsv`.
final class RestValues {
  /// The types whose name is their only mark.
  private static final List<Class<?>> NAMED =
      List.of(Message.class, Call.class, Context.class, Entry.class, Client.class, Budget.class);

  private final MdsMap map;
  private final Set<Mark> marks = new HashSet<>();

  private RestValues(MdsMap map) {
    this.map = map;
  }

  static Set<Mark> of(Cluster cluster) {
    var values = new RestValues(cluster.monitor().map());
    values.visitFields(cluster, Rank.NONE);
    return values.marks;
  }

  /// Returns the fields of a cluster, except those within a field that the table says is empty.
  static Set<String> fields(Table table) {
    var fields = new TreeSet<String>();
    addFields(JavaType.of(Cluster.class), table, fields);
    return fields;
  }

  private static void addFields(JavaType type, Table table, Set<String> fields) {
    type.arguments().forEach(argument -> addFields(argument, table, fields));
    var raw = type.raw();
    if (raw.isRecord() && raw != Rank.class && raw != Dir.class && !NAMED.contains(raw)) {
      for (var component : Records.parts(raw).components()) {
        var name = name(raw, component);
        if (fields.add(name) && !table.allowsNothing(name)) {
          addFields(component.type(), table, fields);
        }
      }
    }
  }

  private static String name(Class<?> record, KernelReflection.Component component) {
    return record.getSimpleName() + "." + component.name();
  }

  private void visitFields(Object record, Rank self) {
    for (var component : Records.parts(record.getClass()).components()) {
      visit(name(record.getClass(), component), component.accessor().apply(record), self);
    }
  }

  /// Marks one value of a field of the rank `self`. A stopped rank is skipped, since its next
  /// incarnation starts afresh.
  private void visit(String field, @Nullable Object value, Rank self) {
    switch (value) {
      case null -> {}
      case Boolean it -> markIf(it, field, "true");
      case Integer it -> mark(field, it == 0 ? "0" : "n");
      case Enum<?> it -> mark(field, it.name());
      case Dir it -> markIf(!it.equals(Dir.NONE), field, "dir");
      case Rank it when it.equals(self) -> markIf(it.isSomebody(), field, "self");
      case Rank it -> markIf(it.isSomebody(), field, map.isUp(it) ? "rank" : "stopped");
      case Tuple2<?, ?> it -> visit(field, it.toSeq(), self);
      case Iterable<?> it -> it.forEach(element -> visit(field, element, self));
      case Mds it when !map.isUp(it.rank()) -> {}
      default -> {
        mark(field, value.getClass().getSimpleName());
        if (NAMED.stream().noneMatch(type -> type.isInstance(value))) {
          visitFields(value, value instanceof Mds it ? it.rank() : self);
        }
      }
    }
  }

  private void markIf(boolean present, String field, String value) {
    if (present) {
      mark(field, value);
    }
  }

  private void mark(String field, String value) {
    marks.add(new Mark(field, value));
  }
}
