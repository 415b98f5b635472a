package tern.tla.eval.code;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.tla.eval.value.Val;

/// An operator that is translated once and then called, instead of being inlined.
public final class Subroutine {
  /// The cost that a call is taken to have within the operator's own body.
  private static final int RECURSION_COST = 400;

  private final Path.Local[] parameters;

  /// Whether the body needs no local name of its caller.
  private final boolean isClosed;

  /// The inputs of a recursive call are not yet known, so this path stands for them. Otherwise
  /// `F(0)` within `F` would seem constant.
  private final Unknown unknown = new Unknown();

  private @Nullable Expr body;

  public Subroutine(List<Path.Local> parameters, boolean isClosed) {
    this.parameters = parameters.toArray(new Path.Local[0]);
    this.isClosed = isClosed;
  }

  public void define(Expr translated) {
    body = translated;
  }

  public int cost() {
    return body == null ? RECURSION_COST : body.cost();
  }

  /// Returns a call.
  ///
  /// @param inlined translates the call again with its body inlined, in case it assigns a variable;
  ///   null if the operator is recursive
  public Expr call(List<Expr> arguments, @Nullable Supplier<Expr> inlined) {
    return new Call(Expr.array(arguments), inlined);
  }

  /// Returns the inputs of the body, apart from the parameters.
  private Inputs freeInputs(Set<Subroutine> seen) {
    if (body == null) {
      return unknown.inputs();
    }
    Inputs all = Inputs.NONE;
    if (seen.add(this)) {
      for (Path path : body.inputs().outside(List.of(parameters)).paths) {
        all = all.and(path instanceof Unknown it ? it.owner().freeInputs(seen) : path.inputs());
      }
    }
    return all.outside(List.of(parameters));
  }

  final class Call extends Expr {
    final @Nullable Supplier<Expr> inlined;

    private Call(Expr[] arguments, @Nullable Supplier<Expr> inlined) {
      super(
          LOOP + Subroutine.this.cost(),
          Inputs.of(arguments).and(freeInputs(new HashSet<>())),
          arguments);
      this.inlined = inlined;
    }

    @Override
    public Val eval(Env env) {
      return Objects.requireNonNull(body).eval(bind(env));
    }

    @Override
    public boolean test(Env env) {
      return Objects.requireNonNull(body).test(bind(env));
    }

    private Env bind(Env env) {
      env.frame.tick();
      Env inner = isClosed ? env.frame.empty : env;
      for (int i = parts.length - 1; i >= 0; i--) {
        inner = parts[i].passAs(parameters[i], env, inner);
      }
      return inner;
    }
  }

  private final class Unknown extends Path {
    Unknown() {
      super(0);
    }

    Subroutine owner() {
      return Subroutine.this;
    }

    @Override
    boolean isKey() {
      return false;
    }

    @Override
    boolean isAlwaysReady() {
      return false;
    }

    @Override
    boolean isPrimed() {
      return false;
    }

    @Override
    Val peek(Env env) {
      return eval(env);
    }

    @Override
    public Val eval(Env env) {
      throw new IllegalStateException("this path only stands for inputs");
    }
  }
}
