package tern.engine.actors;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.text.Text;
import tern.harness.Address;

/// Enumerates the combinations of a handler's choices, depth first. The handler runs once for each.
/// A run repeats the choices of the run before it, up to the last that has a further option.
public final class HandlerChoices {
  /// The maximum number of runs of one handler.
  static final int MAX_RUNS = 100_000;

  /// The maximum number of choices in one run.
  private static final int MAX_CHOICES = 1_000;

  private final Address actor;
  private final List<Choice> choices = new ArrayList<>();

  /// The options that the current run has taken so far.
  private List<@Nullable Object> chosen = new ArrayList<>();

  private int runs = 1;

  /// A choice of the option with the index `taken`, out of so many `options`.
  private record Choice(int taken, int options) {
    boolean isExhausted() {
      return taken + 1 == options;
    }
  }

  public HandlerChoices(Address actor) {
    this.actor = actor;
  }

  /// Returns the option that the current run takes at its next choice.
  <T> T choose(Collection<T> options) {
    int made = chosen.size();
    if (made == MAX_CHOICES) {
      throw tooMany();
    }
    if (made == choices.size()) {
      choices.add(new Choice(0, options.size()));
    }
    var choice = choices.get(made);
    if (choice.options() != options.size()) {
      throw new InvalidProtocolException(
          actor + " has other choices when its handler runs again", "keep handlers pure");
    }
    T option =
        (options instanceof List<T> list ? list : new ArrayList<>(options)).get(choice.taken());
    chosen.add(option);
    return option;
  }

  /// Returns the options that the current run has taken, in order.
  List<@Nullable Object> chosen() {
    return chosen;
  }

  /// Moves on to the next combination, and returns whether there is one.
  boolean advance() {
    while (!choices.isEmpty() && choices.getLast().isExhausted()) {
      choices.removeLast();
    }
    if (choices.isEmpty()) {
      return false;
    }
    if (runs == MAX_RUNS) {
      throw tooMany();
    }
    var last = choices.removeLast();
    choices.add(new Choice(last.taken() + 1, last.options()));
    chosen = new ArrayList<>();
    runs++;
    return true;
  }

  private InvalidProtocolException tooMany() {
    return new InvalidProtocolException(
        Text.format(
            "%s makes over %,d choices in one step, or has over %,d outcomes",
            actor, MAX_CHOICES, MAX_RUNS),
        "spread the choices over several steps");
  }
}
