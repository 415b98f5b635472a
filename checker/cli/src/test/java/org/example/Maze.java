package org.example;

import java.util.List;
import java.util.SplittableRandom;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;

/// An actor that wanders through a random graph, with each kind of property and step.
public record Maze(int seed) implements ActorSystem<String> {
  private static final int ROOMS = 12;

  /// A step whose title in a diagram has the name of a component.
  public record Go(int door) {}

  private record Visitor(int seed) implements Actor<Integer, String> {
    @Override
    public Integer start(Context<String> me) {
      return me.choose(seed % 3 == 0 ? List.of(0, 1) : List.of(0));
    }

    @Override
    public void steps(Integer room, Steps<Integer, String> steps) {
      var random = new SplittableRandom((long) seed * ROOMS + room);
      int doors = room <= 1 ? 1 : random.nextInt(3);
      for (int door = 0; door < doors; door++) {
        var rooms = random.ints(random.nextInt(1, 4), 2, ROOMS).boxed().distinct().toList();
        boolean isTrap = room > 1 && random.nextInt(20) == 0;
        steps.add(new Go(door), me -> me.choose(isTrap ? trap() : rooms));
      }
    }

    private static List<Integer> trap() {
      throw new IllegalStateException("a trap");
    }

    @Override
    public Integer receive(Integer room, Address from, String message, Context<String> me) {
      return room;
    }
  }

  @Override
  public void define(Actors<String> system) {
    var room = system.add("room", new Visitor(seed));
    system.always("Safe", world -> world.state(room) != ROOMS - 1);
    system.everyStep("Gentle", (before, after) -> before.state(room) - after.state(room) < 6);
    system.noDeadlock(world -> world.state(room) % 4 != 0);
    system.leadsTo("Leaves", world -> world.state(room) == 5, world -> world.state(room) > 5);
  }
}
