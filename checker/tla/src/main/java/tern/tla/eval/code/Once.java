package tern.tla.eval.code;

import tern.tla.eval.value.Val;

/// An expression without inputs. Each thread evaluates it at its first use, which may never come.
final class Once extends Expr {
  private final Expr body;
  private final int index;

  Once(Expr body, int index) {
    super(1);
    this.body = body;
    this.index = index;
  }

  @Override
  public Val eval(Env env) {
    Frame frame = env.frame;
    Val known = index < frame.constants.length ? frame.constants[index] : null;
    return known != null ? known : compute(frame);
  }

  private Val compute(Frame frame) {
    Val computed = body.eval(frame.empty);
    Val value = computed.isConcrete() ? frame.pool.share(computed) : computed;
    frame.reserve(index);
    frame.constants[index] = value;
    return value;
  }

  @Override
  Expr bare() {
    return body;
  }
}
