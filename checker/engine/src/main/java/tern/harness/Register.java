package tern.harness;

/// The sequential model of a register. A read returns the last value written, or else `initial`. A
/// write returns the value that it writes.
public record Register<V>(V initial) implements Sequential<V, Register.Operation<V>, V> {
  /// An operation on a register.
  public sealed interface Operation<V> {}

  /// A read of the register's value.
  public record Read<V>() implements Operation<V> {}

  /// A write of a new value.
  public record Write<V>(V value) implements Operation<V> {}

  @Override
  public Next<V, V> apply(V state, Operation<V> operation) {
    var value = operation instanceof Write<V> write ? write.value() : state;
    return new Next<>(value, value);
  }
}
