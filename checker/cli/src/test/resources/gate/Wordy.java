import java.util.List;
import tern.checker.engine.Step;
import tern.harness.*;

/// A state machine whose only changing value follows a long constant one.
public record Wordy() implements StateMachine<Wordy.State, String> {
  public record State(String motto, int acked) {}

  public State initial() {
    return new State("on and ".repeat(60), 0);
  }

  public List<Step<State, String>> steps(State now) {
    return now.acked() > 0 ? List.of() : List.of(new Step<>("Ack", new State(now.motto(), 1)));
  }

  public List<Property<State>> properties() {
    return List.of(Property.always("Quiet", it -> it.acked() == 0));
  }
}
