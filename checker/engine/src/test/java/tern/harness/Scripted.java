package tern.harness;

import java.util.List;
import java.util.function.BiConsumer;

/// An actor whose handlers are functions, and whose messages are strings.
public record Scripted<S>(S initial, Receiver<S> receiver, BiConsumer<S, Steps<S, String>> own)
    implements Actor<S, String> {
  /// The handler of messages.
  public interface Receiver<S> {
    S receive(S state, String message, Context<String> me);
  }

  /// Creates an actor without steps of its own.
  public Scripted(S initial, Receiver<S> receiver) {
    this(initial, receiver, (state, steps) -> {});
  }

  /// Returns an actor that sends messages to the actor `r`, in a single step named `Send`.
  public static Scripted<Boolean> sender(List<String> messages) {
    return new Scripted<>(
        false,
        (sent, message, me) -> me.ignore(),
        (sent, steps) -> {
          if (!sent) {
            steps.add(
                "Send",
                me -> {
                  messages.forEach(it -> me.send(me.address("r"), it));
                  return true;
                });
          }
        });
  }

  /// Returns an actor that counts from 0 to `last`, in steps named `Count`.
  public static Scripted<Integer> counter(int last, Receiver<Integer> receiver) {
    return new Scripted<>(
        0,
        receiver,
        (count, steps) -> {
          if (count < last) {
            steps.add("Count", me -> count + 1);
          }
        });
  }

  @Override
  public S start(Context<String> me) {
    return initial;
  }

  @Override
  public S receive(S state, Address from, String message, Context<String> me) {
    return receiver.receive(state, message, me);
  }

  @Override
  public void steps(S state, Steps<S, String> steps) {
    own.accept(state, steps);
  }
}
