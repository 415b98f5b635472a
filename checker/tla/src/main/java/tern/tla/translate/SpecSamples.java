package tern.tla.translate;

import java.util.function.Function;
import java.util.stream.Stream;
import tern.checker.value.Value;
import tern.tla.trace.Fields;

/// The values that a spec has at one place of its states, such as the elements of one variable.
/// They are computed only if a [RecordLayout] must be inferred.
@FunctionalInterface
public interface SpecSamples {
  SpecSamples NONE = Stream::empty;

  Stream<Value> get();

  default SpecSamples parts(Function<Value, Stream<Value>> parts) {
    return () -> get().distinct().flatMap(parts);
  }

  /// Returns the elements of the sets and sequences, and the values of the functions.
  default SpecSamples elements() {
    return parts(it -> Fields.parts(it).stream());
  }

  default SpecSamples keys() {
    return parts(
        it -> Fields.isFunction(it) ? Fields.mappings(it).keySet().stream() : Stream.empty());
  }

  /// Returns the values of the functions for `key`. If they have none, returns all their values.
  default SpecSamples at(Value key) {
    return () -> {
      var found =
          get()
              .filter(Fields::isFunction)
              .flatMap(it -> Stream.ofNullable(Fields.mappings(it).get(key)))
              .toList();
      return found.isEmpty() ? elements().get() : found.stream();
    };
  }
}
