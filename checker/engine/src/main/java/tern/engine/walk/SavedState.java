package tern.engine.walk;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tern.engine.reflect.Details;
import tern.engine.reflect.StructuralHash;
import tern.engine.system.MutationFingerprint;
import tern.engine.system.Unreadable;

/// A state that a [MachineWalker] has visited. Two are equal if their values are the same.
///
/// @param fingerprint the value's [MutationFingerprint], which shows a later change in place
/// @param hash the value's own hash code, which is quick but may be shared by many values
/// @param details the value's [Details], which tell equal but distinguishable values apart, or null
///   if the value cannot be read
record SavedState<N>(N value, long fingerprint, int hash, @Nullable Object details) {
  /// Reads a state, of which it may already be known that it has no modifiable part.
  static <N> SavedState<N> of(N value, boolean isConstant) {
    try {
      long fingerprint = isConstant ? MutationFingerprint.CONSTANT : MutationFingerprint.of(value);
      return new SavedState<>(value, fingerprint, value.hashCode(), Details.of(value));
    } catch (RuntimeException e) {
      throw Unreadable.failed(value, e);
    }
  }

  /// Returns a snapshot of a value whose `hashCode` or `equals` throws.
  static <N> SavedState<N> ofUnreadable(N value) {
    return new SavedState<>(
        value, MutationFingerprint.CONSTANT, /* hash= */ 0, /* details= */ null);
  }

  boolean isConstant() {
    return fingerprint == MutationFingerprint.CONSTANT;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof SavedState<?> saved
        && hash == saved.hash
        && Objects.equals(details, saved.details)
        && Objects.equals(value, saved.value);
  }

  @Override
  public int hashCode() {
    return details == null ? 0 : Long.hashCode(StructuralHash.hash(value));
  }
}
