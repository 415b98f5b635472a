package tern.engine.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import tern.engine.page.PageState.Action;
import tern.engine.page.PageState.InFlightMessage;
import tern.engine.reflect.RecordType;
import tern.engine.report.Happening.Fate;
import tern.engine.report.ValueFormat;
import tern.engine.text.PrintableText;
import tern.harness.Property;

/// Writes a graph in the form that the browser page reads: the types `Graph` and `Packed` of its
/// `packed.d.ts`. A record becomes an object, without the components that are null or false, so the
/// components have the page's names: there, a `letter` is a message in flight.
public final class PageJson {
  /// The number of the action that builds the initial state.
  private static final int START_ACTION = 0;

  // The page refers to messages, actions and facts by their numbers in these tables.
  private final Map<InFlightMessage, Integer> messages = new LinkedHashMap<>();
  private final Map<Action, Integer> actions = new LinkedHashMap<>();
  private final Map<Facts, Integer> facts = new LinkedHashMap<>();

  private final List<State> states = new ArrayList<>();
  private final List<Node> nodes;

  /// A state, with the number of its facts.
  private record State(int facts, List<Step> steps) {}

  /// A step, with the numbers of its action and of the state to which it leads.
  private record Step(int action, int target) {}

  /// A node, or a card of values that belong to no node.
  ///
  /// @param shared whether the card belongs to no node
  /// @param ordered whether the node receives each sender's messages in the order of sending
  public record Node(String name, boolean shared, boolean ordered) {}

  /// The truth of each property and goal in a state, and a sentence for each violation.
  ///
  /// @param partial whether the graph lacks some of the state's steps
  /// @param cut whether the state is outside the protocol's bound
  public record Facts(
      List<Boolean> properties,
      List<Boolean> goals,
      List<String> violated,
      boolean partial,
      boolean cut) {
    /// The facts of a state about which nothing is known.
    public static final Facts UNKNOWN = violating(List.of());

    /// Returns the facts of a state of which only these violations are known.
    static Facts violating(List<String> violated) {
      return new Facts(List.of(), List.of(), violated, /* partial= */ true, /* cut= */ false);
    }

    /// Returns the facts after a step that throws, which ends the run.
    public static Facts afterThrowing(String sentence) {
      return ofState(List.of(), List.of(sentence), /* cut= */ false);
    }

    /// Returns the facts of a state with all its steps, and without goals.
    static Facts ofState(List<Boolean> properties, List<String> violated, boolean cut) {
      return new Facts(properties, List.of(), violated, /* partial= */ false, cut);
    }

    /// Returns the facts of the state in which the page chooses one of several initial states.
    public static Facts beforeStart(List<Boolean> properties) {
      return new Facts(properties, List.of(), List.of(), /* partial= */ false, /* cut= */ false);
    }

    /// Returns these facts without the exceptions, which belong to the steps that follow.
    public Facts withoutThrowingSteps() {
      var others = violated.stream().filter(it -> !PageStates.isAboutThrowingStep(it)).toList();
      return new Facts(properties, goals, others, partial, cut);
    }

    public Facts with(List<Boolean> goals, boolean partial) {
      return new Facts(properties, goals, violated, partial, cut);
    }
  }

  /// A property, with the result of a liveness check if there was one.
  public record Claim(
      String name, String kind, @Nullable Lasso counterexample, @Nullable String verdict) {
    public static Claim undecided(Property<?> property) {
      return of(property, /* lasso= */ null, /* verdict= */ null);
    }

    /// Returns the claim of a property that the page cannot evaluate.
    public static Claim unchecked(String name) {
      return new Claim(
          ValueFormat.brief(name), "unchecked", /* counterexample= */ null, /* verdict= */ null);
    }

    public static Claim holding(Property<?> property) {
      return of(property, /* lasso= */ null, "holds");
    }

    public static Claim violated(Property<?> property, Lasso counterexample) {
      return of(property, counterexample, "violated");
    }

    private static Claim of(Property<?> property, @Nullable Lasso lasso, @Nullable String verdict) {
      var kind =
          switch (property.kind()) {
            case ALWAYS -> "always";
            case SOMETIMES -> "sometimes";
            case EVENTUALLY, INEVITABLY, EVENTUALLY_ALWAYS -> "eventually";
            case EVERY_STEP -> "everyStep";
            case LEADS_TO -> "leadsTo";
            case NO_DEADLOCK -> "noDeadlock";
          };
      return new Claim(ValueFormat.brief(property.name()), kind, lasso, verdict);
    }
  }

  /// The titles of steps, of which the last `loop` repeat forever.
  public record Lasso(List<String> steps, int loop) {}

  /// The conclusion of a graph that is a single trace.
  ///
  /// @param loop the number of steps at the end that repeat forever, or [#NO_LOOP]
  /// @param fails whether the last step is the one at which the trace fails
  record Ending(String headline, List<String> lines, int loop, boolean fails) {
    static final int NO_LOOP = -1;
  }

  /// An [Action], with its messages as numbers.
  private record ActionRow(
      String title,
      String label,
      @Nullable String chosen,
      int at,
      String kind,
      @Nullable Integer letter,
      @Nullable String fate,
      List<List<@Nullable Object>> sets,
      List<Integer> removes,
      List<Integer> adds,
      @Nullable List<String> changes) {}

  private record Graph(
      List<Node> nodes,
      Collection<InFlightMessage> letters,
      List<ActionRow> actions,
      int start,
      List<Claim> properties,
      Collection<String> goals,
      Collection<Facts> facts,
      List<List<Integer>> states,
      @Nullable Collection<List<Integer>> targets) {}

