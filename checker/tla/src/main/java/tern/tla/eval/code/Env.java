package tern.tla.eval.code;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tern.tla.eval.value.Val;

/// The local names at run time, as a list from the innermost. A name is found by its identity, so
/// an [Expr] runs in any list that has its free names, and can be shared between callers.
@SuppressWarnings("ReferenceEquality")
public final class Env {
  final Frame frame;
  private final Path.@Nullable Local name;
  private final @Nullable Env rest;

  /// An argument that is not yet evaluated, or an operator, with the names that it sees.
  private final @Nullable Expr code;

  private final @Nullable Env scope;
  @Nullable Val value;

  /// Creates the empty list.
  Env(Frame frame) {
    this(frame, /* name= */ null, /* rest= */ null, /* code= */ null, /* scope= */ null);
  }

  private Env(
      Frame frame,
      Path.@Nullable Local name,
      @Nullable Env rest,
      @Nullable Expr code,
      @Nullable Env scope) {
    this.frame = frame;
    this.name = name;
    this.rest = rest;
    this.code = code;
    this.scope = scope;
  }

  Env with(Path.Local added, Val itsValue) {
    var entry = new Env(frame, added, this, /* code= */ null, /* scope= */ null);
    entry.value = itsValue;
    return entry;
  }

  Env withPending(Path.Local added, Expr itsCode, Env itsScope) {
    return new Env(frame, added, this, itsCode, itsScope);
  }

  /// Returns the entry of a name.
  Env find(Path.Local wanted) {
    Env entry = this;
    while (entry.name != wanted) {
      entry = Objects.requireNonNull(entry.rest);
    }
    return entry;
  }

  /// Returns the value of this entry, which is computed at most once.
  Val force() {
    if (value == null) {
      value = code().eval(scope());
    }
    return value;
  }

  Expr code() {
    return Objects.requireNonNull(code);
  }

  Env scope() {
    return Objects.requireNonNull(scope);
  }
}
