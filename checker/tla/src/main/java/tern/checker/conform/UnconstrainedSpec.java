package tern.checker.conform;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.SpecService;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;

/// Evaluates a spec without its constraints. TLC does not report the steps that a constraint cuts
/// off, so a second TLC computes them. It starts with the first question.
final class UnconstrainedSpec implements AutoCloseable {
  private final Supplier<SpecService> opener;
  private volatile @Nullable SpecService service;

  UnconstrainedSpec(Supplier<SpecService> opener) {
    this.opener = opener;
  }

  List<Value> starts() {
    return service().initialStates();
  }

  List<TraceStep> steps(Value state) {
    return service().expandNested(state);
  }

  private SpecService service() {
    var open = service;
    if (open == null) {
      open = opener.get();
      service = open;
    }
    return open;
  }

  @Override
  public void close() {
    var open = service;
    if (open != null) {
      open.close();
    }
  }
}