  public PageJson(List<Node> nodes, PageState initial) {
    this.nodes = nodes;
    var start = PageState.Caption.ofStart("Start");
    actions.put(PageState.EMPTY.to(initial, start, /* consumes= */ false), START_ACTION);
  }

  /// Adds the next state. States are numbered from 0.
  public void addState(Facts about) {
    states.add(new State(number(facts, about), new ArrayList<>()));
  }

  /// Adds a step from the last state to the state with the number `target`.
  public void addStep(Action action, int target) {
    states.getLast().steps.add(new Step(number(actions, action), target));
  }

  /// Returns the number of a value in a table, to which it is added if it is new.
  private static <T> int number(Map<T, Integer> table, T value) {
    return table.computeIfAbsent(value, _ -> table.size());
  }

  /// Returns the JSON of the graph. A state's row has its facts, and then for each step the action
  /// and the distance from that state to the target.
  public String graph(List<Claim> properties, Collection<String> goals) {
    var rows = new ArrayList<List<Integer>>();
    for (int source = 0; source < states.size(); source++) {
      var state = states.get(source);
      var row = new ArrayList<>(List.of(state.facts));
      for (var step : state.steps) {
        row.add(step.action);
        row.add(step.target - source);
      }
      rows.add(row);
    }
    return graphOfRows(properties, goals, rows, /* targets= */ null);
  }

  /// Returns the JSON of a large graph. A state's row has only its facts and its actions. The
  /// targets are listed by action, each as its distance from the one before, which compresses
  /// better.
  public String compactGraph(List<Claim> properties, Collection<String> goals) {
    List<List<Integer>> targets =
        Stream.<List<Integer>>generate(ArrayList::new).limit(actions.size()).toList();
    int[] lastTarget = new int[actions.size()];
    var rows = new ArrayList<List<Integer>>();
    for (var state : states) {
      var row = new ArrayList<>(List.of(state.facts));
      for (var step : state.steps) {
        row.add(step.action);
        targets.get(step.action).add(step.target - lastTarget[step.action]);
        lastTarget[step.action] = step.target;
      }
      rows.add(row);
    }
    return graphOfRows(properties, goals, rows, targets);
  }

  private String graphOfRows(
      List<Claim> properties,
      Collection<String> goals,
      List<List<Integer>> stateRows,
      @Nullable Collection<List<Integer>> targets) {
    var actionRows = actions.keySet().stream().map(this::row).toList(); // numbers the messages
    return text(
        new Graph(
            nodes,
            messages.keySet(),
            actionRows,
            START_ACTION,
            properties,
            goals,
            facts.keySet(),
            stateRows,
            targets));
  }

  private ActionRow row(Action action) {
    var it = action.caption();
    return new ActionRow(
        it.title(),
        it.label(),
        it.chosen(),
        it.at(),
        it.kind().name().toLowerCase(Locale.ROOT),
        it.message() == null ? null : number(messages, it.message()),
        it.fate() == Fate.DELIVERED ? null : it.fate().name().toLowerCase(Locale.ROOT),
        action.sets(),
        action.removes().stream().map(message -> number(messages, message)).toList(),
        action.adds().stream().map(message -> number(messages, message)).toList(),
        action.changes());
  }

  /// Returns the JSON that holds a compressed graph with the name and settings of its protocol.
  ///
  /// @param whole whether the page can reach every state, in the graph or through a server
  public static String packGraph(String model, String set, boolean whole, String graph) {
    return pack(model, set, /* trace= */ null, whole, graph);
  }

  /// Like [#packGraph], for a graph that is a single trace.
  static String packTrace(String model, String set, Ending ending, String graph) {
    return pack(model, set, ending, /* whole= */ false, graph);
  }

  private static String pack(
      String model, String set, @Nullable Ending trace, boolean whole, String graph) {
    var bytes = new ByteArrayOutputStream();
    try (var zip = new GZIPOutputStream(Base64.getEncoder().wrap(bytes))) {
      zip.write(graph.getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    var ending = trace == null ? "" : "\"trace\":" + text(trace) + ",";
    return "{\"model\":%s,\"set\":%s,%s\"whole\":%s,\"packed\":\"%s\"}"
        .formatted(text(model), text(set), ending, whole, bytes.toString(UTF_8));
  }

  /// Returns the JSON of a string, a number, a boolean, or a collection or record of these.
  public static String text(Object value) {
    var out = new StringBuilder();
    write(value, out);
    return out.toString();
  }

  private static void write(@Nullable Object value, StringBuilder out) {
    switch (value) {
      case String text -> out.append(PrintableText.quoted(text));
      case Collection<?> elements -> writeArray(elements, out);
      case Record record -> writeObject(record, out);
      case null, default -> out.append(value);
    }
  }

  private static void writeArray(Collection<?> elements, StringBuilder out) {
    out.append('[');
    var separator = "";
    for (var element : elements) {
      out.append(separator);
      write(element, out);
      separator = ",";
    }
    out.append(']');
  }

  private static void writeObject(Record record, StringBuilder out) {
    out.append('{');
    var separator = "";
    for (var component : RecordType.components(record).entrySet()) {
      var value = component.getValue();
      if (value != null && !value.equals(false)) {
        out.append(separator).append('"').append(component.getKey()).append("\":");
        write(value, out);
        separator = ",";
      }
    }
    out.append('}');
  }
}
