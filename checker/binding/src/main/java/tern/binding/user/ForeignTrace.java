package tern.binding.user;

import static java.util.stream.Collectors.joining;

import java.io.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tern.binding.TraceView;
import tern.binding.load.ClassPath;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.checker.value.SpecState;
import tern.engine.report.TraceEnd;
import tern.harness.StateMachine;
import tern.tla.trace.NamedCall;
import tern.tla.trace.Trace;
import tern.tla.trace.ValuePath;

/// Shows a trace without its spec, as a protocol whose only steps are those of the trace.
public final class ForeignTrace {
  private ForeignTrace() {}

  private record Recording(
      String title, Object initial, Map<Object, Set<Step<Object, Object>>> stepsFrom)
      implements StateMachine<Object, Object> {
    @Override
    public List<Step<Object, Object>> steps(Object state) {
      return List.copyOf(stepsFrom.getOrDefault(state, Set.of()));
    }

    @Override
    public String name(int node) {
      return title;
    }
  }

  /// Returns the view of a trace, which ends with any verdict that its file reports.
  public static TraceView view(Trace trace) {
    var behaviour = ValuePath.of(trace);
    var steps = new ArrayList<Step<Object, Object>>();
    for (var move : behaviour.moves()) {
      steps.add(new Step<>(label(move.call()), new SpecState(move.next())));
    }
    return recorded(
        new File(trace.file()).getName().replaceFirst("(?<=.)\\..*", ""),
        new Path<>(new SpecState(behaviour.initial()), steps),
        trace.repeated().isEmpty()
            ? new TraceEnd.Finite()
            : TraceEnd.forever(trace.repeated().getAsInt()),
        trace.head().reportedEnding().stream().toList());
  }

  /// Returns the view of a path, which violates something if it has a verdict.
  static TraceView recorded(
      String name, Path<Object, Object> path, TraceEnd end, List<String> verdict) {
    var stepsFrom = new HashMap<Object, Set<Step<Object, Object>>>();
    var from = path.initial();
    for (var step : path.steps()) {
      stepsFrom.computeIfAbsent(from, _ -> new LinkedHashSet<>()).add(step);
      from = step.next();
    }
    var recording = new Recording(name, path.initial(), stepsFrom);
    var binding = new ClassBinding(name, ClassPath.DEFAULT, new TreeMap<>(), recording);
    return new UserTrace(binding, path, end, /* violates= */ !verdict.isEmpty(), verdict);
  }

  /// Returns the title of a step, with the names of its parameters if the trace records them.
  private static String label(@Nullable NamedCall call) {
    if (call == null) {
      return "(unnamed step)";
    }
    if (call.parameters().isEmpty() || call.hasPositionalParameters()) {
      return call.plain();
    }
    return call.parameters().entrySet().stream()
        .map(it -> it.getKey() + "=" + NamedCall.unquoted(it.getValue()))
        .collect(joining(", ", call.action() + "(", ")"));
  }
}
