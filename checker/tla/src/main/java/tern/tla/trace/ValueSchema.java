package tern.tla.trace;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tern.support.ReadOnly;

/// A description of how a Java type is represented in TLA+: as an atom, a list, a set, a map, a
/// record or a union of records.
///
/// It is needed because a value alone does not reveal its type: in TLA+ the empty map equals the
/// empty sequence, and a map with string keys is a record.
public sealed interface ValueSchema {

  /// The schema of a value whose parts, if it has any, need no description. `NUMBER` stands for an
  /// integer, and `OTHER` for a boolean, a string or a pair of MDS ranks.
  enum Atom implements ValueSchema {
    NUMBER,
    OTHER
  }

  record ListOf(ValueSchema elements) implements ValueSchema {}

  record SetOf(ValueSchema elements) implements ValueSchema {}

  record MapOf(ValueSchema keys, ValueSchema values) implements ValueSchema {}

  record RecordOf(SortedMap<String, ValueSchema> fields) implements ValueSchema {
    public RecordOf {
      fields = ReadOnly.sorted(new TreeMap<>(fields));
    }
  }

  /// A tagged union of records. The string in the field `tag` selects the alternative.
  record OneOf(String tag, Map<String, RecordOf> alternatives) implements ValueSchema {
    public OneOf {
      alternatives = Map.copyOf(alternatives);
    }
  }
}
