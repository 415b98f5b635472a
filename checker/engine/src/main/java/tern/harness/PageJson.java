package tern.harness;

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
import tern.checker.engine.Internal;
import tern.checker.engine.reflect.RecordType;
import tern.harness.Happening.Fate;
import tern.harness.PageState.Action;
import tern.harness.PageState.InFlightMessage;

/// Writes a graph in the form that the browser page reads: the types `Graph` and `Packed` of its
/// `packed.d.ts`. A record becomes an object, without the components that are null or false.
@Internal
public final class PageJson {
  private final Map<InFlightMessage, Integer> letters = new LinkedHashMap<>();
  private final Map<Action, Integer> actions = new LinkedHashMap<>();
  private final Map<Facts, Integer> facts = new LinkedHashMap<>();
  private final List<List<Integer>> states = new ArrayList<>();
  private final List<Node> nodes;

  /// A node, or a card of values that belong to no node.
  ///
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

    /// Returns the facts of the state in which the page chooses one of several initial states.
    public static Facts beforeStart(List<Boolean> properties) {
      return new Facts(properties, List.of(), List.of(), /* partial= */ false, /* cut= */ false);
    }

    Facts withoutViolations() {
      return new Facts(properties, goals, List.of(), partial, cut);
    }

    public Facts with(List<Boolean> goals, boolean partial) {
      return new Facts(properties, goals, violated, partial, cut);
    }
  }

  /// A property, with the result of a liveness check if there was one.
  public record Claim(
      String name, String kind, @Nullable Lasso counterexample, @Nullable String verdict) {
    public static Claim undecided(Property<?> property) {
      return of(property, null, null);
    }

    public static Claim holding(Property<?> property) {
      return of(property, null, "holds");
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
      return new Claim(PageState.brief(property.name()), kind, lasso, verdict);
    }
  }

  /// The titles of steps, of which the last `loop` repeat forever.
  public record Lasso(List<String> steps, int loop) {}

  /// The conclusion of a graph that is a single trace.
  ///
  /// @param fails whether the last step is the one at which the trace fails
  record Ending(String headline, List<String> lines, int loop, boolean fails) {}

  private record Row(
      String title,
      String label,
      int at,
      String kind,
      @Nullable Integer letter,
      @Nullable String fate,
      List<List<@Nullable Object>> sets,
      List<Integer> removes,
      List<Integer> adds) {}

  private record Graph(
      List<Node> nodes,
      Collection<InFlightMessage> letters,
      List<Row> actions,
      int start,
      List<Claim> properties,
      Collection<String> goals,
      Collection<Facts> facts,
      List<List<Integer>> states,
      @Nullable Collection<List<Integer>> targets) {}

  public PageJson(List<Node> nodes, PageState initial) {
    this.nodes = nodes;
    number(actions, PageState.EMPTY.to(initial, PageState.Caption.ofStart("Start"), false));
  }

  /// Adds the next state. States are numbered from 0.
  public void state(Facts about) {
    states.add(new ArrayList<>(List.of(number(facts, about))));
  }

  /// Adds a step from the last state.
  public void step(Action action, int target) {
    states.getLast().addAll(List.of(number(actions, action), target - states.size() + 1));
  }

  private static <T> int number(Map<T, Integer> table, T value) {
    return table.computeIfAbsent(value, unused -> table.size());
  }

  /// Returns the JSON of the graph.
  public String graph(List<Claim> properties, Collection<String> goals) {
    return graph(properties, goals, states, null);
  }

  /// Returns the JSON of a large graph. It lists the targets by action, each as its distance from
  /// the one before, which compresses better.
  public String compactGraph(List<Claim> properties, Collection<String> goals) {
    List<List<Integer>> targets =
        Stream.<List<Integer>>generate(ArrayList::new).limit(actions.size()).toList();
    int[] last = new int[actions.size()];
    var rows = new ArrayList<List<Integer>>();
    for (var state : states) {
      var row = new ArrayList<>(List.of(state.getFirst()));
      for (int i = 1; i < state.size(); i += 2) {
        int action = state.get(i);
        int target = rows.size() + state.get(i + 1);
        row.add(action);
        targets.get(action).add(target - last[action]);
        last[action] = target;
      }
      rows.add(row);
    }
    return graph(properties, goals, rows, targets);
  }

  private String graph(
      List<Claim> properties,
      Collection<String> goals,
      List<List<Integer>> states,
      @Nullable Collection<List<Integer>> targets) {
    var rows = actions.keySet().stream().map(this::row).toList();
    return text(
        new Graph(
            nodes, letters.keySet(), rows, 0, properties, goals, facts.keySet(), states, targets));
  }

  private Row row(Action action) {
    var it = action.caption();
    return new Row(
        it.title(),
        it.label(),
        it.at(),
        it.kind().name().toLowerCase(Locale.ROOT),
        it.letter() == null ? null : number(letters, it.letter()),
        it.fate() == Fate.DELIVERED ? null : it.fate().name().toLowerCase(Locale.ROOT),
        action.sets(),
        action.removes().stream().map(letter -> number(letters, letter)).toList(),
        action.adds().stream().map(letter -> number(letters, letter)).toList());
  }

  /// Returns the JSON that holds a compressed graph with the name and settings of its protocol.
  ///
  /// @param whole whether the page can reach every state, in the graph or through a server
  public static String packGraph(String model, String set, boolean whole, String graph) {
    return pack(model, set, null, whole, graph);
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

  public static String text(Object value) {
    var out = new StringBuilder();
    write(value, out);
    return out.toString();
  }

  private static void write(@Nullable Object value, StringBuilder out) {
    if (value instanceof String text) {
      out.append(Plain.quoted(text));
    } else if (value instanceof Collection<?> elements) {
      int begin = out.append('[').length();
      elements.forEach(it -> write(it, out.length() > begin ? out.append(',') : out));
      out.append(']');
    } else if (value instanceof Record record) {
      int begin = out.append('{').length();
      RecordType.components(record)
          .forEach((name, part) -> {
            if (part != null && !part.equals(false)) {
              write(part, out.append((out.length() > begin ? ",\"" : "\"") + name + "\":"));
            }
          });
      out.append('}');
    } else {
      out.append(value);
    }
  }
}
