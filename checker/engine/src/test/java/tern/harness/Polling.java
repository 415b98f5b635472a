package tern.harness;

import java.util.Set;
import java.util.function.BiConsumer;

/// A monitor that polls three sensors four times, and goes on as soon as two have answered. It
/// ignores later answers, and two losses leave it waiting forever.
///
/// @param more declares the faults and the properties, given the monitor
public record Polling(BiConsumer<Actors<Polling.Message>, ActorGroup<Polling.Watch>> more)
    implements ActorSystem<Polling.Message> {
  public static final int POLLS = 4;

  public sealed interface Message {}

  record Poll(int number) implements Message {}

  record Reading(int number) implements Message {}

  public record Watch(int number, Set<Address> heard) {}

  private record Monitor() implements Actor<Watch, Message> {
    @Override
    public Watch start(Context<Message> me) {
      return poll(1, me);
    }

    @Override
    public Watch receive(Watch watch, Address from, Message message, Context<Message> me) {
      if (!message.equals(new Reading(watch.number))) {
        return me.ignore();
      }
      var heard = Copy.with(watch.heard, from);
      return heard.size() < 2 ? new Watch(watch.number, heard) : poll(watch.number + 1, me);
    }

    private static Watch poll(int number, Context<Message> me) {
      if (number <= POLLS) {
        me.broadcast(me.group("sensor"), new Poll(number));
      }
      return new Watch(number, Set.of());
    }
  }

  private record Sensor() implements Actor<Integer, Message> {
    @Override
    public Integer start(Context<Message> me) {
      return 0;
    }

    @Override
    public Integer receive(Integer last, Address from, Message message, Context<Message> me) {
      if (!(message instanceof Poll(int number)) || number <= last) {
        return me.ignore();
      }
      me.send(from, new Reading(number));
      return number;
    }
  }

  @Override
  public void define(Actors<Message> system) {
    var monitor = system.add("monitor", new Monitor());
    system.addSymmetric("sensor", 3, new Sensor());
    more.accept(system, monitor);
  }
}
