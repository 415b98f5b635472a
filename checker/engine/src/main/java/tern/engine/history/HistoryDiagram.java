package tern.engine.history;

import static java.util.stream.Collectors.joining;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.engine.report.ValueFormat;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.harness.History.Call;
import tern.harness.Sequential;

/// Draws the operations of a `History` on a time line, one in each row.
public final class HistoryDiagram<O, R extends @Nullable Object> {
  /// The number of operations that are shown before and after the one whose result is wrong.
  private static final int CONTEXT = 15;

  /// The distance between two columns of the time line, in characters.
  private static final int COLUMN = 2;

  /// The space on each side of the time line, in characters.
  private static final int GAP = 2;

  private final List<Call<O, R>> calls;
  private final Predicate<Call<O, R>> hasFailed;

  /// Creates a diagram of operations, which are in the order of their invocations.
  public HistoryDiagram(List<Call<O, R>> calls, Predicate<Call<O, R>> hasFailed) {
    this.calls = calls;
    this.hasFailed = hasFailed;
  }

  /// Draws all operations.
  public String drawAll() {
    return draw(calls, call -> false);
  }

  /// Draws the operations around one whose result no linearization explains, and explains that.
  public String drawFailure(Linearizer.Failure<O, R> failure, Sequential<?, O, R> model) {
    var wrong = failure.call();
    var shown = around(wrong, model);
    int omitted = calls.size() - shown.size();
    return "The history is not linearizable%s:\n"
            .formatted(omitted == 0 ? "" : Text.format(" (%,d operations are not shown)", omitted))
        + draw(shown, call -> call.completed() == wrong.completed())
        + explain(failure);
  }

  /// Returns the operations on the key of `wrong` that begin before it ends, and are near it.
  private List<Call<O, R>> around(Call<O, R> wrong, Sequential<?, O, R> model) {
    var key = model.key(wrong.operation());
    var ofKey =
        calls.stream().filter(it -> Objects.equals(key, model.key(it.operation()))).toList();
    int index = ofKey.indexOf(wrong);
    return IntStream.range(0, ofKey.size())
        .filter(i -> ofKey.get(i).invoked() < wrong.completed())
        .filter(i -> i >= index - CONTEXT || ofKey.get(i).completed() > wrong.invoked())
        .filter(i -> i <= index + CONTEXT)
        .mapToObj(ofKey::get)
        .toList();
  }

  /// Returns a line with the wrong result and the allowed ones. If one of those prints like the
  /// wrong result, all are shown with their types.
  private String explain(Linearizer.Failure<O, R> failure) {
    var wrong = failure.call();
    var wrongText = ValueFormat.text(wrong.result());
    boolean printsAlike =
        failure.results().stream().map(ValueFormat::text).anyMatch(wrongText::equals);
    Function<@Nullable Object, String> text =
        printsAlike ? HistoryDiagram::withType : ValueFormat::text;
    var allowed = failure.results().stream().map(text).distinct().sorted().collect(joining(" or "));
    var sentence =
        "%s of %s returns %s, but the results before it allow only %s."
            .formatted(
                ValueFormat.text(wrong.operation()),
                ValueFormat.text(wrong.client()),
                text.apply(wrong.result()),
                allowed);
    return Plain.of(sentence)
        + (printsAlike ? " Results that print alike differ by equals().\n" : "\n");
  }

  private static String withType(@Nullable Object result) {
    var text = ValueFormat.text(result);
    return result == null ? text : text + " (" + result.getClass().getTypeName() + ")";
  }

  private String draw(List<Call<O, R>> shown, Predicate<Call<O, R>> isMarked) {
    var columns = columns(shown);
    int width = columns.values().stream().mapToInt(it -> it).max().orElse(0);
    int margin = shown.stream().mapToInt(it -> client(it).length()).max().orElse(0) + GAP;
    var text = new StringBuilder();
    for (var call : shown) {
      int from = columns.getOrDefault(call.invoked(), 0);
      int to = columns.getOrDefault(call.completed(), 0);
      text.append("  " + client(call) + " ".repeat(margin - client(call).length() + from))
          .append("├" + "─".repeat(to - from - 1) + (call.isComplete() ? "┤" : "─"))
          .append(" ".repeat(width - to + GAP) + Plain.of(caption(call)))
          .append(isMarked.test(call) ? "  ✗\n" : "\n");
    }
    return text.toString();
  }

  /// Returns the column of each time at which an operation begins or ends. A run of invocations
  /// shares a column, as does a run of completions. Pending operations end in a further column.
  private Map<Integer, Integer> columns(List<Call<O, R>> shown) {
    var invocations = new HashSet<Integer>();
    var times = new TreeSet<Integer>();
    for (var call : shown) {
      invocations.add(call.invoked());
      times.addAll(List.of(call.invoked(), call.completed()));
    }
    var columns = new HashMap<Integer, Integer>();
    int column = 0;
    boolean wasInvocation = true;
    for (int time : times) {
      boolean isInvocation = invocations.contains(time);
      if (isInvocation != wasInvocation || time == Linearizer.NEVER) {
        column += COLUMN;
      }
      columns.put(time, column);
      wasInvocation = isInvocation;
    }
    return columns;
  }

  private String caption(Call<O, R> call) {
    var operation = ValueFormat.text(call.operation());
    if (!call.isComplete()) {
      return operation + " is pending";
    }
    return operation
        + (hasFailed.test(call) ? " fails" : " returns " + ValueFormat.text(call.result()));
  }

  private static String client(Call<?, ?> call) {
    return Plain.of(ValueFormat.text(call.client()));
  }
}
