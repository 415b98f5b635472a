package org.example;

import java.util.List;
import tern.checker.engine.Step;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Property;
import tern.harness.StateMachine;
import tern.harness.World;

/// A counter whose walks pass, but give a reason for doubt.
public record Doubtful(Doubt doubt) implements StateMachine<Integer, String> {
  /// The reasons.
  public enum Doubt {
    NONE,
    NO_STEP,
    ENDLESS,
    NO_PROPERTY,
    UNUSED_START
  }

  /// Drops the properties that it declares.
  public record Overriding() implements ActorSystem<Integer> {
    @Override
    public void define(Actors<Integer> system) {
      new Mailer().define(system);
    }

    @Override
    public List<Property<World<Integer>>> properties() {
      return List.of();
    }
  }

  /// Counts its steps in a field.
  public static final class Careless implements StateMachine<Integer, String> {
    private int calls;

    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, String>> steps(Integer count) {
      calls++;
      return count == 3 ? List.of() : List.of(new Step<>("Count", count + 1));
    }

    @Override
    public String toString() {
      return calls + " calls";
    }
  }

  @Override
  public Integer initial() {
    return 0;
  }

  @Override
  public List<Integer> initialStates() {
    return List.of(doubt == Doubt.UNUSED_START ? 1 : 0);
  }

  @Override
  public List<Step<Integer, String>> steps(Integer count) {
    boolean ends = doubt == Doubt.NO_STEP || (doubt != Doubt.ENDLESS && count == 3);
    return ends ? List.of() : List.of(new Step<>("Count", count + 1));
  }

  @Override
  public List<Property<Integer>> properties() {
    return doubt == Doubt.NO_PROPERTY
        ? List.of()
        : List.of(Property.always("Positive", count -> count >= 0));
  }
}
