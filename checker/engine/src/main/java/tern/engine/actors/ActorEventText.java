package tern.engine.actors;

import java.util.function.Function;
import tern.harness.ActorEvent;

/// The texts of the steps of an `ActorSystem`.
public final class ActorEventText {
  private ActorEventText() {}

  /// Returns the text of an event, in which `format` writes the message or label.
  public static String of(ActorEvent event, Function<Object, String> format) {
    return switch (event) {
      case ActorEvent.Own it -> it.actor() + ": " + format.apply(it.label());
      case ActorEvent.Receive it ->
          it.actor() + " receives " + format.apply(it.message()) + " from " + it.from();
      case ActorEvent.Lose it ->
          it.actor() + " misses " + format.apply(it.message()) + " from " + it.from();
      case ActorEvent.Duplicate it ->
          "%s is sent a duplicate of %s from %s"
              .formatted(it.actor(), format.apply(it.message()), it.from());
      default -> event.toString();
    };
  }
}
