package tern.tla.eval.code;

import tern.tla.eval.value.FunVal;
import tern.tla.eval.value.Sequences;
import tern.tla.eval.value.SetVal;
import tern.tla.eval.value.Undefined;
import tern.tla.eval.value.Val;

/// The primitives that take an operator. The folds visit their elements in ascending order, as
/// Tern's overrides in TLC do.
final class HigherOrder {
  private HigherOrder() {}

  static Expr selectSeq(Expr sequence, Lambda test) {
    return new Expr(costOfCalls(test), sequence, test) {
      @Override
      public Val eval(Env env) {
        return Sequences.select(sequence.eval(env), item -> test.call(env, item).truth());
      }
    };
  }

  static Expr sortSeq(Expr sequence, Lambda precedes) {
    return new Expr(costOfCalls(precedes), sequence, precedes) {
      @Override
      public Val eval(Env env) {
        return Sequences.sort(sequence.eval(env), (a, b) -> precedes.call(env, a, b).truth());
      }
    };
  }

  static Expr foldSet(Lambda operator, Expr base, Expr set) {
    return new Expr(costOfCalls(operator), operator, base, set) {
      @Override
      public Val eval(Env env) {
        Val result = base.eval(env);
        SetVal elements = env.frame.pool.inKnownOrder(set.eval(env));
        for (int i = 0; i < elements.size(); i++) {
          result = operator.call(env, elements.get(i), result);
        }
        return result;
      }
    };
  }

  static Expr foldFunctionOnSet(Lambda operator, Expr base, Expr function, Expr set) {
    return new Expr(costOfCalls(operator), operator, base, function, set) {
      @Override
      public Val eval(Env env) {
        Val result = base.eval(env);
        Val values = function.eval(env);
        var _ = values.domain(); // it must be a function, even if there are no keys
        SetVal keys = env.frame.pool.inKnownOrder(set.eval(env));
        for (int i = 0; i < keys.size(); i++) {
          result = operator.call(env, values.apply(keys.get(i)), result);
        }
        return result;
      }
    };
  }

  /// Unlike the other folds, this one passes the result so far as the first argument.
  static Expr foldBag(Lambda operator, Expr base, Expr bag) {
    return new Expr(costOfCalls(operator), operator, base, bag) {
      @Override
      public Val eval(Env env) {
        Val result = base.eval(env);
        FunVal counts = bag.eval(env).function();
        SetVal elements = env.frame.pool.inKnownOrder(counts.keys());
        for (int i = 0; i < elements.size(); i++) {
          int copies = counts.result(i).integer();
          if (copies <= 0) {
            throw new Undefined("a value that is not a bag");
          }
          for (int copy = 0; copy < copies; copy++) {
            result = operator.call(env, result, elements.get(i));
          }
        }
        return result;
      }
    };
  }

  private static int costOfCalls(Lambda operator) {
    return Expr.LOOP + 2 * operator.cost();
  }
}
