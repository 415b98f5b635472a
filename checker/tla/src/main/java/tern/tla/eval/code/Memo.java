package tern.tla.eval.code;

import tern.engine.store.SlowPath;
import tern.tla.eval.value.Val;

/// Remembers an expression's value for each combination of its inputs. Each thread has a
/// [MemoTable] of its own, and gives that up if the inputs seldom repeat.
final class Memo extends Expr {
  /// The number of keys above which paths are replaced by their parents.
  static final int MAX_KEYS = 8;

  final Expr body;
  private final int index;

  Memo(Expr body, int index) {
    super(body.cost(), body.inputs());
    this.body = body;
    this.index = index;
  }

  @Override
  public Val eval(Env env) {
    MemoTable table = table(env.frame);
    if (!table.isReady(env)) {
      return body.eval(env);
    }
    int number = table.find(env);
    return number != 0 ? env.frame.pool.get(number) : compute(table, env);
  }

  @Override
  public boolean test(Env env) {
    MemoTable table = table(env.frame);
    if (!table.isReady(env)) {
      return body.test(env);
    }
    int number = table.find(env);
    return (number != 0 ? env.frame.pool.get(number) : compute(table, env)).truth();
  }

  @Override
  public int number(Env env) {
    MemoTable table = table(env.frame);
    if (!table.isReady(env)) {
      return body.number(env);
    }
    int number = table.find(env);
    return number != 0 ? number : env.frame.pool.number(compute(table, env));
  }

  private MemoTable table(Frame frame) {
    MemoTable known = index < frame.tables.length ? frame.tables[index] : null;
    return known != null ? known : newTable(frame);
  }

  private MemoTable newTable(Frame frame) {
    var table = new MemoTable(inputs().coarsened(MAX_KEYS), cost(), frame);
    frame.reserve(index);
    frame.tables[index] = table;
    return table;
  }

  private Val compute(MemoTable table, Env env) {
    return SlowPath.call(() -> computeAndRemember(table, env));
  }

  private Val computeAndRemember(MemoTable table, Env env) {
    int[] key = table.copyOfKey(); // the body may come back to this memo
    Val value = body.eval(env);
    if (!value.isConcrete()) {
      table.abandon();
      return value;
    }
    int number = env.frame.pool.number(value);
    table.put(key, number);
    return env.frame.pool.get(number);
  }

  @Override
  Expr bare() {
    return body.bare();
  }
}
