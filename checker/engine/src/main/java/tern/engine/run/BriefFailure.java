package tern.engine.run;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.ArrayList;
import java.util.List;
import tern.engine.report.Happening;
import tern.engine.report.Paper;
import tern.engine.text.Ascii;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.harness.Copy;

/// The text of a failure whose whole trace is on a page. It fits a screen together with Maven's own
/// lines, and is in ASCII, because a test cannot know the encoding of Maven's terminal.
public final class BriefFailure {
  private static final int WIDTH = Paper.PLAIN.width();
  private static final int MAX_STEPS = 6;
  private static final int MAX_EFFECTS = 4;
  private static final int MAX_EXPLANATION_LINES = 7;

  private BriefFailure() {}

  /// Returns the last steps of a trace, the effects of the very last, and an explanation.
  ///
  /// @param completed the number of steps that have taken effect; any further one has thrown
  public static String of(List<Happening> steps, int completed, List<String> explanation) {
    var lines = new ArrayList<String>();
    int first = Math.max(0, steps.size() - MAX_STEPS);
    if (first > 0) {
      lines.add("After %s:".formatted(Text.count(first, "earlier step")));
    }
    for (int i = first; i < steps.size(); i++) {
      lines.add(cut("%4s  %s".formatted(i + 1, steps.get(i).event())));
    }
    if (completed > 0 && completed == steps.size()) {
      var effects = new ArrayList<>(steps.getLast().changes());
      effects.addAll(steps.getLast().sent());
      first(MAX_EFFECTS, effects).forEach(it -> lines.add(cut("        " + it)));
    }
    var wrapped = explanation.stream().flatMap(it -> Paper.wrap(ascii(it), WIDTH, 2).stream());
    first(MAX_EXPLANATION_LINES, wrapped.toList()).forEach(it -> lines.add(cut(it)));
    return String.join("\n", lines);
  }

  /// Returns at most `limit` lines, the last of which is an ellipsis if any are left out.
  private static List<String> first(int limit, List<String> lines) {
    return lines.size() <= limit ? lines : Copy.with(lines.subList(0, limit - 1), "...");
  }

  private static String cut(String line) {
    var text = ascii(line);
    return text.length() <= WIDTH ? text : text.substring(0, WIDTH - 3) + "...";
  }

  private static String ascii(String text) {
    return Ascii.where(US_ASCII.newEncoder(), Plain.of(text));
  }
}
