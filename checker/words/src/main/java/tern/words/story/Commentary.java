package tern.words.story;

import java.util.List;
import java.util.Optional;
import tern.checker.value.Value;
import tern.tla.trace.Behaviour;

/// Tells a run while it goes on, one step after the other, and knows which messages are in flight.
///
/// The network may do what the spec knows nothing of: it is told here before the step that takes
/// the message.
public final class Commentary {

  private final Mail mail;
  private int steps;

  /// A run that begins in this state.
  public Commentary(Value initial) {
    mail = new Mail(initial);
  }

  /// Tells the next step, which happens in the state `before`.
  public Scene follow(Value before, Behaviour.Move move) {
    steps++;
    return Story.scene(steps, before, move, mail.follow(steps, move));
  }

  /// A message is there before those that were sent earlier.
  ///
  /// @param place its place in its channel, from 1
  public void overtake(Node from, Node to, int place) {
    mail.arrange(from, to, letters -> letters.addFirst(letters.remove(place - 1)));
  }

  /// The next message comes once more.
  public void repeat(Node from, Node to) {
    mail.arrange(from, to, letters -> letters.addFirst(letters.getFirst()));
  }

  /// The next message is gone. That is a step of its own.
  ///
  /// @return the message
  public Optional<InFlight> lose(Node from, Node to) {
    steps++;
    var lost =
        inFlight().stream()
            .filter(letter -> letter.from().equals(from) && letter.to().equals(to))
            .findFirst();
    mail.arrange(from, to, List::removeFirst);
    return lost;
  }

  /// All that is in flight, channel by channel, the next message first.
  public List<InFlight> inFlight() {
    return mail.underWay().stream().map(InFlight::of).toList();
  }
}
