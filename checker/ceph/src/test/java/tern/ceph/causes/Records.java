package tern.ceph.causes;

import java.util.Optional;
import tern.ceph.codec.KernelReflection;

/// Inspects the kernel's records, with a cache.
final class Records {
  private static final ClassValue<KernelReflection.Parts> PARTS =
      new ClassValue<>() {
        @Override
        protected KernelReflection.Parts computeValue(Class<?> type) {
          return KernelReflection.parts(type);
        }
      };

  private Records() {}

  static KernelReflection.Parts parts(Class<?> record) {
    return PARTS.get(record);
  }

  /// Returns the first component of a record that has the given type.
  static <T> Optional<T> first(Object record, Class<T> type) {
    return parts(record.getClass()).components().stream()
        .map(component -> component.accessor().apply(record))
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst();
  }
}
