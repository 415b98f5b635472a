package tern.engine.page;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.engine.report.Happening.Fate;
import tern.engine.report.ValueFormat;
import tern.engine.trace.StepTitle;

/// A state as the browser page shows it. The page stores only the differences between states.
///
/// @param cards for each node, the text of each field, by the field's name
/// @param inFlight the messages in flight
public record PageState(List<Map<String, String>> cards, List<InFlightMessage> inFlight) {
  public static final PageState EMPTY = new PageState(List.of(), List.of());

  /// The name of the field that holds a node's status, such as `crashed`. The page shows no name.
  public static final String STATUS_FIELD = "";

  /// A message between two nodes.
  public record InFlightMessage(int from, int to, String text) {}

  /// The kind of a step.
  public enum Kind {
    PROTOCOL,
    /// An optional step or a timeout.
    WORLD,
    FAILURE,
    /// A step that ends a run with an exception.
    THROWS,
    /// A step on which a class and its spec disagree. It ends a trace, and is not taken.
    DISPUTED
  }

  /// The description of a step.
  ///
  /// @param at the node that takes the step, or [#NO_NODE]
  /// @param message the message that the step receives, loses or duplicates
  /// @param chosen the text about the values that the step's handler has chosen, or null
  public record Caption(
      String title,
      String label,
      @Nullable String chosen,
      int at,
      Kind kind,
      @Nullable InFlightMessage message,
      Fate fate) {
    public static final int NO_NODE = -1;

    /// Returns the caption of a step that sets up an initial state.
    public static Caption ofStart(String title) {
      return withoutMessage(title, NO_NODE, Kind.WORLD);
    }

    public static Caption withoutMessage(String name, int at, Kind kind) {
      return of(name, at, kind, /* message= */ null, Fate.DELIVERED);
    }

    public static Caption of(
        String name, int at, Kind kind, @Nullable InFlightMessage message, Fate fate) {
      return new Caption(
          StepTitle.escaped(name),
          message == null ? ValueFormat.brief(name) : label(message, fate),
          /* chosen= */ null,
          at,
          kind,
          message,
          fate);
    }

    private static String label(InFlightMessage message, Fate fate) {
      return switch (fate) {
        case DELIVERED -> message.text;
        case LOST -> "Lose " + message.text;
        case DUPLICATED -> "Duplicate " + message.text;
      };
    }

    /// Returns this caption with the lines about its choices, if there are any.
    public Caption choosing(List<String> lines) {
      return lines.isEmpty()
          ? this
          : new Caption(
              title, label, ValueFormat.brief(String.join("; ", lines)), at, kind, message, fate);
    }
  }

  /// A step with its changes. Equal steps from different states are equal actions.
  ///
  /// @param sets triples of a node, a field, and its new text or null
  /// @param changes the changes as a diagram lists them, or null if only the texts are known
  public record Action(
      Caption caption,
      List<List<@Nullable Object>> sets,
      List<InFlightMessage> removes,
      List<InFlightMessage> adds,
      @Nullable List<String> changes) {
    /// Returns an action that leaves the cards and the messages as they are.
    static Action withoutEffect(Caption caption) {
      return new Action(caption, List.of(), List.of(), List.of(), /* changes= */ null);
    }

    Action withChanges(List<String> lines) {
      return new Action(caption, sets, removes, adds, lines);
    }

    /// Returns this action as one that ends with an exception.
    Action throwing() {
      var it = caption;
      return new Action(
          new Caption(it.title, it.label, it.chosen, it.at, Kind.THROWS, it.message, it.fate),
          sets,
          removes,
          adds,
          changes);
    }
  }

  /// Returns the action that turns this state into `next`.
  ///
  /// @param consumes whether the caption's message leaves the network, even if an equal one enters
  public Action to(PageState next, Caption caption, boolean consumes) {
    var sets = new ArrayList<List<@Nullable Object>>();
    for (int node = 0; node < next.cards.size(); node++) {
      var before = cards.isEmpty() ? Map.<String, String>of() : cards.get(node);
      var after = next.cards.get(node);
      for (var field : before.keySet()) {
        if (!after.containsKey(field)) {
          sets.add(Arrays.asList(node, field, null));
        }
      }
      for (var field : after.entrySet()) {
        if (!field.getValue().equals(before.get(field.getKey()))) {
          sets.add(Arrays.asList(node, field.getKey(), field.getValue()));
        }
      }
    }
    var removes = new ArrayList<InFlightMessage>();
    var adds = new ArrayList<>(next.inFlight);
    for (var message : inFlight) {
      boolean isConsumed =
          consumes && message.equals(caption.message) && !removes.contains(message);
      boolean stays = !isConsumed && adds.remove(message); // one that stays is not added again
      if (!stays) {
        removes.add(message);
      }
    }
    return new Action(caption, sets, removes, List.copyOf(adds), /* changes= */ null);
  }
}
