package tern.ceph.trace.format;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tern.ceph.codec.ClusterCodec;
import tern.ceph.trace.describe.Actions;
import tern.checker.value.Value;
import tern.tla.trace.Fields;
import tern.tla.trace.LogReader;
import tern.tla.trace.NamedCall;
import tern.tla.trace.RecordedStep;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.TraceReader;
import tern.tla.trace.TraceSpec;

/// Reads a trace of Tern's migration spec in any supported format, and checks the names of its
/// actions, parameters and variables.
public final class TraceFile {
  /// The variables and actions of the spec, derived from the kernel's types.
  static final TraceSpec SPEC =
      new TraceSpec(
          new ClusterCodec().schema().fields(),
          name -> Actions.find(name).isPresent(),
          Actions::parameters);

  /// The variables of the spec.
  public static final Set<String> VARIABLES =
      Collections.unmodifiableSet(new TreeSet<>(SPEC.variables().keySet()));

  private TraceFile() {}

  /// Reads a trace file. Throws [TraceFormatException] if the file is not a valid trace.
  public static Trace read(Path file) {
    return parse(file.toString(), TraceReader.text(file));
  }

  /// Parses the text of a trace. `file` is used only in error messages.
  public static Trace parse(String file, String text) {
    Trace trace = TraceReader.parse(file, text, SPEC);
    for (RecordedStep step : trace.steps()) {
      if (step.call() != null) {
        requireAction(file, step.line(), step.call());
      }
      if (step.state() != null) {
        checkState(trace, step, step.state());
      }
    }
    return trace;
  }

  /// Begins to read a log, whose steps may be incomplete. The names in its steps are not checked.
  ///
  /// @param ignored the keys to skip
  public static LogReader log(String file, InputStream in, Set<String> ignored) {
    return new LogReader(file, in, SPEC, ignored);
  }

  /// Throws [TraceFormatException] unless the spec has the action and the parameters that `call`
  /// names.
  public static void requireAction(String file, int line, NamedCall call) {
    if (!call.action().equals(NamedCall.INIT) && Actions.find(call.action()).isEmpty()) {
      throw new TraceFormatException(file, line, Actions.unknown(call.action()));
    }
    List<String> known = Actions.parameters(call.action());
    for (String name : call.parameters().keySet()) {
      if (!known.contains(name)) {
        var own =
            known.isEmpty() ? "it takes none" : "its parameters are " + String.join(", ", known);
        throw new TraceFormatException(
            file, line, call.action() + " has no parameter " + name + "; " + own);
      }
    }
  }

  private static void checkState(Trace trace, RecordedStep step, Value state) {
    try {
      Set<String> missing = new TreeSet<>(VARIABLES);
      missing.removeAll(Fields.names(state));
      Set<String> foreign = Fields.names(state);
      VARIABLES.forEach(foreign::remove);
      if (!missing.isEmpty() || !foreign.isEmpty()) {
        throw notAState(
            trace,
            step,
            missing.isEmpty()
                ? "unknown variables: " + String.join(", ", foreign)
                : "missing variables: " + String.join(", ", missing));
      }
    } catch (Fields.Misshapen e) {
      throw notAState(trace, step, e.problem());
    }
  }

  private static TraceFormatException notAState(Trace trace, RecordedStep step, String problem) {
    return new TraceFormatException(
        trace.file(), step.line(), "not a state of Migration: " + problem);
  }

  /// Throws [TraceFormatException] at the first state whose variable `mds` does not map ranks to
  /// their states. Such a trace cannot come from any version of the spec, even an edited one.
  public static void requireRanks(Trace trace) {
    for (RecordedStep step : trace.steps()) {
      try {
        if (step.state() != null) {
          var _ = Fields.mappings(Fields.field(step.state(), "mds"));
        }
      } catch (Fields.Misshapen e) {
        throw notAState(trace, step, e.problem());
      }
    }
  }
}
