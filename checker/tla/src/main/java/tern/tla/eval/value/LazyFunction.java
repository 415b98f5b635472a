package tern.tla.eval.value;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/// A function whose results are computed on demand, since it is recursive or may be infinite.
public final class LazyFunction extends Val {
  final Val domain;
  private final Pool pool;
  private final BinaryOperator<Val> body;

  /// The results so far, by the numbers of their keys.
  private final Map<Integer, Val> known = new HashMap<>();

  private @Nullable FunVal listed;

  /// Creates a function.
  ///
  /// @param body computes a result from this function and a concrete key
  public LazyFunction(Val domain, Pool pool, BinaryOperator<Val> body) {
    this.domain = domain.requireSet();
    this.pool = pool;
    this.body = body;
  }

  Val at(Val key) {
    int number = pool.number(key);
    Val result = known.get(number);
    if (result == null) {
      if (!domain.contains(key)) {
        throw new Undefined("a key outside a function's domain");
      }
      result = body.apply(this, pool.get(number));
      known.put(number, result);
    }
    return result;
  }

  FunVal listed() {
    if (listed == null) {
      SetVal keys = domain.set();
      Val[] results = new Val[keys.size()];
      for (int i = 0; i < results.length; i++) {
        results[i] = at(keys.get(i)).concrete();
      }
      listed = new FunVal(keys, results);
    }
    return listed;
  }
}
