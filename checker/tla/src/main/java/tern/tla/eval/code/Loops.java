package tern.tla.eval.code;

import java.util.List;
import tern.tla.eval.value.FunVal;
import tern.tla.eval.value.LazyFunction;
import tern.tla.eval.value.LazySet;
import tern.tla.eval.value.SetVal;
import tern.tla.eval.value.Sets;
import tern.tla.eval.value.Undefined;
import tern.tla.eval.value.Val;

/// The expressions that bind a name to each element of a set.
public final class Loops {
  private Loops() {}

  /// `name \in set`.
  public record Range(Path.Local name, Expr set) {
    /// Returns this range as the one before another in a list of bounds. If its set is empty, it
    /// still evaluates the other set, since TLC does and may fail.
    public Range before(Range later) {
      if (later.set instanceof Constant it && it.value instanceof SetVal) {
        return this;
      }
      return new Range(
          name,
          new Expr(0, set, later.set) {
            @Override
            public Val eval(Env env) {
              SetVal elements = parts[0].eval(env).set();
              if (elements.size() == 0) {
                var _ = parts[1].eval(env).set();
              }
              return elements;
            }
          });
    }

    Inputs inputsWith(Expr body) {
      return set.inputs().and(body.inputs().outside(List.of(name)));
    }
  }

  public static Expr exists(Range range, Expr body) {
    return new Quantifier(/* isExists= */ true, /* isExhaustive= */ false, range, body);
  }

  public static Expr forAll(Range range, Expr body) {
    return new Quantifier(/* isExists= */ false, /* isExhaustive= */ false, range, body);
  }

  public static Expr choose(Range range, Expr body) {
    return new Loop(range, body) {
      @Override
      public Val eval(Env env) {
        SetVal candidates = env.frame.pool.inKnownOrder(set.eval(env));
        for (int i = 0; i < candidates.size(); i++) {
          if (body.test(bind(candidates.get(i), env))) {
            return candidates.get(i);
          }
        }
        throw new Undefined("a CHOOSE without a candidate");
      }
    };
  }

  /// Returns `{name \in set : body}`.
  public static Expr filter(Range range, Expr body) {
    return new Loop(range, body) {
      @Override
      public Val eval(Env env) {
        return Sets.filter(set.eval(env), element -> body.test(bind(element, env)));
      }
    };
  }

  /// Returns `{body : name \in set}`.
  public static Expr image(Range range, Expr body) {
    return new Loop(range, body) {
      @Override
      public Val eval(Env env) {
        return SetVal.of(results(set.eval(env).set(), env));
      }
    };
  }

  /// Returns `UNION {body : name \in set}`, without listing or sorting the inner sets.
  public static Expr unionOfImage(Range range, Expr body) {
    return new Loop(range, body) {
      @Override
      public Val eval(Env env) {
        return Sets.unionOf(results(set.eval(env).set(), env));
      }
    };
  }

  /// Returns `[name \in set |-> body]`.
  public static Expr function(Range range, Expr body) {
    return new Loop(range, body) {
      @Override
      public Val eval(Env env) {
        Val domain = set.eval(env);
        if (!LazySet.isListable(domain)) {
          return new LazyFunction(domain, env.frame.pool, (_, key) -> body.eval(bind(key, env)));
        }
        Val[] results = results(domain.set(), env);
        for (int i = 0; i < results.length; i++) {
          results[i] = results[i].concrete();
        }
        return new FunVal(domain.set(), results);
      }
    };
  }

  /// Returns the function that `self[name \in set] == body` defines.
  public static Expr recursiveFunction(Path.Local self, Range range, Expr body) {
    return new Loop(range, body, range.inputsWith(body).outside(List.of(self))) {
      @Override
      public Val eval(Env env) {
        return new LazyFunction(
            set.eval(env),
            env.frame.pool,
            (function, key) -> body.eval(bind(key, env.with(self, function))));
      }
    };
  }

  private abstract static class Loop extends Expr {
    private final Path.Local name;
    final Expr set = parts[0];
    final Expr body = parts[1];

    Loop(Range range, Expr body) {
      this(range, body, range.inputsWith(body));
    }

    Loop(Range range, Expr body, Inputs inputs) {
      super(LOOP + 2 * body.cost(), inputs, range.set(), body);
      this.name = range.name();
    }

    final Env bind(Val element, Env env) {
      env.frame.tick();
      return env.with(name, element);
    }

    final Val[] results(SetVal elements, Env env) {
      Val[] results = new Val[elements.size()];
      for (int i = 0; i < results.length; i++) {
        results[i] = body.eval(bind(elements.get(i), env));
      }
      return results;
    }
  }

  static final class Quantifier extends Expr.Test {
    final boolean isExists;
    final Path.Local name;
    final Expr set = parts[0];
    final Expr body = parts[1];

    /// Whether the elements after a witness are tried too, in case one of them fails.
    private final boolean isExhaustive;

    Quantifier(boolean isExists, boolean isExhaustive, Range range, Expr body) {
      super(LOOP + 2 * body.cost(), range.inputsWith(body), range.set(), body);
      this.isExists = isExists;
      this.isExhaustive = isExhaustive;
      this.name = range.name();
    }

    @Override
    public boolean test(Env env) {
      SetVal elements = set.eval(env).set();
      Env inner = env.with(name, elements); // a truth value cannot keep this entry, so it is reused
      boolean isDecided = false;
      for (int i = 0; i < elements.size() && (isExhaustive || !isDecided); i++) {
        env.frame.tick();
        inner.value = elements.get(i);
        isDecided |= body.test(inner) == isExists;
      }
      return isDecided == isExists;
    }
  }
}
