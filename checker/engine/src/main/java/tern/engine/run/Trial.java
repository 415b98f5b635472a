package tern.engine.run;

import java.util.List;
import tern.checker.engine.NodeSystem;
import tern.engine.declare.PropertyLists;
import tern.engine.system.Question;
import tern.engine.verdict.FieldWatch;
import tern.engine.verdict.PurityCheck;
import tern.harness.Check;
import tern.harness.Fuzz;

/// A protocol that has had its [trial run][PurityCheck]. A command uses the protocol several times,
/// and begins each search from here.
public final class Trial<S, N, E> {
  final NodeSystem<S, N, ?, E> protocol;
  final FieldWatch fields;

  private Trial(NodeSystem<S, N, ?, E> protocol) {
    this.protocol = protocol;
    this.fields = PurityCheck.require(protocol);
  }

  /// Makes the trial run, and throws an `InvalidProtocolException` if the protocol fails it.
  public static <S, N, E> Trial<S, N, E> of(NodeSystem<S, N, ?, E> protocol) {
    return new Trial<>(protocol);
  }

  /// Throws an `InvalidProtocolException` if the protocol has changed one of its fields since the
  /// trial began.
  public void requireUnchanged() {
    fields.requireUnchanged();
  }

  /// Returns a check of the properties that the protocol declares.
  public Check<S, E> check() {
    return check(List.of());
  }

  public Check<S, E> check(List<Question<S, N>> questions) {
    return new Check<>(CheckPlan.of(this, questions)).check(PropertyLists.declaredBy(protocol));
  }

  /// Returns a fuzzer with the properties that the protocol declares.
  public Fuzz<S, E> fuzz() {
    return new Fuzz<>(
        new SystemUnderTest.OfProtocol<>(this), PropertyLists.all(protocol, List.of()));
  }
}
