package tern.ceph.trace.describe;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import tern.ceph.codec.CodecException;
import tern.ceph.codec.EventCodec;
import tern.ceph.codec.KernelReflection;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.kernel.Event;
import tern.support.Suggestions;
import tern.tla.trace.NamedCall;

/// The catalogue of the spec's actions, indexed by name. It serves traces that record only an
/// action's name and parameters, and no [Event] object.
///
/// The names and parameters are those of the kernel's events. A test compares them with the spec's
/// next-state relation, `Next`.
public final class Actions {
  /// The way that a step goes, which selects its explanation.
  public enum Course {
    PROCEEDS,

    /// The step sends or receives a refusal or a cancellation.
    REFUSES
  }

  /// An action of the spec, with the texts that describe it to a user.
  public static final class Action {
    private final String name;
    private final ActionLabel texts;

    private Action(Class<?> type) {
      var parts = KernelReflection.parts(type);
      // ActionLabel ignores the parameters of an event, so zeros and nulls will do.
      var blanks = parts.components().stream().map(it -> it.type().raw() == int.class ? 0 : null);
      name = type.getSimpleName();
      texts = ActionLabel.of((Event) parts.constructor().apply(blanks.toArray()));
    }

    public String name() {
      return name;
    }

    /// Returns a sentence that says what this action does and why.
    String reason(Course course) {
      return texts.explanation(course).reason();
    }
  }

  private static final EventCodec EVENTS = new EventCodec();
  private static final Map<String, Action> ACTIONS = new TreeMap<>();

  static {
    KernelReflection.alternatives(Event.class)
        .forEach(it -> ACTIONS.put(it.getSimpleName(), new Action(it)));
  }

  private Actions() {}

  /// Returns all actions, sorted by name.
  public static Collection<Action> all() {
    return Collections.unmodifiableCollection(ACTIONS.values());
  }

  public static Optional<Action> find(String name) {
    return Optional.ofNullable(ACTIONS.get(name));
  }

  /// Returns the parameter names of an action, or an empty list if there is no such action.
  public static List<String> parameters(String name) {
    return EVENTS.parameters(name);
  }

  /// Returns the error message for an unknown action name.
  public static String unknown(String name) {
    return "unknown action " + name + Suggestions.suggestion(name, ACTIONS.keySet());
  }

  /// Returns a [NamedCall] of the named action. `parameters` holds the values in the order in which
  /// the spec declares them.
  public static NamedCall call(String action, List<Value> parameters) {
    return NamedCall.of(action, parameters(action), parameters);
  }

  /// Returns the action name and parameters with which a trace records `event`.
  public static NamedCall call(Event event) {
    var call = encode(event);
    return call(call.name(), call.parameters());
  }

  /// Returns a kernel event as TLC reports it: its action, and its parameters by position.
  public static ActionCall encode(Event event) {
    return EVENTS.encode(event);
  }

  /// Converts an action name with its parameters to the kernel's event. The result is empty if a
  /// parameter is missing, or if the kernel has no such event.
  public static Optional<Event> event(NamedCall call) {
    var values =
        parameters(call.action()).stream().map(call.parameters()::get).filter(Objects::nonNull);
    try {
      return Optional.of(EVENTS.decode(new ActionCall(call.action(), values.toList())));
    } catch (CodecException _) {
      return Optional.empty();
    }
  }

  /// Formats a call as diagrams print it, such as `ExportDir(r0, /a, r1)`.
  public static String text(ActionCall call) {
    return call(call.name(), call.parameters()).toString();
  }

  /// Describes an action and its parameters in a few everyday words, such as `Hand /a over to r1`.
  /// The result is empty if the action is unknown, or if `call` lacks a parameter that the text
  /// needs.
  public static String label(NamedCall call) {
    return find(call.action()).map(action -> filled(action.texts.label(), call)).orElse("");
  }

  /// Returns a sentence that says what an action does and why, without Ceph's terms if the action
  /// has such a sentence. The result is empty if the action is unknown.
  public static String plainly(NamedCall call, Course course) {
    var action = ACTIONS.get(call.action());
    if (action == null) {
      return "";
    }
    var explanation = action.texts.explanation(course);
    return explanation.plain().map(plain -> filled(plain, call)).orElse(explanation.reason());
  }

  /// Replaces each placeholder `{name}` in `text` with the value of the call's parameter `name`.
  /// Returns an empty string if the call lacks one of these parameters.
  private static String filled(String text, NamedCall call) {
    var filled = new StringBuilder();
    int copied = 0;
    for (int open = text.indexOf('{'); open >= 0; open = text.indexOf('{', copied)) {
      int close = text.indexOf('}', open);
      var name = text.substring(open + 1, close);
      var value = call.parameters().get(name);
      if (value == null) {
        return "";
      }
      filled.append(text, copied, open).append(NamedCall.show(name, value));
      copied = close + 1;
    }
    return filled.append(text.substring(copied)).toString();
  }
}
