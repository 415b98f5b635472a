package tern.tla.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;

/// Reads TLC's text format: a counterexample with any surrounding output, or a file from TLC's
/// simulator.
///
/// ```text
/// State 2: <HandleExportPrepAck line 12, col 5 to line 14, col 30 of module Exporting>
/// /\ mds = ...
/// ```
///
/// TLC may name a helper operator instead of the action; such a name is ignored. A variable that a
/// state omits keeps its previous value, as with `-difftrace`.
final class TlcTrace {
  private static final Pattern ACTION =
      Pattern.compile("(?s)<(\\w+)(?:\\((.*)\\))?\\s+line\\s+\\d+");
  private static final Pattern VARIABLE =
      Pattern.compile("\\s*+(/\\\\{1,2}\\s*+)?(\\w++)\\s*+=(?!=)");
  private static final Pattern VARIABLE_LINE =
      Pattern.compile("(?m)^[ \\t/\\\\]*+(\\w++) *+=(?!=)");

  // The groups of ACTION.
  private static final int ACTION_NAME = 1;
  private static final int ACTION_PARAMETERS = 2;

  // The groups of VARIABLE: the conjunction sign, if any, and the name.
  private static final int BULLET = 1;
  private static final int NAME = 2;

  /// The maximum length of the title in a state's heading, such as `<ExportDir line 15, ...>`. The
  /// limit applies only when a title that was wrapped onto a second line is joined again.
  private static final int MAX_TITLE = 300;

  private final String file;
  private final TraceSpec spec;
  private final TlcLines lines;
  private final String text;
  private final ValueReader reader;
  private final List<RecordedStep> steps = new ArrayList<>();

  /// The variables of the last state that has been read.
  private Map<String, Value> lastState = new TreeMap<>();

  /// The number of last steps that repeat forever, which is 0 if the last state stutters. Empty
  /// until the trace ends in a loop.
  private OptionalInt repeated = OptionalInt.empty();

  private TlcTrace(String file, TlcLines lines, TraceSpec spec) {
    this.file = file;
    this.spec = spec;
    this.lines = lines;
    this.text = lines.text();
    this.reader = new ValueReader(text, 0);
  }

  /// Returns the trace in `text`, or an empty result if the text contains none.
  static Optional<Trace> parse(String file, String text, TraceSpec spec) {
    TlcLines lines = TlcLines.of(text);
    if (lines.places().isEmpty()) {
      return TlcRecords.parse(file, lines, spec);
    }
    TlcTrace trace = new TlcTrace(file, lines, spec);
    List<TlcLines.Place> places = lines.places();
    for (int i = 0; i < places.size(); i++) {
      trace.add(places.get(i), i + 1 == places.size() ? null : places.get(i + 1));
    }
    return Optional.of(new Trace(file, 1, TraceHeader.UNKNOWN, trace.steps, trace.repeated));
  }

  /// Reads the part of the text that begins with the heading at `place`.
  ///
  /// @param next the following heading; null if this one is the last
  private void add(TlcLines.Place place, TlcLines.@Nullable Place next) {
    TlcHeading heading = place.heading();
    if (repeated.isPresent() || (heading.isFirst() && !steps.isEmpty())) {
      throw bad(place, JsonTrace.SECOND_TRACE);
    }
    switch (heading.kind()) {
      case STATE -> addState(place, next);
      case STUTTERING -> repeated = OptionalInt.of(0);
      case BACK -> goBack(place);
    }
  }

  private void addState(TlcLines.Place place, TlcLines.@Nullable Place next) {
    int number = place.heading().number();
    if (number != steps.size() + 1) {
      throw bad(place, "expected state " + (steps.size() + 1) + ", found state " + number);
    }
    String title = title(place);
    NamedCall call = number == 1 ? null : call(place, title);
    Variables given = readVariables(titleStart(place) + title.length());
    lastState = completed(place, given, /* whole= */ next != null || followsEmptyLine(given.end()));
    refuseStrayVariables(given.end(), next == null ? text.length() : next.end());
    steps.add(new RecordedStep(place.line(), call, Value.record(lastState)));
  }

  /// Adds the step of a heading `Back to state N`, which closes the loop.
  private void goBack(TlcLines.Place place) {
    int number = place.heading().number();
    if (number < 1 || number > steps.size()) {
      throw bad(place, "the trace loops back to state " + number + ", which it does not contain");
    }
    if (place.end() == text.length() && place.heading().title().isEmpty()) {
      throw bad(place, "the text ends right after a state number: it may be cut off");
    }
    repeated = OptionalInt.of(steps.size() - number + 1);
    Value state = steps.get(number - 1).state();
    steps.add(new RecordedStep(place.line(), call(place, title(place)), state));
  }

