import java.util.*;
import tern.checker.engine.Step;
import tern.harness.*;

/// A map that is empty at first, and may not get three keys.
public record Kv() implements StateMachine<Kv.State, Kv.Put> {
  public record State(Map<String, Integer> latest) {}

  public record Put(int n) {}

  public State initial() {
    return new State(Map.of());
  }

  public List<Step<State, Put>> steps(State now) {
    int n = now.latest().size();
    var next = new State(Copy.with(now.latest(), "x" + n, n));
    return n > 3 ? List.of() : List.of(new Step<>(new Put(n), next));
  }

  public List<Property<State>> properties() {
    return List.of(Property.always("Short", it -> it.latest().size() < 3));
  }
}
