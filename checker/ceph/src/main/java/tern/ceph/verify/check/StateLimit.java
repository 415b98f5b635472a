package tern.ceph.verify.check;

import java.util.List;
import tern.checker.value.Value;
import tern.tla.tlc.Expansion;
import tern.tla.tlc.GraphListener;
import tern.tla.wire.Fault;

/// Stops TLC after a number of states.
final class StateLimit implements GraphListener {
  private long left;

  StateLimit(long states) {
    left = states;
  }

  @Override
  public List<String> predicates() {
    return List.of();
  }

  @Override
  public boolean begin(List<Value> initial) {
    return true;
  }

  @Override
  public boolean next(Expansion expansion) {
    return --left > 0;
  }

  @Override
  public void fail(Value state, Fault fault) {} // there is no predicate that could fail
}
