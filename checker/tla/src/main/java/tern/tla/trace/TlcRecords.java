package tern.tla.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Fn;
import tern.checker.value.Str;
import tern.checker.value.Value;

/// Reads a trace that is written as a TLA+ sequence with one record for each state. The TLA+
/// Toolbox copies traces in this form, and trace-exploration modules contain it.
///
/// ```text
/// <<
/// [ _TEAction |-> [position |-> 1, name |-> "Initial predicate", location |-> "..."],
///   mds |-> ... ],
/// ([ mds |-> ... ])
/// >>
/// ```
final class TlcRecords {
  private static final Pattern BEGIN =
      Pattern.compile("(?m)(?:^|==)\\s*+<<(?=\\s*+\\(?\\s*+\\[\\s*+\\w++\\s*+\\|->)");

  /// The prefix of the fields that the Toolbox adds to a state.
  private static final String TOOLBOX_PREFIX = "_TE";

  private TlcRecords() {}

  static Optional<Trace> parse(String file, TlcLines lines, TraceSpec spec) {
    Matcher begin = BEGIN.matcher(lines.text());
    if (!begin.find()) {
      return Optional.empty();
    }
    ValueReader reader = new ValueReader(lines.text(), begin.end());
    List<RecordedStep> steps = new ArrayList<>();
    try {
      do {
        int line = lines.lineAt(reader.position());
        steps.add(step(file, line, reader.read(), spec));
      } while (reader.accept(","));
      reader.expect(">>");
    } catch (ValueReader.BadText e) {
      throw new TraceFormatException(
          file,
          lines.lineAt(e.position()),
          "in state " + (steps.size() + 1) + ": " + e.getMessage());
    }
    return Optional.of(new Trace(file, 1, TraceHeader.UNKNOWN, steps));
  }

  private static RecordedStep step(String file, int line, Value value, TraceSpec spec) {
    if (!(value instanceof Fn record) || !record.isRecord()) {
      throw new TraceFormatException(
          file, line, "expected a state as a record: [variable |-> value, ...]");
    }
    Map<String, Value> variables = new TreeMap<>();
    for (Value name : record.keys()) {
      String text = Fields.text(name);
      if (!text.startsWith(TOOLBOX_PREFIX) && !text.equals(TraceSpec.COUNTER)) {
        variables.put(text, record.field(text));
      }
    }
    return new RecordedStep(line, call(record, spec), Value.record(variables));
  }

  private static @Nullable NamedCall call(Fn record, TraceSpec spec) {
    return record
        .get(Value.of(TOOLBOX_PREFIX + "Action"))
        .filter(Fields::isFunction)
        .flatMap(action -> Fields.get(action, "name"))
        .map(name -> name instanceof Str text ? text.text() : "")
        .filter(spec::isAction)
        .map(NamedCall::new)
        .orElse(null);
  }
}
