package tern.tla.eval.code;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.tla.eval.value.FunVal;
import tern.tla.eval.value.Undefined;
import tern.tla.eval.value.Val;

/// A variable, a local name, or a part of one, as in `log[m.dest]`. Equal paths are one object.
public abstract class Path extends Expr {
  private final Inputs itself = Inputs.only(this);
  private final Map<Object, Path> members = new HashMap<>();

  Path(int cost) {
    super(cost, Inputs.NONE);
  }

  @Override
  public Inputs inputs() {
    return itself;
  }

  /// Whether a memo may have this path as a key.
  boolean isKey() {
    return true;
  }

  /// Whether the path always has a concrete value, which is not so for a parameter.
  abstract boolean isAlwaysReady();

  /// Whether the path can be read now without evaluating an argument or listing a lazy value.
  boolean isReady(Env env) {
    return true;
  }

  abstract boolean isPrimed();

  /// Returns the value of a [ready][#isReady] path, or null if evaluating it would fail.
  abstract @Nullable Val peek(Env env);

  /// Returns the number of that value, or 0 if evaluating it would fail.
  final int peekNumber(Env env) {
    if (this instanceof Variable variable) { // faster than an overriding method
      return variable.numberIn(env.frame);
    }
    Val value = peek(env);
    return value == null ? 0 : env.frame.pool.number(value);
  }

  /// Passes the value itself if that is at hand, so that the operator's memos can use it.
  @Override
  Env passAs(Local parameter, Env scope, Env rest) {
    Val value = isReady(scope) ? peek(scope) : null;
    return value != null ? rest.with(parameter, value) : super.passAs(parameter, scope, rest);
  }

  /// Returns `this[key]`, where the key is a path or a concrete constant.
  public final Path member(Expr key) {
    Object name = key instanceof Constant constant ? constant.value : key;
    return members.computeIfAbsent(name, _ -> new Member(this, key));
  }

  /// A variable of the spec, with or without a prime.
  public static final class Variable extends Path {
    final int index;
    private final boolean isPrimed;

    public Variable(int index, boolean isPrimed) {
      super(1);
      this.index = index;
      this.isPrimed = isPrimed;
    }

    @Override
    boolean isAlwaysReady() {
      return true;
    }

    @Override
    boolean isPrimed() {
      return isPrimed;
    }

    private int numberIn(Frame frame) {
      if (!isPrimed) {
        return frame.now[index];
      }
      return frame.isAssigned(index) ? frame.next[index] : 0;
    }

    @Override
    @Nullable Val peek(Env env) {
      return env.frame.pool.get(numberIn(env.frame));
    }

    @Override
    public int number(Env env) {
      int number = numberIn(env.frame);
      if (number == 0) {
        throw new Undefined("a variable that is read before it has a value");
      }
      return number;
    }

    @Override
    public Val eval(Env env) {
      return env.frame.pool.get(number(env));
    }
  }

  /// A bound name, or a parameter of an operator that is not inlined.
  public static final class Local extends Path {
    private final boolean isBound;

    private Local(boolean isBound) {
      super(1);
      this.isBound = isBound;
    }

    /// Returns a new name that always has a concrete value.
    public static Local bound() {
      return new Local(/* isBound= */ true);
    }

    /// Returns a new name for a pending argument, a lazy value or an operator.
    public static Local parameter() {
      return new Local(/* isBound= */ false);
    }

    @Override
    boolean isAlwaysReady() {
      return isBound;
    }

    @Override
    boolean isReady(Env env) {
      Val value = peek(env);
      return value != null && value.isConcrete();
    }

    @Override
    boolean isPrimed() {
      return false;
    }

    @Override
    @Nullable Val peek(Env env) {
      return env.find(this).value;
    }

    @Override
    public Val eval(Env env) {
      return env.find(this).force();
    }

    @Override
    Env passAs(Local parameter, Env scope, Env rest) {
      Env entry = scope.find(this);
      if (entry.value != null) {
        return rest.with(parameter, entry.value);
      }
      return entry.code() instanceof Lambda lambda
          ? rest.withPending(parameter, lambda, entry.scope())
          : rest.withPending(parameter, this, scope);
    }
  }

  static final class Member extends Path {
    final Path parent;
    final Expr key;

    /// The variable or the name at which the path begins, and the members from there to this one. A
    /// loop over them is faster than a call for each.
    private final Path root;

    private final Member[] chain;

    /// The position at which a constant key was last found. Threads may overwrite each other's.
    private int guess;

    private Member(Path parent, Expr key) {
      super(parent.cost() + key.cost() + 1);
      this.parent = parent;
      this.key = key;
      this.root = parent instanceof Member it ? it.root : parent;
      this.chain =
          parent instanceof Member it
              ? Arrays.copyOf(it.chain, it.chain.length + 1)
              : new Member[1];
      chain[chain.length - 1] = this;
    }

    @Override
    boolean isAlwaysReady() {
      return parent.isAlwaysReady() && (!(key instanceof Path path) || path.isAlwaysReady());
    }

    @Override
    boolean isReady(Env env) {
      return parent.isReady(env) && (!(key instanceof Path path) || path.isReady(env));
    }

    @Override
    boolean isPrimed() {
      return parent.isPrimed() || (key instanceof Path path && path.isPrimed());
    }

    @Override
    public Val eval(Env env) {
      Val value = root.eval(env);
      for (Member member : chain) {
        Val argument = member.key instanceof Constant it ? it.value : member.key.eval(env);
        Val result = member.select(value, argument);
        value = result != null ? result : value.apply(argument);
      }
      return value;
    }

    @Override
    public boolean test(Env env) {
      return eval(env).truth();
    }

    @Override
    @Nullable Val peek(Env env) {
      Val value = root.peek(env);
      try {
        for (int i = 0; i < chain.length && value != null; i++) {
          Val argument =
              chain[i].key instanceof Constant it ? it.value : ((Path) chain[i].key).peek(env);
          value = argument == null ? null : chain[i].select(value, argument);
        }
        return value;
      } catch (Undefined ofAnotherType) {
        return null;
      }
    }

    /// Returns `value[argument]`, or null unless that is a concrete function with this key. A field
    /// has the same position in most records, which saves a search.
    @SuppressWarnings("ReferenceEquality")
    private @Nullable Val select(Val value, Val argument) {
      if (!(value instanceof FunVal function)) {
        return null;
      }
      int index = guess;
      if (index >= function.size() || function.keys().get(index) != argument) {
        index = function.keys().indexOf(argument);
        if (index < 0) {
          return null;
        } else if (key instanceof Constant) {
          guess = index;
        }
      }
      return function.result(index);
    }
  }
}