  /// Returns the title of a heading, including any part that was wrapped onto the next line.
  private String title(TlcLines.Place place) {
    String title = place.heading().title();
    int open = title.indexOf('<');
    if (open < 0 || title.indexOf('>', open) >= 0) {
      return title;
    }
    int start = titleStart(place);
    int close = text.indexOf('>', place.end());
    // A bracket after an equals sign belongs to the value of a variable.
    boolean isWrapped =
        close >= 0 && close - start <= MAX_TITLE && text.indexOf('=', start) >= close;
    return isWrapped ? text.substring(start, close + 1) : title;
  }

  /// Returns the index in the text at which a heading's title begins.
  private static int titleStart(TlcLines.Place place) {
    return place.end() - place.heading().title().length();
  }

  /// Returns the call that a title names; null if it names no action of the spec.
  private @Nullable NamedCall call(TlcLines.Place place, String title) {
    Matcher action = ACTION.matcher(title);
    if (!action.find() || !spec.isAction(action.group(ACTION_NAME))) {
      return null;
    }
    String name = action.group(ACTION_NAME);
    String parameters = Objects.requireNonNullElse(action.group(ACTION_PARAMETERS), "");
    try {
      var values = new ValueReader(parameters + ")", 0); // a list needs a token that ends it
      return spec.call(name, values.list(")"));
    } catch (ValueReader.BadText e) {
      throw bad(place, "in the parameters of " + name + ": " + e.getMessage());
    }
  }

  /// Throws if a variable is given between the end of a state and the next heading.
  private void refuseStrayVariables(int from, int to) {
    Matcher stray = VARIABLE_LINE.matcher(text).region(Math.min(from, to), to);
    while (stray.find()) {
      if (lastState.containsKey(stray.group(1))) {
        throw new TraceFormatException(
            file,
            lines.lineAt(stray.start()),
            "this value of %s belongs to no state: a line above it is damaged"
                .formatted(stray.group(1)));
      }
    }
  }

  /// The variables that the text gives for one state, and the index at which they end.
  private record Variables(Map<String, Value> values, int end) {}

  /// Reads one state's variables, `/\ name = value`, from the index `start` of the text.
  private Variables readVariables(int start) {
    Map<String, Value> variables = new TreeMap<>();
    Matcher variable = VARIABLE.matcher(text);
    int position = start;
    while (variable.region(position, text.length()).lookingAt()
        && belongsToState(variable, variables)) {
      reader.moveTo(variable.end());
      try {
        variables.put(variable.group(NAME), reader.read());
      } catch (ValueReader.BadText e) {
        throw new TraceFormatException(
            file,
            lines.lineAt(e.position()),
            "in the value of " + variable.group(NAME) + ": " + e.getMessage());
      }
      position = reader.position();
    }
    variables.remove(TraceSpec.COUNTER);
    return new Variables(variables, position);
  }

  /// Returns the given variables, with the others as they are in the previous state.
  ///
  /// @param place the state's heading
  /// @param whole whether the text is known not to be cut off within this state
  private Map<String, Value> completed(TlcLines.Place place, Variables given, boolean whole) {
    Map<String, Value> variables = new TreeMap<>(given.values());
    if (variables.isEmpty() && (steps.isEmpty() || !whole)) {
      throw bad(place, "this state has no variables");
    }
    List<String> missing = new ArrayList<>(lastState.keySet());
    missing.removeAll(variables.keySet());
    if (!missing.isEmpty() && !whole) {
      throw new TraceFormatException(
          file,
          lines.lineAt(given.end()),
          "the text ends within state %s, before %s: if the remaining variables are unchanged, add an empty line"
              .formatted(place.heading().number(), String.join(", ", missing)));
    }
    missing.forEach(name -> variables.put(name, lastState.get(name)));
    return variables;
  }

  /// Whether the matched text, of the form `name = value`, is a variable of the state that is being
  /// parsed. Unrelated output after a state may have the same form.
  private boolean belongsToState(Matcher variable, Map<String, Value> before) {
    return !before.containsKey(variable.group(NAME))
        && (variable.group(BULLET) != null
            || before.isEmpty()
            || spec.isVariable(variable.group(NAME)));
  }

  /// Whether an empty line precedes `position`. TLC prints one after each complete state.
  private boolean followsEmptyLine(int position) {
    int lineBreaks = 0;
    for (int i = position - 1; i >= 0 && Character.isWhitespace(text.charAt(i)); i--) {
      lineBreaks += text.charAt(i) == '\n' ? 1 : 0;
    }
    return lineBreaks > 1;
  }

  private TraceFormatException bad(TlcLines.Place place, String message) {
    return new TraceFormatException(file, place.line(), message);
  }
}
