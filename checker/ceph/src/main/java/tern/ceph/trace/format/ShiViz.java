package tern.ceph.trace.format;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.describe.Participant;
import tern.ceph.trace.describe.StepDescription;
import tern.ceph.trace.describe.TraceDescription;
import tern.ceph.trace.shrink.Causality;
import tern.engine.report.TraceEnd;
import tern.engine.text.Plain;
import tern.tla.trace.ValuePath;

/// Writes a trace as a log for ShiViz, a tool that draws the causal order of events.
///
/// The log's first line is the regular expression for ShiViz's parser. The second line is reserved
/// for a delimiter between executions, and is empty because the log has only one execution. Each
/// step then takes two lines, the second of which has the step's vector clock.
final class ShiViz {
  static final String PARSER =
      "(?<step>\\d+) (?<event>.*)\\n(?<host>\\S+) (?<clock>\\{.*?\\}) (?<changes>.*)";

  private ShiViz() {}

  static String of(ValuePath behaviour) {
    TraceDescription description = TraceDescription.of(behaviour);
    Causality causality = Causality.of(KernelMachine.path(behaviour));
    StringBuilder log = new StringBuilder(PARSER).append("\n\n");
    for (StepDescription described : description.steps()) {
      List<String> changes = new ArrayList<>(described.changes());
      changes.addAll(described.sent());
      infiniteEnding(description, described.number()).ifPresent(changes::add);
      log.append(described.number()).append(' ').append(Plain.of(described.title())).append('\n');
      log.append(described.actor()).append(' ');
      log.append(clock(causality, described.number())).append(' ');
      log.append(Plain.of(String.join("; ", changes))).append('\n');
    }
    return log.toString();
  }

  /// Returns the note that follows the last step of an infinite trace: either which steps repeat
  /// forever, or that nothing more happens. The result is empty for any other step, and for a
  /// finite trace.
  private static Optional<String> infiniteEnding(TraceDescription description, int step) {
    if (step < description.steps().size()) {
      return Optional.empty();
    }
    return switch (description.end()) {
      case TraceEnd.Finite _, TraceEnd.Disputed _ -> Optional.empty();
      case TraceEnd.Stays _ -> Optional.of("∞ from here on, nothing more happens");
      case TraceEnd.Repeats(int cycle) ->
          Optional.of("∞ steps " + (step - cycle + 1) + " to " + step + " repeat forever");
    };
  }

  private static String clock(Causality causality, int step) {
    var monitorFirst =
        Comparator.comparing((Participant it) -> !it.isMonitor())
            .thenComparing(Comparator.naturalOrder());
    return causality.clock(step).entrySet().stream()
        .sorted(Map.Entry.comparingByKey(monitorFirst))
        .map(entry -> "\"%s\":%s".formatted(entry.getKey(), entry.getValue()))
        .collect(Collectors.joining(", ", "{", "}"));
  }
}
