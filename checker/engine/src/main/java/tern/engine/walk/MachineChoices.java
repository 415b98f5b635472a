package tern.engine.walk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Move;
import tern.engine.reflect.Details;
import tern.engine.system.ChangeWatch;
import tern.engine.system.MutationFingerprint;
import tern.engine.system.StateMachines;
import tern.engine.system.StepTexts;
import tern.engine.system.Subject.Choice;

/// Names and sorts the steps of a state machine for a [MachineWalker], by the rules of [StepOrder].
/// The name of each event is computed once. Not thread-safe.
final class MachineChoices<N, E> {
  /// The number of events whose names are kept from one walk to the next.
  private static final int MAX_EVENTS = 100_000;

  /// The outcome number of the only step of an event. Several outcomes are numbered from 1.
  private static final int ONLY_OUTCOME = 0;

  private final Function<E, String> nameOf;
  private final StepTexts<E> texts;
  private final ChangeWatch watch;
  private final int firstKey;
  private final Map<E, Label> labels = new HashMap<>();
  private int nextKey;

  /// An event's name, with the choices that have been made from it.
  private static final class Label {
    private final String name;
    private final String action;

    /// The choices for this event: an optional and a weakly fair one for each outcome.
    private Choice[] choices = new Choice[2];

    Label(String name, String action) {
      this.name = name;
      this.action = action;
    }
  }

  /// An enabled step.
  static final class Option<N, E> {
    final Move<N, ?, E> move;
    Choice choice;

    /// The state after the step, or null until the step is first taken, or if it is modifiable.
    @Nullable SavedState<N> next;

    private final Label label;

    /// The result of [#leadsBackTo], or null until it is first needed.
    private @Nullable Boolean stutters;

    /// The step's position in the order in which the system lists its steps.
    private final int listed;

    private Option(Move<N, ?, E> move, Choice choice, Label label, int listed) {
      this.move = move;
      this.choice = choice;
      this.label = label;
      this.listed = listed;
    }

    /// Whether the step leaves its state, `from`, unchanged.
    boolean leadsBackTo(N from) {
      if (stutters == null) {
        try {
          stutters = Details.areSame(move.next(), from);
        } catch (RuntimeException e) { // as from an equals that casts its argument untested
          stutters = false;
        }
      }
      return stutters;
    }
  }

  /// Creates an empty table of names.
  ///
  /// @param firstKey the lowest [Choice#key] that is free
  MachineChoices(Function<E, String> nameOf, StepTexts<E> texts, ChangeWatch watch, int firstKey) {
    this.nameOf = nameOf;
    this.texts = texts;
    this.watch = watch;
    this.firstKey = firstKey;
    this.nextKey = firstKey;
  }

  /// Forgets all names if there are too many, and returns whether it did. Call this between walks.
  boolean tidy() {
    boolean full = labels.size() > MAX_EVENTS;
    if (full) {
      labels.clear();
      nextKey = firstKey;
    }
    return full;
  }

  /// Returns the steps for `moves`, sorted by name, and the outcomes of one event by their states.
  List<Option<N, E>> sorted(List<? extends Move<N, ?, E>> moves) {
    var options = new ArrayList<Option<N, E>>(moves.size());
    for (var move : moves) {
      var label = label(move.event());
      options.add(
          new Option<>(move, choice(label, ONLY_OUTCOME, move.owed()), label, options.size()));
    }
    options.sort((a, b) -> a.label.name.compareTo(b.label.name));
    // Each run of options with one name holds the outcomes of one event.
    int from = 0;
    for (int to = 1; to <= options.size(); to++) {
      if (to == options.size()
          || !options.get(to).label.name.equals(options.get(from).label.name)) {
        if (to - from > 1) {
          sortOutcomes(options.subList(from, to));
        }
        from = to;
      }
    }
    return options;
  }

  private void sortOutcomes(List<Option<N, E>> outcomes) {
    var contents = new HashMap<Option<N, E>, String>();
    outcomes.forEach(it -> contents.put(it, texts.contents(it.move.next())));
    outcomes.sort(
        Comparator.<Option<N, E>, String>comparing(it -> Objects.requireNonNull(contents.get(it)))
            .thenComparing(it -> texts.contents(it.move.event())));
    for (int i = 0; i < outcomes.size(); i++) {
      var option = outcomes.get(i);
      option.choice = choice(option.label, i + 1, option.move.owed());
    }
  }

  private Label label(E event) {
    var label = labels.get(event);
    if (label == null) {
      label = new Label(nameOf.apply(event), texts.action(event));
      labels.put(event, label);
      watch.add("an event", event, MutationFingerprint.of(event));
    }
    return label;
  }

  /// Returns the choice for an event's outcome, which is counted from 1 or is [#ONLY_OUTCOME].
  private Choice choice(Label label, int outcome, boolean fair) {
    int slot = 2 * outcome + (fair ? 1 : 0);
    if (slot >= label.choices.length) {
      label.choices = Arrays.copyOf(label.choices, 2 * slot);
    }
    if (label.choices[slot] == null) {
      var name = outcome == ONLY_OUTCOME ? label.name : StepOrder.outcome(label.name, outcome - 1);
      label.choices[slot] =
          new Choice(
              name,
              label.action,
              /* key= */ nextKey,
              /* strand= */ nextKey,
              StateMachines.ONLY_NODE,
              Move.FREE,
              fair);
      nextKey++;
    }
    return label.choices[slot];
  }

  /// Returns the name that earlier releases gave each of the enabled steps.
  List<String> formerNames(List<Option<N, E>> options) {
    return StepOrder.formerNames(options, texts, it -> it.listed, it -> it.move.event());
  }
}
