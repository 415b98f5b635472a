package tern.ceph.trace.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import tern.ceph.Walk;
import tern.ceph.codec.SmallModel;
import tern.ceph.trace.describe.KernelMachine;
import tern.checker.value.Value;
import tern.tla.trace.Fields;
import tern.tla.trace.NamedCall;
import tern.tla.trace.RecordedStep;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.ValuePath;

/// Reads traces of the kernel in TLC's text format, after the changes that users and programs make
/// to such text.
final class TlcTextProperties {
  private static final KernelMachine MACHINE =
      new KernelMachine(SmallModel.of("one").with("Exports", 1).with("Locks", 1).model());

  /// A TLC option that changes the output.
  enum Option {
    TOOL,
    DIFFERENCES,
    LOOP,
    STUTTERING
  }

  /// A change to TLC's output. Changes are applied in this order.
  enum Change {
    OPERATORS(text -> text.replace("/\\ ", "\u2227 ").replace("|->", "\u21a6")),
    BRACKETS(text -> text.replace("<<", "\u00ab").replace(">>", "\u00bb")),
    QUOTES(text -> Pattern.compile("\"([^\"]*)\"").matcher(text).replaceAll("\u201c$1\u201d")),
    WRAPPED(text -> Pattern.compile("(.{60,72}) +(?=\\S)").matcher(text).replaceAll("$1\n")),
    COLOURED(text -> text.replaceAll("(?m)^(.+)$", "\u001b[1;32m$1\u001b[0m")),
    INDENTED(text -> text.replaceAll("(?m)^", " \t  ")),
    TIMED(TlcTextProperties::timed),
    NAMED(text -> text.replaceAll("(?m)^", "tlc-1  | ")),
    FENCED(text -> "Look:\n```\n" + text + "```\nThat = all.\n"),
    QUOTED(text -> text.replaceAll("(?m)^", "> ")),
    TRIMMED(text -> text.replaceAll("(?m)[ \t]+$", "")),
    BLANKS(text -> text.replace(' ', '\u00a0')),
    LINES(text -> text.replace("\n", "\r\n"));

    @SuppressWarnings("ImmutableEnumChecker") // no function keeps anything
    private final UnaryOperator<String> text;

    Change(UnaryOperator<String> text) {
      this.text = text;
    }
  }

  private static String timed(String text) {
    StringBuilder timed = new StringBuilder();
    int time = 9_990;
    for (String line : text.split("\n", -1)) {
      timed.append("2026-12-18T21:%02d:00.%dZ %s\n".formatted(time / 170, time++, line));
    }
    return timed.toString();
  }

  /// TLC's output before and after the changes.
  record Pasted(String original, String changed, String how) {
    @Override
    public String toString() {
      return how;
    }
  }

  @Provide
  Arbitrary<Pasted> pasted() {
    return Combinators.combine(
            Arbitraries.integers().between(1, 4),
            Arbitraries.longs(),
            Arbitraries.of(Option.class).set().ofMaxSize(2),
            Arbitraries.of(Change.class).set().ofMaxSize(4))
        .as(TlcTextProperties::pasted);
  }

  private static Pasted pasted(int length, long seed, Set<Option> options, Set<Change> changes) {
    ValuePath behaviour = Walk.of(MACHINE, length, new Random(seed)).behaviour();
    String original = text(behaviour, options);
    String changed = original;
    for (Change change : Change.values()) {
      changed = changes.contains(change) ? change.text.apply(changed) : changed;
    }
    return new Pasted(original, changed, options + " " + changes + " " + length + " " + seed);
  }

  private static String text(ValuePath behaviour, Set<Option> options) {
    boolean tool = options.contains(Option.TOOL);
    StringBuilder text = new StringBuilder("Error: The behavior up to this point is:\n");
    Map<Value, Value> before = Map.of();
    int last = behaviour.moves().size() + 1;
    for (int number = 1; number <= last; number++) {
      NamedCall call = number == 1 ? null : behaviour.moves().get(number - 2).call();
      String title = call == null ? "<Initial predicate>" : title(call);
      message(text, tool, (tool ? "" : "State ") + number + ": " + title + "\n");
      Map<Value, Value> state = new TreeMap<>(Fields.mappings(behaviour.state(number - 1)));
      for (Map.Entry<Value, Value> variable : state.entrySet()) {
        if (!options.contains(Option.DIFFERENCES)
            || !variable.getValue().equals(before.get(variable.getKey()))) {
          text.append("/\\ ").append(Fields.text(variable.getKey())).append(" = ");
          text.append(TlcText.of(variable.getValue())).append('\n');
        }
      }
      text.append('\n');
      before = state;
    }
    if (options.contains(Option.LOOP)) {
      String title = title(new NamedCall("ExportDir"));
      message(text, tool, (tool ? "1: Back to state: " : "Back to state 1: ") + title + "\n\n");
    } else if (options.contains(Option.STUTTERING)) {
      message(text, tool, (tool ? "" : "State ") + (last + 1) + ": Stuttering\n");
    }
    return text + "17 states generated, 12 distinct states found, 0 states left on queue.\n";
  }

  private static void message(StringBuilder text, boolean tool, String message) {
    text.append(tool ? "@!@!@ENDMSG 2217 @!@!@\n@!@!@STARTMSG 2217:4 @!@!@\n" : "").append(message);
  }

  private static String title(NamedCall call) {
    return "<" + call.action() + " line 115, col 8 to line 121, col 45 of module Environment>";
  }

  /// Returns the steps without line numbers.
  private static List<RecordedStep> steps(Trace trace) {
    return trace.steps().stream()
        .map(step -> new RecordedStep(0, step.call(), step.state()))
        .toList();
  }

  @Property(seed = "1", tries = 50, edgeCases = EdgeCasesMode.NONE)
  @Tag("exhaustive")
  void aReformattedTextGivesTheSameTrace(@ForAll("pasted") Pasted pasted) {
    Trace original = TraceFile.parse("t", pasted.original());
    Trace changed = TraceFile.parse("t", pasted.changed());
    assertEquals(steps(original), steps(changed));
    assertEquals(original.repeated(), changed.repeated());
    List<String> lines = pasted.changed().lines().toList();
    for (RecordedStep step : changed.steps()) {
      assertTrue(lines.get(step.line() - 1).contains(":"), "the line of a head");
    }
  }

  @Property(seed = "1", tries = 50, edgeCases = EdgeCasesMode.NONE)
  @Tag("exhaustive")
  void aTextThatIsCutOffIsAShorterTraceOrRefused(
      @ForAll("pasted") Pasted pasted, @ForAll @IntRange(max = 9999) int where) {
    List<RecordedStep> whole = steps(TraceFile.parse("t", pasted.changed()));
    int end = (int) (pasted.changed().length() * (long) where / 10_000);
    List<RecordedStep> cut = new ArrayList<>();
    try {
      Trace trace = TraceFile.parse("t", pasted.changed().substring(0, end));
      cut.addAll(steps(trace));
      assertTrue(trace.repeated().equals(OptionalInt.empty()) || cut.size() >= whole.size() - 1);
    } catch (TraceFormatException e) {
      assertTrue(String.valueOf(e.getMessage()).matches("t:\\d+: .{1,300}"), e.getMessage());
    }
    assertEquals(
        whole.subList(0, cut.size()).stream().map(RecordedStep::state).toList(),
        cut.stream().map(RecordedStep::state).toList());
  }
}
